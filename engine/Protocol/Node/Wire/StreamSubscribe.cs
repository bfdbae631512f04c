using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Node.Wire;

/// <summary>A business or slim node subscribes to the committed stream of a validator or of its parent.</summary>
public sealed class StreamSubscribe(LogIndex after, StreamContent content, ByteCount window) : NetworkMessage
{
    /// <summary>Asks a validator only for its applied index. It has the form of a subscription beyond the end of any log.</summary>
    public static StreamSubscribe Question { get; } = new(new LogIndex(long.MaxValue / 2), StreamContent.Headers, ByteCount.Zero);

    /// <summary>Whether it is the <see cref="Question"/>.</summary>
    public bool IsQuestion => After == Question.After;

    /// <summary>The subscriber's last index. The stream starts after it.</summary>
    public LogIndex After { get; } = after;

    /// <summary>The requested content. None ends the subscription; a parent then answers with its last index.</summary>
    public StreamContent Content { get; } = content;

    /// <summary>Maximum number of bytes that may be sent and not yet credited.</summary>
    public ByteCount Window { get; } = window;

    /// <inheritdoc/>
    public override long WireSize => WireFormat.Frame + 17;

    /// <inheritdoc/>
    public override ulong TraceHash => StableHash.Mix(StableHash.Empty, After.Value);
}
