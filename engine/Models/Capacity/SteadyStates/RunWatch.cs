using Aurigraph.Experiment;
using Aurigraph.Measurement;

namespace Aurigraph.Capacity.SteadyStates;

/// <summary>Lets a run judge itself as it goes. A watch sees only virtual time and counts, so a run ends at the same instant on every
/// machine.</summary>
public static class RunWatch
{
    /// <summary>Returns a function that takes each report of one run, in order, and tells whether the run may end.</summary>
    /// <param name="end">What the run must show.</param>
    /// <param name="experiment">An experiment with a steady load.</param>
    /// <returns>Null for <see cref="EarlyEnd.Never"/>.</returns>
    public static Func<RunProgress, bool>? For(EarlyEnd end, ExperimentDefinition experiment) => end switch
    {
        EarlyEnd.Hopeless => Hopeless(new HopelessLoad(experiment)),
        EarlyEnd.Measured => new ThroughputWatch(experiment).IsMeasuredAt,
        EarlyEnd.Recovered => new RecoveryWatch(experiment).HasRecoveredAt,
        _ => null,
    };

    private static Func<RunProgress, bool> Hopeless(HopelessLoad load) =>
        progress => progress.Second is { } second && load.IsProvedBy(second);
}
