using Aurigraph.CommandLine.Output;
using Aurigraph.Experiment;
using Aurigraph.Runs;
using Aurigraph.Studies.Capacity;
using Aurigraph.Studies.Capacity.Questions;
using Aurigraph.Studies.Planning;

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
        string[] errors = [.. loaded.SelectMany(scenario => FixedKeyReading.Errors(order.Settings.Fixed, scenario)).Distinct()];
        Terminal.Warn(errors.Select(error => $"aurigraph-sim: {error}{(error.EndsWith('?') ? "" : ".")}"));
        return errors.Length == 0 ? loaded : null;
    }

    /// <summary>The scenarios, and what the questions make of them. Warns of a question that makes one invalid, because its row would
    /// say so only minutes later.</summary>
    public static IReadOnlyList<ExperimentDefinition> Designs(StudyRequest order, IReadOnlyList<LoadedScenario> scenarios)
    {
        List<ExperimentDefinition> designs = [.. scenarios.Select(scenario => scenario.Experiment)];
        foreach (LoadedScenario scenario in scenarios)
        {
            foreach (Question question in order.Questions)
            {
                if (question.Of(scenario, out string problem) is { } variant)
                    designs.Add(variant.Experiment);
                else
                    Terminal.Warn($"warning: --what-if {question.Text} cannot be applied to {scenario.File}: {problem}");
            }
        }
        return designs;
    }
}
