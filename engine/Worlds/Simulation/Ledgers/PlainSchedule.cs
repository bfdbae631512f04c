using Aurigraph.Applications;
using Aurigraph.Applications.Schedules;

namespace Aurigraph.Simulation.Ledgers;

/// <summary>Says which version of an application executes an entry, and which calls are skipped. It follows the manual, and takes only
/// the two lists from the scenario, so that a wrong choice of the node is not also the choice of the plain model.</summary>
/// <param name="newest">The program's own version of the application.</param>
/// <param name="earlier">The value of <c>execution.earlierVersions</c>.</param>
/// <param name="skipped">The value of <c>execution.skippedCalls</c>.</param>
internal sealed class PlainSchedule(IApplication newest, IReadOnlyList<EarlierVersion> earlier, IReadOnlyList<CallPlace> skipped)
{
    // Each version with its last entry, oldest first. Previous may make a new object each time, so it is asked only once.
    private readonly (long LastEntry, IApplication Code)[] _versions =
    [
        .. earlier.OrderBy(one => one.LastEntry).Select(one => (one.LastEntry, CodeOf(newest, one.Version))),
        (long.MaxValue, newest),
    ];

    /// <summary>The version that executes an entry.</summary>
    public IApplication At(long entry) => Array.Find(_versions, version => entry <= version.LastEntry).Code;

    /// <summary>Whether a call is invalid without being executed.</summary>
    public bool Skips(CallPlace call) => skipped.Any(one => one.Entry == call.Entry && one.Position == call.Position);

    /// <summary>The reader of the scenario has checked that the program has each version.</summary>
    private static IApplication CodeOf(IApplication code, int version) => code.Version == version ? code : CodeOf(code.Previous!, version);
}
