using Aurigraph.Capacity.SteadyStates;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Experiment.Faults;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Search;

/// <summary>Simulates a steady load with a disturbance, and tells whether the network works again after it. If clients try again after a
/// time-out, their retries may keep it overloaded although the disturbance is over: a metastable failure (Bronson et al., HotOS
/// 2021).</summary>
/// <param name="runner">Runs the simulations.</param>
/// <param name="scenario">The scenario. Its clients have a time-out.</param>
/// <param name="longest">Longest disturbance to try.</param>
/// <param name="within">Time after the disturbance in which the network must work again.</param>
public sealed class RetryStorm(IProbeRunner runner, ExperimentDefinition scenario, Duration longest, Duration within)
{
    /// <summary>Transactions to judge a run by. Random arrivals then vary by about 2 %, far less than the share that may fail.</summary>
    private const double Sample = 2_000;

    private const int Steps = 5;
    private const double SlowDiskSpeed = 0.001;

    private static readonly Duration Standard = Duration.FromSeconds(10);
    private static readonly Duration Shortest = Duration.FromMilliseconds(100);

    /// <summary>Searches for an outage of up to 10 s after which retries keep the planned load from being carried within another
    /// 10 s.</summary>
    /// <returns>The result; null if clients wait for ever or no rate is planned.</returns>
    public static async Task<RetryOverload?> AtPlannedRateAsync(
        IProbeRunner runner, ExperimentDefinition scenario, CancellationToken cancellation)
    {
        double planned = scenario.Workload.PeakRate;
        if (scenario.Workload.Retry?.Timeout is null || planned <= 0)
            return null;
        var storm = new RetryStorm(runner, scenario, Standard, Standard);
        return new RetryOverload(Standard,
            await storm.ShortestFatalAsync(planned, StormTrigger.Outage, cancellation).ConfigureAwait(false));
    }

    /// <summary>Finds the shortest disturbance after which the network does not work again.</summary>
    /// <param name="rate">Offered transactions per second, without retries.</param>
    /// <param name="trigger">What disturbs the network.</param>
    /// <param name="cancellation">Cancels the search.</param>
    /// <returns>Its length; zero if the network cannot carry the load at all, null if it survives the longest one.</returns>
    public async Task<Duration?> ShortestFatalAsync(double rate, StormTrigger trigger, CancellationToken cancellation)
    {
        if (!await RecoversAsync(rate, trigger, Duration.Zero, cancellation).ConfigureAwait(false))
            return Duration.Zero;
        if (await RecoversAsync(rate, trigger, longest, cancellation).ConfigureAwait(false))
            return null;
        (Duration survived, Duration fatal) = (Shortest, longest);
        for (int i = 0; i < Steps; i++)
        {
            var middle = Duration.FromMilliseconds(Math.Round(Math.Sqrt(survived.Milliseconds * fatal.Milliseconds)));
            if (await RecoversAsync(rate, trigger, middle, cancellation).ConfigureAwait(false))
                survived = middle;
            else
                fatal = middle;
        }
        return fatal;
    }

    /// <summary>Whether enough transactions are answered in time again, some time after a disturbance.</summary>
    public async Task<bool> RecoversAsync(double rate, StormTrigger trigger, Duration length, CancellationToken cancellation)
    {
        Duration timeout = scenario.Workload.Retry?.Timeout ?? Duration.Zero;
        Duration quiet = (scenario.Consensus.ElectionTimeoutMax * 3L) + Duration.FromSeconds(1);
        Duration begin = quiet + (timeout * 2L);
        var window = Duration.Max(timeout, Duration.FromSeconds(Math.Max(1, Sample / rate)));
        var load = new SteadyLoad(rate, begin + length + within - quiet, window) { Quiet = quiet };
        ExperimentDefinition experiment = load.On(scenario) with
        {
            Faults = length == Duration.Zero ? [] : [.. FaultsOf(trigger, begin, length)],
            Thresholds = [],
            Simulation = scenario.Simulation,
        };
        RunResult result = await runner.RunAsync(experiment, cancellation).ConfigureAwait(false);
        return SteadyState.HasOverloadEnded(result.Throughput, rate);
    }

    private IEnumerable<Fault> FaultsOf(StormTrigger trigger, Duration at, Duration length) => scenario.Deployment.Containers
        .Where(c => c.Role == NodeRole.Validator)
        .Select(c => trigger == StormTrigger.Outage
            ? (Fault)new PauseFault(at, c.Id, length, null, null)
            : new SlowFault(at, c.Id, 1, SlowDiskSpeed, length, null, null));
}

/// <summary>What disturbs a network.</summary>
public enum StormTrigger
{
    /// <summary>All validators stand still.</summary>
    Outage,

    /// <summary>The disks of all validators work at a thousandth of their speed.</summary>
    SlowDisks,
}
