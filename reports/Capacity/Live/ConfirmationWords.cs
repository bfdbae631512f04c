using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Reports.Capacity.Wording;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Text;
using Aurigraph.Units;

namespace Aurigraph.Reports.Capacity.Live;

/// <summary>What the first screen says of the live runs of a study. A run in slow motion confirms a figure; it never measures
/// one.</summary>
internal static class ConfirmationWords
{
    /// <summary>The projected and the live figure of each scenario; empty for a study without live runs.</summary>
    public static IEnumerable<Fact> Of(StudyView view) => view.Scenarios.Where(s => s.Capacity.Confirmation is not null)
        .SelectMany(s => Of(s.Capacity.Confirmation!, s.Capacity.Experiment, s.Label));

    public static IEnumerable<Fact> Of(LiveConfirmation confirmation, ExperimentDefinition design, string label)
    {
        string outcome = confirmation.Confirms ? "confirmed" : "unconfirmed";
        if (confirmation.Overload is not { } run)
            return [new Fact(outcome, $"{label}: {confirmation.Obstacle}")];
        string[] sentences = [Overload(run, design), confirmation.Obstacle ?? Steady(confirmation.Steady!), .. Limits(run, design)];
        return [new Fact("projected", Projected(run, label)), new Fact(outcome, string.Join(' ', sentences))];
    }

    private static string Projected(ConfirmingRun run, string label)
    {
        (string here, string blind) = (LoadWords.About(run.ProjectedTps), LoadWords.About(run.BlindTps));
        string cores = string.Equals(here, blind, StringComparison.Ordinal) ? ""
            : $" with cores as fast as this machine’s ({blind} with its own)";
        return $"Under overload, {label} commits {here} TPS{cores}, and {LossCause.Use(run.ProjectedBottleneck)}.";
    }

    private static string Overload(ConfirmingRun run, ExperimentDefinition design)
    {
        int all = design.Deployment.AllNodes.Count();
        string nodes = run.Nodes == all ? NumberFormat.Plural(all, "real node")
            : $"a slice with {NumberFormat.Count(run.Nodes)} of the {NumberFormat.Count(all)} nodes";
        string pace = run.Slowdown > 1 ? $"in slow motion ({nodes}, {NumberFormat.Count(run.Slowdown)} times slower)"
            : $"at full speed ({nodes})";
        string limit = run.HasSameBottleneck ? "with the same bottleneck" : $"but with another bottleneck: {LossCause.Use(run.Bottleneck)}";
        return $"{LoadWords.About(run.CommittedTps)} TPS {pace}, {limit}. "
            + $"The projection is {NumberFormat.Percent(Math.Abs(run.Error))} too {(run.Error > 0 ? "high" : "low")}.";
    }

    private static string Steady(ConfirmingRun run)
    {
        string load = $"{LoadWords.About(run.OfferedTps)} TPS, which is {NumberFormat.Percent(run.KneeShare)} of the "
            + "highest load with these cores";
        string doubt = run.DecidesSteadyLoad ? "" : " The machine kept changing its speed, so try again when it is quieter.";
        if (run.IsSustained)
            return $"The nodes sustained {load}.{doubt}";
        string failure = run.RejectedShare > LoadShares.RefusedMax ? $"rejected {NumberFormat.Percent(run.RejectedShare)}"
            : $"committed {NumberFormat.Percent(run.CommittedTps / run.OfferedTps)}";
        return $"The nodes did not sustain {load}: they {failure} of it.{doubt}";
    }

    private static IEnumerable<string> Limits(ConfirmingRun run, ExperimentDefinition design)
    {
        if (run.HasYoungStore)
        {
            yield return $"The runs cover only {NumberFormat.Seconds(run.Seconds)} of the design’s time. "
                + "The store becomes slower once it merges its files.";
        }
        if (design.Costs.MachineSpeed is null && run.ProjectedBottleneck.Resource is "cpu" or "apply")
            yield return "The cost table states no `machineSpeed`, so the projection for this machine is rough; use one from `calibrate`.";
        foreach (string gap in run.Gaps)
            yield return gap;
    }
}
