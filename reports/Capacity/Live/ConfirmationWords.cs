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
    /// <summary>About this long after its start, RocksDB first merges its files under a full load.</summary>
    private const double FirstMergeSeconds = 10;

    /// <summary>Half of the room that the steady load leaves below the knee.</summary>
    private const double NotableSpeedLoss = (1 - LiveConfirmation.SteadyShare) / 2;

    /// <summary>The projected and the live figure of each scenario; empty for a study without live runs.</summary>
    public static IEnumerable<Fact> Of(StudyView view) => view.Scenarios.Where(s => s.Capacity.Confirmation is not null)
        .SelectMany(s => Of(s.Capacity.Confirmation!, s.Capacity.Experiment, s.Label));

    public static IEnumerable<Fact> Of(LiveConfirmation confirmation, ExperimentDefinition design, string label)
    {
        string outcome = confirmation.Confirms ? "confirmed" : "unconfirmed";
        if (confirmation.Overload is not { } run)
            return [new Fact(outcome, $"{label}: {confirmation.Obstacle}")];
        string[] sentences = [Overload(run, design), confirmation.Obstacle ?? Steady(confirmation.Steady!, run), .. Limits(run, design)];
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
        string nodes = NumberFormat.Plural(design.Deployment.AllNodes.Count(), "real node");
        string pace = run.Slowdown > 1 ? $"in slow motion ({nodes}, {NumberFormat.Count(run.Slowdown)} times slower)"
            : $"at full speed ({nodes})";
        string limit = run.HasSameBottleneck ? "with the same bottleneck" : $"but with another bottleneck: {LossCause.Use(run.Bottleneck)}";
        return $"{LoadWords.About(run.CommittedTps)} TPS {pace}, {limit}. "
            + $"The projection is {NumberFormat.Percent(Math.Abs(run.Error))} too {(run.Error > 0 ? "high" : "low")}.";
    }

    private static string Steady(ConfirmingRun run, ConfirmingRun overload)
    {
        string load = $"{LoadWords.About(run.OfferedTps)} TPS, which is {NumberFormat.Percent(LiveConfirmation.SteadyShare)} of the "
            + "highest load with these cores";
        if (run.IsSustained)
            return $"The nodes sustained {load}.";
        string failure = run.RejectedShare > LoadShares.RefusedMax ? $"rejected {NumberFormat.Percent(run.RejectedShare)}"
            : $"committed {NumberFormat.Percent(run.CommittedTps / run.OfferedTps)}";
        // The load was chosen for the speed that the machine had during the overload.
        double lostSpeed = 1 - (run.MachineSpeed / overload.MachineSpeed);
        string slowed = lostSpeed >= NotableSpeedLoss && run.Bottleneck.Resource is "cpu"
            ? $" The machine had become {NumberFormat.Percent(lostSpeed)} slower by then, so try again." : "";
        return $"The nodes did not sustain {load}: they {failure} of it.{slowed}";
    }

    private static IEnumerable<string> Limits(ConfirmingRun run, ExperimentDefinition design)
    {
        if (design.Storage.IsOnDisk && run.Seconds < FirstMergeSeconds)
            yield return $"The runs cover {NumberFormat.Seconds(run.Seconds)} of the design’s time, before the store merges its files.";
        if (design.Costs.MachineSpeed is null && run.ProjectedBottleneck.Resource is "cpu" or "apply")
            yield return "The cost table states no `machineSpeed`, so the projection for this machine is rough; use one from `calibrate`.";
        foreach (string gap in run.Gaps)
            yield return gap;
    }
}
