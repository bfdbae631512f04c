using Aurigraph.Calibration.Monitoring;
using Aurigraph.Experiment;

namespace Aurigraph.Calibration.Fitting.Prometheus;

/// <summary>What each container holds in each step of a history, by a <see cref="MemoryModel"/>.</summary>
internal sealed class MemoryHistory
{
    /// <summary>Guess: the error of the model, as a share.</summary>
    private const double ErrorShare = 0.05;

    private const int Periods = 4;

    /// <summary>Guess: how long a process has run before the range, if its start is not known.</summary>
    private const double UnknownUptimeSeconds = 3_600;

    /// <summary>A process that started this shortly before the range is taken to have had its first load, and an older one its
    /// mean.</summary>
    private const double RecentSeconds = 60;

    private readonly MonitoredNetwork _network;
    private readonly Dictionary<(DateTimeOffset End, int Container), HeldMemory> _held = [];

    /// <summary>Follows all containers through the history.</summary>
    /// <param name="grid">The simulations, which give the batches of a load and the best costs so far.</param>
    public MemoryHistory(CountedGrid grid)
    {
        _network = grid.Network;
        ExperimentDefinition experiment = grid.Runs[0].Experiment with { Workload = _network.Scenario.Experiment.Workload };
        Load[] loads = [.. Loads(grid)];
        foreach ((int index, Container container) in experiment.Deployment.Containers.Index())
            Follow(index, new MemoryModel(experiment, container, experiment.Costs.Node), loads);
    }

    private NetworkHistory History => _network.History;

    /// <summary>One observation for each kind of container and each of a few periods.</summary>
    /// <param name="steps">Steady steps, at least one.</param>
    public IReadOnlyList<Observation> Observations(IReadOnlyList<HistoryStep> steps)
    {
        // The added second keeps the last step in the last period.
        TimeSpan range = steps[^1].End - steps[0].End + TimeSpan.FromSeconds(1);
        IEnumerable<Sample> samples = steps.SelectMany(step => Samples(step, period: (int)(Periods * ((step.End - steps[0].End) / range))));
        return [.. samples.GroupBy(s => (s.Kind, s.Period)).OrderBy(group => group.Key).Select(group => Mean($"{group.Key}", [.. group]))];
    }

    /// <summary>The bytes that all containers hold in a step.</summary>
    public double Bytes(HistoryStep step, Func<CostKey, double> valueOf) =>
        Enumerable.Range(0, step.Containers.Count).Sum(container => _held[(step.End, container)].Bytes(valueOf));

    private IEnumerable<Sample> Samples(HistoryStep step, int period) =>
        from kind in _network.Typical(step, container => container.MemoryBytes > 0)
        from container in kind.Containers
        select new Sample(kind.Kind, period, step.Containers[container].MemoryBytes!.Value, _held[(step.End, container)]);

    private static Observation Mean(string name, Sample[] samples)
    {
        double measured = samples.Average(s => s.Bytes);
        CostCounts counts = CostCounts.Sum(samples.Select(s => s.Held.Counts)).Times(1.0 / samples.Length);
        return new Observation(name, counts, measured, ErrorShare * measured) { Known = samples.Average(s => s.Held.KnownBytes) };
    }

    /// <summary>The load of each step. One without metrics is taken to have the load of the one before.</summary>
    private IEnumerable<Load> Loads(CountedGrid grid)
    {
        HistoryStep known = History.Steps.First(step => step.Tps is not null);
        foreach (HistoryStep step in History.Steps)
        {
            known = step.Tps is null ? known : step;
            yield return new Load(known.Tps!.Value, grid.Batches(known) ?? 0);
        }
    }

    private void Follow(int container, MemoryModel model, Load[] loads)
    {
        double? uptime = UptimeAtStart(container);
        double before = uptime ?? UnknownUptimeSeconds;
        if (before > 0)
        {
            Load earlier = before < RecentSeconds ? loads[0] : new Load(loads.Average(l => l.Tps), loads.Average(l => l.Batches));
            model.Pass(before, earlier.Tps, earlier.Batches);
        }
        foreach ((HistoryStep step, Load load) in History.Steps.Zip(loads))
        {
            double? now = step.Containers[container].Uptime?.TotalSeconds;
            if (now < uptime)
                model.Restart();
            uptime = now ?? uptime;
            _held[(step.End, container)] = model.Pass(History.Step.TotalSeconds, load.Tps, load.Batches);
        }
    }

    /// <summary>Seconds that a container had run when the range began; negative if it started later, and null if no step tells.</summary>
    private double? UptimeAtStart(int container) => History.Steps
        .Select((step, i) => step.Containers[container].Uptime?.TotalSeconds - ((i + 1) * History.Step.TotalSeconds))
        .FirstOrDefault(seconds => seconds is not null);

    private readonly record struct Load(double Tps, double Batches);

    private sealed record Sample(string Kind, int Period, double Bytes, HeldMemory Held);
}
