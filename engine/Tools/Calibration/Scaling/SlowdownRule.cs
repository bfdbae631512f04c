using Aurigraph.Experiment;
using Aurigraph.Experiment.Faults;
using Aurigraph.Units;

namespace Aurigraph.Calibration.Scaling;

/// <summary>Decides the slowdown at which a machine carries a run. Pure.</summary>
public static class SlowdownRule
{
    /// <summary>The share of cores and disk that a run may use. The rest is left for peaks. Beyond it a node does not fall behind at
    /// once, because more messages then share a wake-up and a sync.</summary>
    public const double ShareMax = 0.7;

    /// <summary>Guess: the share that a run may use if processes start during its load. Starting and catching up need the rest.</summary>
    private const double ShareWithStartsMax = 0.5;

    /// <summary>Guess: the real time that a process needs on a busy machine to start again and catch up.</summary>
    private const double RestartSeconds = 15;

    /// <summary>The smallest whole factor that brings the use of a resource down to a budget; at least 1.</summary>
    /// <param name="slowdown">The factor at which the use was seen.</param>
    /// <param name="share">The share of the resource that was used; may be above 1.</param>
    /// <param name="idleShare">The part of it that no slowdown reduces. At most half of the budget counts as such, so that there is an
    /// answer for every machine.</param>
    /// <param name="budget">The share that the run may use, in (0, 1].</param>
    public static double For(double slowdown, double share, double idleShare = 0, double budget = ShareMax)
    {
        double idle = Math.Min(Math.Min(idleShare, share), budget / 2);
        return Math.Max(1, Math.Ceiling(slowdown * (share - idle) / (budget - idle)));
    }

    /// <summary>The share of the cores that the load of an experiment may use, in (0, 1].</summary>
    public static double BudgetOf(ExperimentDefinition experiment) => LastStart(experiment) is null ? ShareMax : ShareWithStartsMax;

    /// <summary>The smallest whole factor that leaves every restarted process the real time to start before the drain is over; at least 1.
    /// Restarts after the load has ended are ignored.</summary>
    /// <param name="experiment">The experiment, with any slowdown.</param>
    public static double ForRestarts(ExperimentDefinition experiment)
    {
        ArgumentNullException.ThrowIfNull(experiment);
        if (LastStart(experiment) is not { } last)
            return 1;
        double left = (experiment.LoadTime + experiment.Drain - last).Seconds;
        return Math.Max(1, Math.Ceiling(experiment.Live.Slowdown * RestartSeconds / left));
    }

    /// <summary>The last time during the load at which a fault starts a process; null if none does.</summary>
    private static Duration? LastStart(ExperimentDefinition experiment) => experiment.Faults
        .Select(fault => fault switch
        {
            CrashFault crash => crash.At + crash.Length,
            RestartFault or JoinFault => fault.At,
            _ => (Duration?)null,
        })
        .Where(at => at < experiment.LoadTime).Max();
}
