using Aurigraph.Simulation.World;

namespace Aurigraph.Simulation.Faults;

/// <summary>Applies the faults that slow nodes down. If several slow the same node, the strongest counts, for CPU and disk each.</summary>
internal sealed class Slowdowns
{
    /// <summary>The speed of a disk that completes nothing: a sync of 100 us takes a day.</summary>
    public const double Stalled = 1e-9;

    private readonly List<(SimulatedNode Node, double Cpu, double Disk)> _active = [];

    /// <summary>A fault begins.</summary>
    /// <param name="nodes">Its nodes.</param>
    /// <param name="cpu">Remaining speed of the CPU, in (0, 1].</param>
    /// <param name="disk">Remaining speed of the disk, in (0, 1].</param>
    public void Begin(IReadOnlyList<SimulatedNode> nodes, double cpu, double disk)
    {
        _active.AddRange(nodes.Select(n => (n, cpu, disk)));
        Apply(nodes);
    }

    /// <summary>A fault with these speeds ends. Others on the same nodes stay in force.</summary>
    public void End(IReadOnlyList<SimulatedNode> nodes, double cpu, double disk)
    {
        foreach (SimulatedNode node in nodes)
            _active.Remove((node, cpu, disk));
        Apply(nodes);
    }

    private void Apply(IReadOnlyList<SimulatedNode> nodes)
    {
        foreach (SimulatedNode node in nodes)
        {
            var active = _active.Where(a => a.Node == node).ToList();
            node.Container.Cores.SetSpeed(node.Index, active.Select(a => a.Cpu).Append(1).Min());
            node.Container.Disk.SetSpeed(node.Container.OnDisk(node.Index), active.Select(a => a.Disk).Append(1).Min());
        }
    }
}
