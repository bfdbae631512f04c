using Aurigraph.Units;

namespace Aurigraph.Measurement;

/// <summary>A snapshot that was sent to a node, because the log no longer had the entries that the node needed.</summary>
/// <param name="To">The node that needed it.</param>
/// <param name="Bytes">Its size.</param>
/// <param name="ElapsedMs">Time from its start until the node had restored it, or until the run ended.</param>
public sealed record SnapshotTransfer(NodeId To, long Bytes, double ElapsedMs)
{
    /// <summary>The disk space that the node lacked for it when the run ended, bytes; 0 if it lacked none.</summary>
    public long LackingBytes { get; init; }
}
