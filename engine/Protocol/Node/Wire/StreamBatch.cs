using Aurigraph.Node.Ports;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Node.Wire;

/// <summary>Committed entries for a business or slim node, in log order. Without entries, it is a keep-alive.</summary>
public sealed class StreamBatch : NetworkMessage
{
    /// <summary>Bytes of a message without entries.</summary>
    internal const int Header = WireFormat.Frame + 17;

    /// <summary>Creates a message with these entries.</summary>
    /// <exception cref="InvariantException">The content includes bodies, but an entry lacks its own.</exception>
    public StreamBatch(IReadOnlyList<LogEntry> entries, LogIndex applied, StreamContent content, VirtualTime committedAt)
    {
        Entries = entries;
        Applied = applied;
        Content = content;
        CommittedAt = committedAt;
        long bytes = Header;
        for (int i = 0; i < entries.Count; i++)
        {
            LogEntry entry = entries[i];
            if (content == StreamContent.Full && BatchPayload.LacksBody(entry))
                throw new InvariantException($"entry {entry} of a stream with bodies has no body");
            bytes += BytesOf(entry, content);
        }
        WireSize = bytes;
    }

    /// <summary>The entries.</summary>
    public IReadOnlyList<LogEntry> Entries { get; }

    /// <summary>The sender's applied index.</summary>
    public LogIndex Applied { get; }

    /// <summary>Whether the entries include bodies.</summary>
    public StreamContent Content { get; }

    /// <summary>When the sender learned that the first entry was committed.</summary>
    public VirtualTime CommittedAt { get; }

    /// <inheritdoc/>
    public override long WireSize { get; }

    /// <inheritdoc/>
    public override ulong TraceHash =>
        StableHash.Mix(StableHash.Mix(StableHash.Empty, Applied.Value), Entries.Count == 0 ? 0 : Entries[0].Index.Value);

    /// <inheritdoc/>
    public override IEnumerable<BatchBody> Bodies => Entries.Select(BatchPayload.BodyOf).OfType<BatchBody>();

    /// <summary>Gives up one reference to the bytes of each body.</summary>
    internal void ReturnBodies()
    {
        for (int i = 0; i < Entries.Count; i++)
            BatchPayload.BodyOf(Entries[i])?.Return();
    }

    /// <summary>Returns the size of one entry on the wire in bytes.</summary>
    public static long BytesOf(LogEntry entry, StreamContent content) => WireFormat.EntryHeader + entry.Payload switch
    {
        BatchPayload batch => WireFormat.Reference + (content == StreamContent.Full ? batch.Reference.Bytes : 0),
        { } other => other.Size,
        null => 0,
    };
}
