namespace Aurigraph.Applications.Schedules;

/// <summary>The code that an <see cref="ExecutionSchedule"/> names. Thread-safe.</summary>
/// <param name="current">The program's own version. It must lead to every version of the schedule.</param>
/// <param name="schedule">The schedule.</param>
internal sealed class ScheduledApplication(IApplication current, ExecutionSchedule schedule)
{
    private readonly Dictionary<int, IApplication> _versions = VersionsOf(current).ToDictionary(code => code.Version);
    private readonly HashSet<CallPlace> _skipped = [.. schedule.SkippedCalls];

    /// <summary>Whether every version that executes entries keeps the total of all accounts.</summary>
    public bool KeepsTotal => current.KeepsTotal && schedule.EarlierVersions.All(earlier => _versions[earlier.Version].KeepsTotal);

    /// <summary>An application and its previous versions, newest first. The list ends where the versions do not descend, or reach
    /// 1.</summary>
    public static IEnumerable<IApplication> VersionsOf(IApplication application)
    {
        yield return application;
        while (application is { Version: > 1, Previous: { } previous } && previous.Version < application.Version)
            yield return application = previous;
    }

    /// <summary>The version that executes an entry.</summary>
    public IApplication At(long entry) => schedule.EarlierVersionAt(entry) is { } version ? _versions[version] : current;

    /// <summary>Whether a call is invalid without being executed.</summary>
    public bool Skips(CallPlace call) => _skipped.Contains(call);
}
