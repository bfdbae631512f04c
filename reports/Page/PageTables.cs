using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Reports.Charts;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Tables;
using Aurigraph.Reports.Text;
using Aurigraph.Reports.Thresholds;
using Aurigraph.Units;

namespace Aurigraph.Reports.Page;

/// <summary>The tables on the page of a run. Their length is limited; a note counts the missing rows and names the file that has
/// all.</summary>
internal static class PageTables
{
    private const int ElectionsMax = 12;
    private const int ContainersMax = 60;
    private const double High = LoadShares.Saturated;

    /// <summary>Intervals without a leader, each with the fault that explains it.</summary>
    public static Block Elections(RunResult result)
    {
        if (result.Elections.Count == 0)
            return new Heading(Findings.Elections(result), "Intervals without a leader that a quorum follows");
        return new ReportTable("elections", Findings.Elections(result),
            "Whole run including its start, milliseconds; an interval begins at the last sign of a quorum",
            [new("Start", ColumnKind.Number), new("End", ColumnKind.Number), new("Duration", ColumnKind.Strong),
                new("Term", ColumnKind.Number), new("New leader"), new("At the time")],
            [.. result.Elections.Take(ElectionsMax).Select(e => new[] { Whole(e.StartMs), Whole(e.EndMs), Whole(e.DurationMs),
                $"{e.Term}", e.NewLeader.IsNone ? "none" : e.NewLeader.ToString(), Cause(result, e) })])
        {
            Note = result.Elections.Count <= ElectionsMax ? ""
                : $"The first {ElectionsMax} of {NumberFormat.Count(result.Elections.Count)}; the others are in elections.csv.",
        };
    }

    /// <summary>All thresholds with the measured values.</summary>
    public static Block Thresholds(RunResult result)
    {
        if (result.Thresholds.Count == 0)
            return new Heading("No thresholds", "A scenario can set limits for its results under the key thresholds");
        return new ReportTable("thresholds", Held(result.Thresholds), "As written in the scenario; undecided thresholds count as failed",
            [new("Threshold", ColumnKind.Code), new("Measured", ColumnKind.Strong), new("Verdict", ColumnKind.Verdict)],
            [.. result.Thresholds.Select(t => new[] { ScaleModelText.Threshold(t),
                (t.IsAtLeast ? "≥ " : "") + MetricText.Format(Verdict.MetricOf(t.Expression), t.Actual), VerdictIcon.Word(t) })])
        {
            Note = string.Join(' ',
                result.Thresholds.Where(t => t.Remark is not null).Select(t => $"{t.Expression}: {t.Remark!.TrimEnd('.')}.")),
        };
    }

    /// <summary>Utilisation of each container's resources, as bars.</summary>
    public static ReportTable Containers(RunResult result, ExperimentDefinition experiment)
    {
        string nic = experiment.Network.Nic.IsUnlimited ? "unlimited" : NumberFormat.BitRate(experiment.Network.Nic.BitsPerSecond);
        string disk = experiment.Costs.DiskBandwidth.IsUnlimited ? "unlimited"
            : NumberFormat.ByteRate(experiment.Costs.DiskBandwidth.BytesPerSecond);
        List<ContainerFigures> shown =
            UtilisationChart.Nearest(result.Containers, ContainersMax, c => Math.Max(Findings.Share(c), Findings.Busy(c)));
        TableColumn Bars(string name, Func<ContainerFigures, double> share) =>
            new(name) { Bars = [.. shown.Select(c => (share(c), share(c) > High))] };
        return new ReportTable("containers", Findings.Containers(result),
            "Mean utilisation in the window; for memory, the peak and the limit",
            [new("Container", ColumnKind.Head), new("Nodes", ColumnKind.Number), Bars("CPU, cores", c => c.CpuUtilisation),
                Bars($"NIC egress, {nic}", c => c.EgressUtilisation), Bars("NIC ingress", c => c.IngressUtilisation),
                Bars($"Disk, {disk}", c => c.DiskUtilisation), Bars("Memory", c => Memory(result, c).Share),
                new("Throttled", ColumnKind.Number)],
            [.. shown.Select(c => new[] { c.Id, $"{c.Nodes}", $"{NumberFormat.Percent(c.CpuUtilisation)} of {c.Cores}",
                NumberFormat.Percent(c.EgressUtilisation), NumberFormat.Percent(c.IngressUtilisation),
                NumberFormat.Percent(c.DiskUtilisation), Memory(result, c).Text, NumberFormat.Milliseconds(c.ThrottledMs) })])
        {
            Css = "containers",
            Note = shown.Count == result.Containers.Count ? ""
                : $"The {shown.Count} fullest and busiest of {NumberFormat.Count(result.Containers.Count)} containers; all are in "
                    + "summary.json.",
        };
    }

    private static string Held(IReadOnlyList<ThresholdOutcome> thresholds)
    {
        int held = thresholds.Count(t => t.Passed);
        if (held == thresholds.Count)
            return Verdict.AllPassed(held, "The one threshold");
        if (held == 0)
            return thresholds.All(t => t.Undecided) ? "No threshold is decided" : "No threshold holds";
        return $"{NumberFormat.Word(held)} of {NumberFormat.WordInside(thresholds.Count)} thresholds {(held == 1 ? "holds" : "hold")}";
    }

    private static string Whole(double milliseconds) => NumberFormat.Count(Math.Round(milliseconds));

    private static string Cause(RunResult result, ElectionRow election) =>
        Findings.FaultBehind(result, election)?.Text ?? (election.StartMs <= 1 ? "start of the run" : "no fault");

    private static (double Share, string Text) Memory(RunResult result, ContainerFigures container)
    {
        MemoryShortage? misfit = result.MemoryShortages.FirstOrDefault(m => m.Container == container.Id);
        if (misfit is not null)
            return (1, $"needs {NumberFormat.BytesOf(misfit.Needed, misfit.Limit)}");
        string killed = container.MemoryKills > 0 ? $", killed {container.MemoryKills}×" : "";
        return (Findings.Share(container), NumberFormat.BytesOf(container.MemoryPeak, container.MemoryLimit) + killed);
    }
}
