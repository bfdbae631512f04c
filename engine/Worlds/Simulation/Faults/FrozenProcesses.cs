using Aurigraph.Simulation.World;

namespace Aurigraph.Simulation.Faults;

/// <summary>Processes that a fault has frozen. A process that ends and starts again is a new one, which runs.</summary>
internal sealed class FrozenProcesses
{
    /// <summary>Each freeze has the number of its fault, because several may freeze the same process.</summary>
    private readonly List<(FrozenProcess Process, int Fault)> _freezes = [];
    private int _faults;

    /// <summary>Freezes the processes of nodes. Processes without a running node do not exist.</summary>
    /// <returns>Ends the freeze.</returns>
    public Action Begin(IReadOnlyList<SimulatedNode> nodes)
    {
        int fault = _faults++;
        _freezes.AddRange(nodes.Where(n => n.IsUp).Select(ProcessOf).Distinct().Select(p => (p, fault)));
        foreach ((FrozenProcess process, _) in _freezes.Where(f => f.Fault == fault))
            process.Container.Cores.Pause(process.Number);
        return () => End(f => f.Fault == fault);
    }

    /// <summary>A node is about to start. If no other node of its process runs, the process is new.</summary>
    public void OnStart(SimulatedNode node)
    {
        FrozenProcess process = ProcessOf(node);
        if (!node.Container.Nodes.Any(n => n.IsUp && ProcessOf(n) == process))
            End(f => f.Process == process);
    }

    private void End(Predicate<(FrozenProcess Process, int Fault)> isOver)
    {
        List<(FrozenProcess Process, int Fault)> over = _freezes.FindAll(isOver);
        _freezes.RemoveAll(isOver);
        foreach ((FrozenProcess process, _) in over)
            process.Container.Cores.Resume(process.Number);
    }

    private static FrozenProcess ProcessOf(SimulatedNode node) => new(node.Container, node.Container.Cores.ProcessOf(node.Index));

    private sealed record FrozenProcess(SimulatedContainer Container, int Number);
}
