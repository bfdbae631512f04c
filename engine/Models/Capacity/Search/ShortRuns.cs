using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Search;

/// <summary>How short the runs of a scenario can be. A network forgets its start within a few times its finality.</summary>
/// <param name="Warmup">Time under load before a window; whole seconds.</param>
/// <param name="WindowMin">The shortest window at any rate; whole seconds.</param>
internal sealed record ShortRuns(Duration Warmup, Duration WindowMin)
{
    /// <summary>Random arrivals then change the slope of a backlog by about 1 % of the load.</summary>
    private const double TransactionsMin = 2_000;

    private const double WarmupFinalities = 5;

    /// <summary>Commits come in steps of up to one finality. Ten steps give their slope to 1 %.</summary>
    private const double WindowFinalities = 10;

    private const double SecondsMax = 30;

    /// <summary>Whether no run is both short and long enough.</summary>
    public bool IsCut => WindowMin.Seconds >= SecondsMax;

    /// <summary>Derives the lengths. Processes that start cold get the warm-up that the scenario states.</summary>
    /// <param name="scenario">The scenario.</param>
    /// <param name="finalityMs">Its p95 finality when almost idle, milliseconds; 0 if that is not known yet.</param>
    public static ShortRuns Of(ExperimentDefinition scenario, double finalityMs)
    {
        double finality = finalityMs / 1e3;
        double cold = scenario.StartsCold ? scenario.Warmup.Seconds : 0;
        return new ShortRuns(Whole(Math.Max(cold, WarmupFinalities * finality)), Whole(WindowFinalities * finality));
    }

    /// <summary>The shortest window that shows the throughput at a rate, in transactions per second; whole seconds.</summary>
    public Duration Window(double rate) => Duration.Max(WindowMin, Whole(TransactionsMin / rate));

    private static Duration Whole(double seconds) => Duration.FromSeconds(Math.Clamp(Math.Ceiling(seconds), 1, SecondsMax));
}
