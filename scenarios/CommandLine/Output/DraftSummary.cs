using Aurigraph.Experiment;
using Aurigraph.Runs;
using Aurigraph.Scenarios;
using Aurigraph.Scenarios.Drafts;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Output;

/// <summary>What <c>init</c> says about the scenario that it has written.</summary>
internal static class DraftSummary
{
    /// <summary>The warnings that the containers are too small for the load.</summary>
    private static readonly string[] OfHardware =
    [
        "crypto.more-than-cores", "crypto.more-than-validator-cores", "node.apply-below-load", "storage.disk-below-load",
        "storage.merging-below-load", "memory.does-not-fit", "memory.little-left", "memory.outcomes-short", "memory.too-little-for-live",
    ];

    /// <summary>The lines: what the scenario describes, its warnings, and the one command to run next.</summary>
    /// <param name="path">The file.</param>
    /// <param name="draft">What was written.</param>
    /// <param name="experiment">The file as it was read back.</param>
    /// <param name="warnings">The warnings of that reading.</param>
    public static IEnumerable<string> Of(
        string path, ScenarioDraft draft, ExperimentDefinition experiment, IEnumerable<ScenarioWarning> warnings)
    {
        yield return $"{path}: {Counted.Of(experiment.Deployment.Containers.Count, "container")}.";
        if (draft.Values is { } values)
            yield return $"Each transaction replaces one of {Counted.Of(values.Count, "value")} of {values.Size}, which are kept on disk.";
        yield return "An account holds only a balance of 8 bytes."
            + (draft is { Values: null, PlanOptions: not null } ? " If your service stores other data, pass --values and --size." : "");
        foreach (ScenarioWarning warning in warnings.Where(w => !draft.IsHardwareOpen || !OfHardware.Contains(w.Code)))
            yield return $"  warning {warning.Code}: {warning.Text}";
        string file = ReplayCommand.Word(path);
        yield return draft.IsHardwareOpen ? "The sizes of the containers are placeholders. Find the machines to order:" : "Run it:";
        yield return $"  {ProgramName.Text} " + (draft.IsHardwareOpen ? $"plan {file} {draft.PlanOptions} --out designs" : $"run {file}");
    }
}
