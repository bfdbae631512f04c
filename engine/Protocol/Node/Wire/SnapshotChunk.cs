using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Node.Wire;

/// <summary>A part of a snapshot. Parts are sent in order.</summary>
public sealed class SnapshotChunk(
    Term term, SnapshotMark mark, LedgerState state, long offset, long length, long total, ReadOnlyMemory<byte> content = default)
    : NetworkMessage
{
    /// <summary>Bytes of the fields before the content.</summary>
    internal const int Header = 64;

    /// <summary>The sender's term.</summary>
    public Term Term { get; } = term;

    /// <summary>The index, term and configuration of the snapshot.</summary>
    public SnapshotMark Mark { get; } = mark;

    /// <summary>The state itself, if snapshots are not materialised; use it once all parts have arrived. Empty if the parts have
    /// content.</summary>
    public LedgerState State { get; } = state;

    /// <summary>Byte offset of this part.</summary>
    public long Offset { get; } = offset;

    /// <summary>Size of this part in bytes.</summary>
    public long Length { get; } = length;

    /// <summary>The bytes of this part; empty if snapshots are not materialised.</summary>
    public ReadOnlyMemory<byte> Content { get; } = content;

    /// <summary>Size of the snapshot in bytes.</summary>
    public long Total { get; } = total;

    /// <inheritdoc/>
    public override long WireSize => WireFormat.Frame + Header + Length;

    /// <inheritdoc/>
    public override ulong TraceHash => StableHash.Mix(StableHash.Mix(StableHash.Mix(StableHash.Empty, Mark.TraceHash), Offset), Length);
}
