using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Node.Wire;

/// <summary>Reports how much of a snapshot has arrived. The sender continues from there, also after a loss.</summary>
public sealed class SnapshotProgress(LogIndex index, Term term, long received) : NetworkMessage
{
    /// <summary>The last index of the snapshot.</summary>
    public LogIndex Index { get; } = index;

    /// <summary>The term of that index.</summary>
    public Term Term { get; } = term;

    /// <summary>Bytes received without a gap from the start.</summary>
    public long Received { get; } = received;

    /// <inheritdoc/>
    public override long WireSize => WireFormat.Frame + 24;

    /// <inheritdoc/>
    public override ulong TraceHash => StableHash.Mix(StableHash.Mix(StableHash.Empty, Index.Value), Received);
}
