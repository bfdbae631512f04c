using Aurigraph.Capacity.Search;
using Aurigraph.Experiment;
using Aurigraph.Studies.Capacity;
using Aurigraph.Units;

namespace Aurigraph.Studies.Metastability;

/// <summary>Searches for the loads and disturbances after which retries keep a network overloaded, and for the settings that prevent
/// it.</summary>
/// <param name="scenario">The scenario. Its clients have a time-out.</param>
/// <param name="longest">Longest disturbance to try.</param>
/// <param name="within">Time after the disturbance in which the network must work again.</param>
/// <param name="jobs">How many simulations run at a time.</param>
public sealed class MetastabilityStudy(ExperimentDefinition scenario, Duration longest, Duration within, int jobs)
{
    private static readonly double[] Loads = [0.5, 0.75, 1, 1.25, 1.5, 2];

    /// <summary>The highest load of the scenario.</summary>
    public double PlannedRate => scenario.Workload.PeakRate;

    /// <summary>Runs the study.</summary>
    /// <param name="progress">Called with the completed share, from one thread at a time; may be null.</param>
    /// <param name="cancellation">Cancels the study.</param>
    /// <exception cref="OperationCanceledException">The study was cancelled.</exception>
    public async Task<MetastabilityResult> RunAsync(Action<double>? progress, CancellationToken cancellation)
    {
        var runner = new SimulatedProbes(jobs, null);
        (StormTrigger Trigger, double Load)[] places =
            [.. Enum.GetValues<StormTrigger>().SelectMany(t => Loads.Select(l => (t, l * PlannedRate)))];
        (string Change, ExperimentDefinition Scenario)[] changes = [.. Changes()];
        int done = 0;
        StormEdge[] edges = await Task.WhenAll(places.Select(async p =>
            new StormEdge(p.Trigger, p.Load, await FatalAsync(scenario, p.Load, p.Trigger).ConfigureAwait(false)))).ConfigureAwait(false);
        bool isSafe = edges.All(e => e.Load != PlannedRate || e.Fatal is null);
        StormRemedy[] remedies = isSafe ? [] : await Task.WhenAll(changes.Select(async c =>
            new StormRemedy(c.Change, await FatalAsync(c.Scenario, PlannedRate, StormTrigger.Outage).ConfigureAwait(false))))
            .ConfigureAwait(false);
        return new MetastabilityResult(PlannedRate, longest, within, edges, remedies);

        async Task<Duration?> FatalAsync(ExperimentDefinition changed, double load, StormTrigger trigger)
        {
            Duration? fatal = await new RetryStorm(runner, changed, longest, within).ShortestFatalAsync(load, trigger, cancellation)
                .ConfigureAwait(false);
            lock (places)
                progress?.Invoke((double)++done / (places.Length + changes.Length));
            return fatal;
        }
    }

    /// <summary>Changes that keep clients from making an overload worse. A mempool that holds no more than the network processes within the
    /// time-out rejects transactions early instead of answering them too late.</summary>
    private IEnumerable<(string Change, ExperimentDefinition Scenario)> Changes()
    {
        RetryPolicy retry = scenario.Workload.Retry!;
        Duration timeout = retry.Timeout!.Value;
        yield return ($"workload.retry.timeout: {timeout * 2L}", With(retry with { Timeout = timeout * 2L }));
        if (retry.Max > 1)
            yield return ("workload.retry.max: 1", With(retry with { Max = 1 }));
        int doors = Math.Max(1, scenario.Deployment.Nodes(scenario.Workload.SubmitTo).Count());
        int bound = Math.Max(1, (int)(PlannedRate * timeout.Seconds / 2 / doors));
        if (bound < scenario.Mempool.MaxTransactions)
        {
            yield return ($"mempool.maxTransactions: {bound}",
                scenario with { Mempool = scenario.Mempool with { MaxTransactions = bound } });
        }

        ExperimentDefinition With(RetryPolicy changed) => scenario with { Workload = scenario.Workload with { Retry = changed } };
    }
}

/// <summary>The result of a study.</summary>
/// <param name="PlannedRate">The highest load of the scenario, in transactions per second.</param>
/// <param name="Longest">The longest disturbance that was tried.</param>
/// <param name="Within">Time after the disturbance in which the network had to work again.</param>
/// <param name="Edges">For each trigger and load, what the network survives.</param>
/// <param name="Remedies">What changes at the planned load; empty if nothing needs to.</param>
public sealed record MetastabilityResult(
    double PlannedRate, Duration Longest, Duration Within, IReadOnlyList<StormEdge> Edges, IReadOnlyList<StormRemedy> Remedies)
{
    /// <summary>Whether the network works again after all disturbances at its planned load.</summary>
    public bool IsSafe => Edges.All(e => e.Load != PlannedRate || e.Fatal is null);
}

/// <summary>What a network survives at one load.</summary>
/// <param name="Trigger">What disturbs it.</param>
/// <param name="Load">Offered transactions per second, without retries.</param>
/// <param name="Fatal">The shortest disturbance that it does not survive; null if it survives the longest, zero if it cannot carry the
/// load.</param>
public sealed record StormEdge(StormTrigger Trigger, double Load, Duration? Fatal);

/// <summary>What a change does at the planned load.</summary>
/// <param name="Change">The changed key with its value.</param>
/// <param name="Fatal">The shortest outage that the network does not survive then; null if it survives the longest.</param>
public sealed record StormRemedy(string Change, Duration? Fatal);
