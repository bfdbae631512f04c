using Aurigraph.Calibration.Monitoring;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Calibration.Fitting.Prometheus;

/// <summary>The CPU time of each kind of container in any steady step of a history, as counts times costs.</summary>
/// <param name="grid">The simulations.</param>
internal sealed class CpuModel(CountedGrid grid)
{
    // Guesses: the error of the model at one load is a share of the CPU time, plus an amount. More steps do not lower it.
    private const double ErrorShare = 0.05;
    private const double ErrorNsPerSecond = 0.5e6;

    /// <summary>Costs that a node pays once for all requests that have waited together.</summary>
    private static readonly CostKey[] PerRound = [NodeCost.WakeUp, NodeCost.SyncCpu, NodeCost.BatchConstant, CostKey.MessageConstant];

    private readonly MonitoredNetwork _network = grid.Network;

    // For each point and kind, how often one container pays each cost per second.
    private readonly Dictionary<string, CostCounts>[] _work = [.. grid.Runs.Select(run => WorkByKind(run, grid.Network))];

    /// <summary>One observation for each kind of container and each point of the grid: the mean of the steps around the point. So an hour
    /// at one load says no more than a minute, and a gap changes little.</summary>
    /// <param name="steps">Steady steps.</param>
    /// <param name="weightOf">How much a step counts, above 0 and at most 1.</param>
    public IReadOnlyList<Observation> Observations(IReadOnlyList<HistoryStep> steps, Func<HistoryStep, double> weightOf)
    {
        IEnumerable<Sample> samples = steps.SelectMany(step => Samples(step, weightOf(step)));
        return [.. samples.GroupBy(s => (s.Kind, s.Point)).OrderBy(group => group.Key).Select(group => Mean($"{group.Key}", [.. group]))];
    }

    /// <summary>The cores that all containers use at the load of a step.</summary>
    public double Cores(HistoryStep step, Func<CostKey, double> valueOf) =>
        step.Containers.Index().CountBy(c => _network.Kinds.Of(c.Index, c.Item.HasLeader))
            .Sum(kind => kind.Value * Counts(step, kind.Key).Price(valueOf)) / 1e9;

    private static Dictionary<string, CostCounts> WorkByKind(CountedRun run, MonitoredNetwork network)
    {
        NodeId leader = run.Leader ?? network.Scenario.Experiment.FirstMembers.First();
        double seconds = run.Experiment.Duration.Seconds;
        return run.Experiment.Deployment.Containers.Index()
            .GroupBy(c => network.Kinds.Of(c.Index, c.Item.Nodes.Contains(leader)), c => c.Item)
            .ToDictionary(kind => kind.Key, kind => run.InWindow(kind.SelectMany(c => c.Nodes)).Times(1 / seconds / kind.Count()));
    }

    /// <summary>Shares out what each kind used in a step among the points around its load.</summary>
    private IEnumerable<Sample> Samples(HistoryStep step, double weight)
    {
        foreach ((string kind, int[] containers) in _network.Typical(step, _ => true).Where(k => _work[0].ContainsKey(k.Kind)))
        {
            double nsPerSecond = 1e9 * containers.Average(i => step.Containers[i].Cores!.Value);
            CostCounts counts = WithMeasuredRounds(step, Counts(step, kind));
            foreach ((int point, double nearness) in _network.Grid.Around(step).Where(at => at.Weight > 0))
                yield return new Sample(kind, point, nearness * weight, nsPerSecond, counts);
        }
    }

    private static Observation Mean(string name, Sample[] samples)
    {
        double weight = samples.Sum(s => s.Weight);
        double measured = samples.Sum(s => s.Weight * s.NsPerSecond) / weight;
        var counts = CostCounts.Sum(samples.Select(s => s.Counts.Times(s.Weight / weight)));
        // The noise of a step is taken to be as large as the error of the model, and it averages out.
        double error = ((ErrorShare * measured) + ErrorNsPerSecond) * Math.Sqrt(1 + (1 / weight));
        return new Observation(name, counts, measured, error);
    }

    /// <summary>A server that gathers waiting requests uses all of its quota at any high load, so that CPU time says nothing there. The
    /// number of its rounds does. With that number in the counts, costs rise until the simulation makes as few.</summary>
    private CostCounts WithMeasuredRounds(HistoryStep step, CostCounts counts)
    {
        double ratio = step.Batches / grid.Rounds(step) is > 0 and var measured ? Math.Clamp(measured, 0.2, 5) : 1;
        return counts.Changed((cost, count) => PerRound.Contains(cost) ? count * ratio : count);
    }

    /// <summary>The scenario divides the costs of a table by the speeds of its machine, so their counts are divided instead.</summary>
    private CostCounts Counts(HistoryStep step, string kind)
    {
        MachineFactors machine = _network.Scenario.Experiment.Machine;
        var counts = CostCounts.Sum(_network.Grid.Around(step, grid.Runs)
            .Select(at => _work[at.Point].GetValueOrDefault(kind, CostCounts.None).Times(at.Weight)));
        return counts.Changed(
            (cost, count) => Math.Max(0, count) / (cost == CostKey.VerifySignature ? machine.CryptoSpeed : machine.CoreSpeed));
    }

    private sealed record Sample(string Kind, int Point, double Weight, double NsPerSecond, CostCounts Counts);
}
