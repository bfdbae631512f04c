using Aurigraph.Capacity.Ceilings;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Search;

/// <summary>A steady rate that takes the place of the load and the faults of a scenario.</summary>
/// <param name="Tps">Offered transactions per second; not negative.</param>
/// <param name="Warmup">Time under load before the window; not evaluated.</param>
/// <param name="Window">Length of the evaluated window.</param>
public sealed record SteadyLoad(double Tps, Duration Warmup, Duration Window)
{
    /// <summary>Minimum time for transactions in flight to become final after the load ends.</summary>
    private static readonly Duration DrainMin = Duration.FromSeconds(5);

    /// <summary>Time without load before the warm-up; not evaluated.</summary>
    public Duration Quiet { get; init; }

    /// <summary>The first part of the warm-up, in which the rate rises from 0; at most the warm-up.</summary>
    public Duration Rise { get; init; }

    /// <summary>The last part of the window, which has no load; shorter than the window.</summary>
    public Duration Rest { get; init; }

    /// <summary>How long the run may go on after the window.</summary>
    public Duration Drain { get; init; }

    /// <summary>What remains of the clients of the scenario.</summary>
    public SteadyClients Clients { get; init; }

    /// <summary>Returns the run with which a search tries a rate. It starts without load until there is a leader: earlier transactions
    /// would be refused or form a backlog, which takes longer than any warm-up to clear near the knee. Then the rate rises during the first
    /// half of the warm-up. If it matters which region leads, the slowest one does.</summary>
    /// <param name="scenario">The scenario.</param>
    /// <param name="rate">Offered transactions per second.</param>
    /// <param name="seed">Seed of the run.</param>
    /// <param name="quiet">Time without load at the start; not evaluated.</param>
    /// <param name="warmup">Time under load before the window; not evaluated.</param>
    /// <param name="window">Length of the evaluated window.</param>
    public static ExperimentDefinition At(
        ExperimentDefinition scenario, double rate, ulong seed, Duration quiet, Duration warmup, Duration window)
    {
        var drain = Duration.Max(scenario.Drain, DrainMin);
        var load = new SteadyLoad(rate, warmup, window) { Quiet = quiet, Rise = warmup / 2, Drain = drain };
        ExperimentDefinition steady = load.On(scenario with { Seed = seed });
        return steady with { Simulation = steady.Simulation with { Leader = FarLeaders.Of(scenario)?.Electable ?? NodeId.None } };
    }

    /// <summary>Like <see cref="At"/>, but a trace gives way to its <see cref="WorstStretch"/>. The rate is the mean of the whole
    /// trace.</summary>
    internal static ExperimentDefinition AtWorst(
        ExperimentDefinition scenario, double meanRate, ulong seed, Duration quiet, Duration warmup, Duration window)
    {
        var stretch = WorstStretch.Of(scenario.Workload);
        if (stretch.Period is null)
            return At(TracePeak.Even(scenario), meanRate * stretch.Mean, seed, quiet, warmup, window);
        (double[] trace, double scale) = stretch.Repeated(quiet + warmup, quiet + warmup + window);
        return At(scenario with { Workload = scenario.Workload with { Trace = trace } }, meanRate * scale, seed, quiet, warmup, window);
    }

    /// <summary>Rounds a rate to four significant digits, so that it can be written down and repeated.</summary>
    public static double Rounded(double rate)
    {
        if (rate <= 0)
            return rate;
        double unit = Math.Pow(10, Math.Floor(Math.Log10(rate)) - 3);
        return Math.Round(rate / unit) * unit;
    }

    /// <summary>A round rate that is at most 2.5 % lower than a positive one.</summary>
    internal static double RoundedDown(double tps)
    {
        double power = Math.Pow(10, Math.Floor(Math.Log10(tps)));
        double step = power * (tps / power) switch { < 2 => 0.02, < 4 => 0.05, _ => 0.1 };
        return Rounded(Math.Floor((tps / step) + 1e-9) * step);
    }

    /// <summary>Returns a scenario with this load and without its faults.</summary>
    public ExperimentDefinition On(ExperimentDefinition scenario) => scenario with
    {
        Warmup = Quiet + Warmup,
        Duration = Window,
        Drain = Drain,
        Faults = [],
        Simulation = SimulationSettings.Default, // The load may be far beyond what fits into memory in full detail.
        Workload = WithClients(scenario.Workload) with { Stages = [.. Stages()] },
    };

    private Workload WithClients(Workload stated) => Clients switch
    {
        SteadyClients.Even => stated with { Burst = null, Trace = null },
        SteadyClients.Plain => stated with { Burst = null, Trace = null, Closed = null, Retry = null, Operations = null },
        _ => stated,
    };

    private IEnumerable<LoadStage> Stages()
    {
        (Rate none, Rate rate) = (new(0), new(Tps));
        Duration risen = Quiet + Rise, end = Quiet + Warmup + Window;
        if (Quiet > Duration.Zero)
            yield return new LoadStage(Duration.Zero, Quiet, none, none);
        if (Rise > Duration.Zero)
            yield return new LoadStage(Quiet, risen, none, rate);
        yield return new LoadStage(risen, end - Rest, rate, rate);
        if (Rest > Duration.Zero)
            yield return new LoadStage(end - Rest, end, none, none);
    }
}

/// <summary>What a <see cref="SteadyLoad"/> keeps of the clients of a scenario.</summary>
public enum SteadyClients
{
    /// <summary>All that they do. The rate is then the mean of their bursts or trace.</summary>
    AsStated,

    /// <summary>All but bursts and traces.</summary>
    Even,

    /// <summary>They submit evenly, and neither wait for answers, retry, nor use the key-value store.</summary>
    Plain,
}
