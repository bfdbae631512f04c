using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Search;

/// <summary>Replaces the load of a scenario by a steady rate. A run starts without load until there is a leader: earlier transactions would
/// be refused or form a backlog, which takes longer than any warm-up to clear near the knee. Then the rate rises during the first half of
/// the warm-up.</summary>
public static class SteadyLoad
{
    /// <summary>Minimum time for transactions in flight to become final after the load ends.</summary>
    private static readonly Duration DrainMin = Duration.FromSeconds(5);

    /// <summary>Returns the scenario with a steady rate and without its faults.</summary>
    /// <param name="scenario">The scenario.</param>
    /// <param name="rate">Offered transactions per second.</param>
    /// <param name="seed">Seed of the run.</param>
    /// <param name="quiet">Time without load at the start; not evaluated.</param>
    /// <param name="warmup">Time under load before the window; not evaluated.</param>
    /// <param name="window">Length of the evaluated window.</param>
    public static ExperimentDefinition At(
        ExperimentDefinition scenario, double rate, ulong seed, Duration quiet, Duration warmup, Duration window) => scenario with
    {
        Seed = seed,
        Warmup = quiet + warmup,
        Duration = window,
        Drain = Duration.Max(scenario.Drain, DrainMin),
        Faults = [],
        Workload = scenario.Workload with { Stages = [.. Stages(new Rate(rate), quiet, warmup, window)] },
    };

    private static IEnumerable<LoadStage> Stages(Rate rate, Duration quiet, Duration warmup, Duration window)
    {
        Duration risen = quiet + (warmup / 2);
        if (quiet > Duration.Zero)
            yield return new LoadStage(Duration.Zero, quiet, new Rate(0), new Rate(0));
        if (risen > quiet)
            yield return new LoadStage(quiet, risen, new Rate(0), rate);
        yield return new LoadStage(risen, quiet + warmup + window, rate, rate);
    }

    /// <summary>Rounds a rate to four significant digits, so that it can be written down and repeated.</summary>
    public static double Rounded(double rate)
    {
        if (rate <= 0)
            return rate;
        double unit = Math.Pow(10, Math.Floor(Math.Log10(rate)) - 3);
        return Math.Round(rate / unit) * unit;
    }
}
