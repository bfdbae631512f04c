using Aurigraph.Capacity.Study;
using Aurigraph.Runs;
using Aurigraph.Units;

namespace Aurigraph.Studies.Capacity;

/// <summary>Says what to change for a higher load, from what a study has already found. Pure.</summary>
internal static class CheapestChange
{
    /// <summary>Adds the sentence to each scenario that has a knee or does not fit its memory.</summary>
    public static CapacityStudy AddTo(CapacityStudy study, IReadOnlyList<LoadedScenario> scenarios)
    {
        string FileOf(ScenarioCapacity found) => scenarios.First(scenario => scenario.Experiment.Name == found.Name).File;
        return study with { Scenarios = [.. study.Scenarios.Select(s => s with { CheapestChange = Of(study, s, FileOf(s)) })] };
    }

    private static string? Of(CapacityStudy study, ScenarioCapacity found, string file)
    {
        if (found.Outcome is not (CapacityOutcome.Sustained or CapacityOutcome.DoesNotFit))
            return null;
        if (found.Tuned is { } best)
            return $"To {NumberFormat.Short(best.SustainedTps)} TPS on the same hardware: {string.Join(", ", best.Changes)}.";
        if (found.Name == study.Subject?.Name && study.Search?.Order?.Design is { } design)
            return $"To the planned {NumberFormat.Short(design.Target.Tps)} TPS on other hardware: the design in recommended.yaml.";
        return $"To find hardware for a higher load, run `{ProgramName.Text} plan {ReplayCommand.Word(file)} --target RATE`.";
    }
}
