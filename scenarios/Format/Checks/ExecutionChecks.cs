using Aurigraph.Applications;
using Aurigraph.Applications.Schedules;
using Aurigraph.Scenarios.Keys;
using Aurigraph.Scenarios.Shapes;

namespace Aurigraph.Scenarios.Checks;

/// <summary>Checks that the group <c>execution</c> gives each log entry to one version, and that the program has those versions.</summary>
internal static class ExecutionChecks
{
    /// <summary>Adds an error for each problem.</summary>
    /// <param name="root">The values of a scenario without other errors.</param>
    /// <param name="application">The user's own application; null if the scenario selects none.</param>
    /// <param name="context">Receives the errors.</param>
    public static void Run(KeyValues root, IApplication? application, ReadContext context)
    {
        if (!root.TryGet(ScenarioKeys.Execution, out KeyValues? group) || ExecutionKeys.Schedule(group) is not { IsEmpty: false } schedule)
            return;
        if (application is null)
        {
            context.Errors.Add(root.At(ScenarioKeys.Execution), ScenarioKeys.Execution.Name,
                "only your own application has versions and skipped calls; select it with `application`, or remove `execution`");
            return;
        }
        EarlierVersion before = default;
        IReadOnlyList<ListItem<KeyValues>> items = group.Get(ExecutionKeys.EarlierVersions);
        foreach ((ListItem<KeyValues> item, EarlierVersion earlier) in items.Zip(schedule.EarlierVersions))
        {
            if (ProblemOf(earlier, before, application) is ({ } key, { } problem))
                context.Errors.Add(item.Value.At(key), item.Value.PathOf(key), problem);
            before = earlier;
        }
    }

    private static (Key Key, string Problem)? ProblemOf(EarlierVersion earlier, EarlierVersion before, IApplication application)
    {
        string program = $"this program has version {application.Version} of `{application.Name}`";
        if (earlier.Version >= application.Version)
            return (ExecutionKeys.Version, $"{program}, so version {earlier.Version} is not an earlier one; use the newer program");
        if (earlier.Version <= before.Version)
            return (ExecutionKeys.Version, $"version {earlier.Version} follows version {before.Version}; list each once, oldest first");
        if (earlier.LastEntry <= before.LastEntry)
            return (ExecutionKeys.LastEntry, $"version {before.Version} executes entries up to {before.LastEntry}; name a later entry");
        if (ScheduledApplication.VersionsOf(application).All(code => code.Version != earlier.Version))
            return (ExecutionKeys.Version, $"{program}, but not the code of version {earlier.Version}, which nodes need to execute old "
                + $"entries; return that code from the application's `{nameof(IApplication.Previous)}`");
        return null;
    }
}
