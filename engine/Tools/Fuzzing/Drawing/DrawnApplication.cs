using Aurigraph.Applications.Records;
using Aurigraph.Applications.Trials;
using Aurigraph.Scenarios.Hosting;

namespace Aurigraph.Fuzzing.Drawing;

/// <summary>Draws the keys of a scenario whose nodes run an application.</summary>
internal static class DrawnApplication
{
    /// <summary>Draws the keys, if the seed has that feature.</summary>
    /// <param name="swarm">Receives the keys.</param>
    /// <param name="outline">The outline of the scenario.</param>
    /// <param name="users">The name of the user's application; null for an <see cref="ITrialApplication"/>.</param>
    public static void Draw(Swarm swarm, Outline outline, string? users)
    {
        if (!outline.Has(Feature.OwnApplication))
            return;
        string name = swarm.Always("application", users ?? (outline.Has(Feature.Records) ? TrialRecords.OwnName : TrialTokens.OwnName));
        if (RecordLimits.OfAllVersions(HostedApplication.Named(name)?.Code).HasRecords)
            swarm.Always("workload.records.existing", 2, 10, 10, 40, 150);
        swarm.Always("simulation.changedCalls", 0, 0.05, 0.2, 0.5, 0.5);
        // Only the user knows at which entries their versions may change.
        if (users is not null)
            return;
        if (!outline.Has(Feature.Records) && swarm.Chance("earlier version", 0.7))
            swarm.Keys.Set("execution.earlierVersions", new[] { $"{{ version: 1, lastEntry: {1 + swarm.Below("earlier version", 40)} }}" });
        IEnumerable<string> skipped = Enumerable.Range(0, swarm.Pick("skipped", 0, 1, 4))
            .Select(_ => $"{{ entry: {1 + swarm.Below("skipped", 40)}, position: {swarm.Pick("skipped", 0, 0, 1)} }}");
        swarm.Keys.Set("execution.skippedCalls", skipped.Distinct().ToArray());
    }
}
