using Aurigraph.Calibration.Monitoring;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Calibration.Fitting.Prometheus;

/// <summary>The memory of each container in each step of a history. The load of the history passes through a
/// <see cref="ProcessFootprint"/>, as that of a simulation does.</summary>
internal sealed class MemoryModel
{
    /// <summary>Guess: the error of the model, as a share.</summary>
    private const double Error = 0.05;

    private const int Periods = 4;

    private static readonly NodeCostKey[] Costs = [.. NodeCostKey.All.Where(key => key.Cost >= NodeCost.MemoryPerProcess)];
    private static readonly NodeCosts[] Units = [.. Costs.Select(key => NodeCosts.None.With(key.Cost, 1))];

    private readonly ContainerKinds _kinds;
    private readonly Dictionary<DateTimeOffset, (Dictionary<string, double> Counts, double Unpriced)[]> _parts;

    /// <summary>Follows all containers through a history.</summary>
    /// <param name="history">The history; it has a steady step.</param>
    /// <param name="network">The network, with the best costs so far.</param>
    /// <param name="cpu">Gives the batches of a load.</param>
    public MemoryModel(NetworkHistory history, ExperimentDefinition network, CpuModel cpu)
    {
        _kinds = cpu.Kinds;
        IReadOnlyList<Container> containers = network.Deployment.Containers;
        _parts = history.Steps.ToDictionary(step => step.End, _ => new (Dictionary<string, double>, double)[containers.Count]);
        // A step without metrics is taken to have the load of the one before.
        HistoryStep known = history.Steps.First(step => step.Tps is not null);
        (double Tps, double Batches)[] loads =
            [.. history.Steps.Select(step => known = step.Tps is null ? known : step)
                .Select(s => (s.Tps!.Value, cpu.At(s, r => r.Batches) ?? 0))];
        foreach ((int index, Container container) in containers.Index())
            Follow(history, network, container, index, loads);
    }

    /// <summary>One observation for each kind of container and each of a few periods.</summary>
    /// <param name="steps">Steady steps.</param>
    /// <param name="isRestarted">Whether a container has restarted before a step. It then counts only if its kind has no other.</param>
    public IReadOnlyList<Observation> Observations(IReadOnlyList<HistoryStep> steps, Func<HistoryStep, int, bool> isRestarted) =>
    [
        .. steps.SelectMany(step => step.Containers.Index().Where(c => c.Item.MemoryBytes > 0)
            .GroupBy(c => _kinds.Of(c.Index, c.Item.HasLeader))
            .SelectMany(kind => kind.GroupBy(c => isRestarted(step, c.Index)).MinBy(g => g.Key)!.Select(c => (
                Group: (kind.Key, (int)(Periods * ((step.End - steps[0].End) / (steps[^1].End - steps[0].End + TimeSpan.FromSeconds(1))))),
                Bytes: c.Item.MemoryBytes!.Value, Parts: _parts[step.End][c.Index]))))
            .GroupBy(part => part.Group).OrderBy(g => g.Key).Select(parts => parts.ToArray()).Select(parts => new Observation(
                $"{parts[0].Group}", CpuModel.Sum(parts.Select(p => (p.Parts.Counts, 1.0 / parts.Length))),
                parts.Average(p => p.Bytes - p.Parts.Unpriced), Error * parts.Average(p => p.Bytes))),
    ];

    /// <summary>The bytes that all containers hold in a step.</summary>
    public double Bytes(HistoryStep step, IReadOnlyDictionary<string, double> costs) =>
        _parts[step.End].Sum(parts => parts.Unpriced + parts.Counts.Sum(count => count.Value * costs.GetValueOrDefault(count.Key)));

    private void Follow(NetworkHistory history, ExperimentDefinition network, Container container, int index,
        (double Tps, double Batches)[] loads)
    {
        var fresh = new ProcessFootprint(network, container);
        ProcessFootprint footprint = fresh.Copy();
        int nodes = container.Nodes.Count / container.Processes;
        double entries = 0, seconds = history.Step.TotalSeconds;
        FootprintParts Pass((double Tps, double Batches) load, double length)
        {
            entries += container.Role == NodeRole.Validator ? nodes * load.Batches * length : 0;
            return footprint.Advance(new ProcessLoad(length, nodes, load.Tps * length, load.Batches * length) { LogEntries = entries });
        }
        // Before the range, a process is taken to have had the mean load, for an hour if its start is not known.
        double? uptime = history.Steps.Select((step, i) => step.Containers[index].Uptime?.TotalSeconds - ((i + 1) * seconds))
            .FirstOrDefault(before => before is not null);
        if ((uptime ?? 3_600) is > 0 and var earlier)
            Pass(earlier < 60 ? loads[0] : (loads.Average(l => l.Tps), loads.Average(l => l.Batches)), earlier);
        foreach ((int i, HistoryStep step) in history.Steps.Index())
        {
            if (step.Containers[index].Uptime?.TotalSeconds is { } now)
            {
                if (now < uptime)
                    (footprint, entries) = (fresh.Copy(), 0);
                uptime = now;
            }
            FootprintParts parts = Pass(loads[i], seconds);
            double heap = Math.Min(1, fresh.Budget.HeapForLoad.Bytes / Math.Max(1, parts.HeapBytes(network.Costs.Node)));
            _parts[step.End][index] = (
                Costs.Zip(Units).ToDictionary(c => c.First.Name,
                    c => container.Processes * (parts.IdleBytes(c.Second) + (heap * parts.HeapBytes(c.Second)))),
                container.Processes * (parts.StateBytes + parts.BufferBytes + parts.CopyBytes));
        }
    }
}
