using Aurigraph.Live.Network.Shaping;
using Aurigraph.Storage.Faults;

namespace Aurigraph.Live.Nodes;

/// <summary>Where a live run injects faults into a node. Nodes outside of live runs have none of this.</summary>
/// <param name="emulated">The disk of its scenario; null to use the real one as it is.</param>
internal sealed class NodeFaults(IEmulatedDisk? emulated)
{
    /// <summary>Cuts and slows down its connections.</summary>
    public PathRules Paths { get; } = new();

    /// <summary>Makes its disk fail or hang.</summary>
    public DiskGate Disk { get; } = new() { Clock = TimeProvider.System, Emulated = emulated };
}
