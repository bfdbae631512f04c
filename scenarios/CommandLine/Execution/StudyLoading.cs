using Aurigraph.CommandLine.Output;
using Aurigraph.Runs;
using Aurigraph.Studies.Capacity;

namespace Aurigraph.CommandLine.Execution;

/// <summary>Reads all scenarios of a study before anything runs.</summary>
internal static class StudyLoading
{
    /// <summary>Returns the scenarios. If one has errors, or two have the same name, prints this and returns null.</summary>
    public static IReadOnlyList<LoadedScenario>? Load(StudyRequest order)
    {
        List<LoadedScenario?> scenarios = [.. order.Files.Select(f => ScenarioLoading.LoadAtFullSpeed(f, order.Overrides))];
        if (scenarios.Any(s => s is null))
            return null;
        List<LoadedScenario> loaded = [.. scenarios.OfType<LoadedScenario>()];
        foreach (IGrouping<string, LoadedScenario> same in
            loaded.GroupBy(s => s.Experiment.Name, StringComparer.Ordinal).Where(g => g.Count() > 1))
        {
            Terminal.Warn($"aurigraph-sim: {string.Join(" and ", same.Select(s => s.File))} have the same name, {same.Key}, " +
                "and a report identifies scenarios by name. Change `name` in one of them.");
            return null;
        }
        return loaded;
    }
}
