using Aurigraph.Measurement;
using Aurigraph.Simulation.World;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Recording;

/// <summary>Records what can fill up slowly: flushed state that nodes have not merged yet, and the memory of containers. A short run
/// ends long before either is full, so the result shows their growth.</summary>
internal sealed class FillRecorder(SimulatedWorld world)
{
    private readonly List<(SimulatedNode Node, List<double> Debt)> _stores =
        [.. world.Nodes.Where(n => n.Container.Store.HasStore).Select(n => (n, new List<double>()))];

    private readonly List<(SimulatedContainer Container, List<double> Used)> _memory =
    [
        .. world.Containers
            .Where(c => c.Definition.Role == NodeRole.Validator || c.Definition.Role == world.Experiment.Workload.SubmitTo)
            .Select(c => (c, new List<double>())),
    ];

    /// <summary>Takes a sample at the end of a step.</summary>
    public void Sample()
    {
        foreach ((SimulatedNode node, List<double> debt) in _stores)
            debt.Add(node.TakeLeastStoreDebt());
        foreach ((SimulatedContainer container, List<double> used) in _memory)
            used.Add(container.Memory.Claimed.Bytes);
    }

    /// <summary>All series: first the stores, in order of nodes, then the memory, in order of containers.</summary>
    public IReadOnlyList<FillSeries> Series() =>
    [
        .. _stores.Select(s =>
            new FillSeries("state that waits to be merged", s.Node.Id.ToString(), s.Node.Container.Store.StopBytes.Bytes, s.Debt)),
        .. _memory.Select(m =>
            new FillSeries("memory", m.Container.Definition.Id, m.Container.Definition.Memory.Bytes, m.Used) { LevelsOff = true }),
    ];
}
