using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Calibration.Fitting;

/// <summary>Counts what a container holds in memory. A measured load passes through a <see cref="ProcessFootprint"/>, as the load of a
/// simulation does.</summary>
internal sealed class MemoryModel
{
    /// <summary>For each cost of memory, a table in which it is 1 and all others are 0. Its price of a footprint is the count.</summary>
    private static readonly (CostKey Cost, NodeCosts Alone)[] Probes = [.. NodeCostKey.Where(key => key.Payer == CostPayer.ResidentSet)
        .Select(cost => ((CostKey)cost, NodeCosts.None.With(cost, 1)))];

    private readonly Container _container;
    private readonly NodeCosts _heapCosts;
    private readonly ProcessFootprint _fresh;
    private ProcessFootprint _footprint;
    private double _logEntries;

    /// <summary>Begins with processes that have just started.</summary>
    /// <param name="network">The network.</param>
    /// <param name="container">One of its containers.</param>
    /// <param name="heapCosts">The costs that say when a heap reaches its limit; <see cref="NodeCosts.None"/> if it never does.</param>
    public MemoryModel(ExperimentDefinition network, Container container, NodeCosts heapCosts)
    {
        (_container, _heapCosts) = (container, heapCosts);
        _fresh = new ProcessFootprint(network, container);
        _footprint = _fresh.Copy();
    }

    /// <summary>The costs of memory.</summary>
    public static IReadOnlyList<CostKey> Costs { get; } = [.. Probes.Select(probe => probe.Cost)];

    /// <summary>The processes start again.</summary>
    public void Restart() => (_footprint, _logEntries) = (_fresh.Copy(), 0);

    /// <summary>Lets time pass under a load, and returns what the container holds then.</summary>
    /// <param name="seconds">The time; above 0.</param>
    /// <param name="tps">Final transactions per second of the network.</param>
    /// <param name="batchesPerSecond">Its batches per second.</param>
    /// <param name="mempoolBytes">Bytes in the mempools of the container.</param>
    /// <param name="bodyBytes">Bytes of the bodies that it holds.</param>
    public HeldMemory Pass(double seconds, double tps, double batchesPerSecond, double mempoolBytes = 0, double bodyBytes = 0)
    {
        int processes = _container.Processes, nodes = _container.Nodes.Count / processes;
        if (_container.Role == NodeRole.Validator)
            _logEntries += nodes * batchesPerSecond * seconds;
        FootprintParts parts = _footprint.Advance(new ProcessLoad(seconds, nodes, tps * seconds, batchesPerSecond * seconds)
        {
            LogEntries = _logEntries,
            MempoolBytes = mempoolBytes / processes,
            BodyBytes = bodyBytes / processes,
        });
        double wantedHeap = parts.HeapBytes(_heapCosts), heapLimit = _fresh.Budget.HeapForLoad.Bytes;
        double heapShare = wantedHeap > heapLimit ? heapLimit / wantedHeap : 1;
        FootprintParts priced = parts with { YoungGrowthBytes = 0 };
        var counts = new CostCounts(Probes.Select(p => (p.Cost, priced.IdleBytes(p.Alone) + (heapShare * priced.HeapBytes(p.Alone)))));
        double known = parts.StateBytes + parts.BufferBytes + parts.CopyBytes + (heapShare * parts.YoungGrowthBytes);
        return new HeldMemory(counts.Times(processes), processes * known);
    }
}

/// <summary>What a container holds at one moment.</summary>
/// <param name="Counts">How often it pays each cost of memory.</param>
/// <param name="KnownBytes">Its state, buffers and copies, whose sizes follow from the scenario.</param>
internal sealed record HeldMemory(CostCounts Counts, double KnownBytes)
{
    /// <summary>All of it, at some costs.</summary>
    public double Bytes(Func<CostKey, double> valueOf) => KnownBytes + Counts.Price(valueOf);
}
