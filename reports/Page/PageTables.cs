using System.Text;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Reports.Charts;
using Aurigraph.Reports.Text;
using Aurigraph.Reports.Thresholds;
using Aurigraph.Units;

namespace Aurigraph.Reports.Page;

/// <summary>Renders the tables of the page. Their length is limited; a note counts the missing rows and names the file that has
/// all.</summary>
internal static class PageTables
{
    private const int ElectionsMax = 12;
    private const int ContainersMax = 60;
    private const double High = 0.9;

    /// <summary>Intervals without a leader, each with the fault that explains it.</summary>
    public static string Elections(RunResult result)
    {
        if (result.Elections.Count == 0)
            return Html.Heading(Findings.Elections(result), "Intervals without a leader that a quorum follows");
        StringBuilder html = new("<div class=\"scroll\">\n<table>\n");
        html.Append(Html.Caption(Findings.Elections(result),
            "Whole run including its start, milliseconds; an interval begins at the last sign of a quorum"));
        html.Append("<thead><tr><th scope=\"col\" class=\"num\">Start</th><th scope=\"col\" class=\"num\">End</th>"
            + "<th scope=\"col\" class=\"num\">Duration</th><th scope=\"col\" class=\"num\">Term</th><th scope=\"col\">New leader</th>"
            + "<th scope=\"col\">At the time</th></tr></thead>\n<tbody>\n");
        foreach (ElectionRow election in result.Elections.Take(ElectionsMax))
        {
            html.Append("<tr>").Append(Number(election.StartMs)).Append(Number(election.EndMs))
                .Append(FormattableString.Invariant($"<td class=\"num\"><b>{NumberFormat.Count(Math.Round(election.DurationMs))}</b></td>"))
                .Append(FormattableString.Invariant($"<td class=\"num\">{election.Term}</td><td style=\"white-space:nowrap\">"))
                .Append(election.NewLeader.IsNone ? "none" : election.NewLeader.ToString())
                .Append("</td><td>").Append(Html.Escape(Cause(result, election))).Append("</td></tr>\n");
        }
        html.Append("</tbody>\n</table>\n</div>\n");
        if (result.Elections.Count > ElectionsMax)
        {
            html.Append(FormattableString.Invariant($"<p class=\"note\">The first {ElectionsMax} of "))
                .Append(NumberFormat.Count(result.Elections.Count)).Append("; the others are in elections.csv.</p>\n");
        }
        return html.ToString();
    }

    /// <summary>All thresholds with the measured values.</summary>
    public static string Thresholds(RunResult result)
    {
        if (result.Thresholds.Count == 0)
            return Html.Heading("No thresholds", "A scenario can set limits for its results under the key thresholds");
        int held = result.Thresholds.Count(t => t.Passed);
        string finding = held == result.Thresholds.Count
            ? Verdict.AllPassed(held, "The one threshold")
            : $"{NumberFormat.Word(held)} of {NumberFormat.WordInside(result.Thresholds.Count)} thresholds "
                + (held == 1 ? "holds" : "hold");
        StringBuilder html = new("<div class=\"scroll\">\n<table class=\"thresholds\">\n");
        html.Append(Html.Caption(finding, "As written in the scenario; undecided thresholds count as failed"));
        html.Append("<thead><tr><th scope=\"col\">Threshold</th><th scope=\"col\" class=\"num\">Measured</th>"
            + "<th scope=\"col\">Verdict</th></tr></thead>\n<tbody>\n");
        foreach (ThresholdOutcome outcome in result.Thresholds)
        {
            string measured = (outcome.IsAtLeast ? "≥ " : "") + MetricText.Format(Verdict.MetricOf(outcome.Expression), outcome.Actual);
            string remark = outcome.Remark is null ? "" : $"<div class=\"note\">{Html.Escape(outcome.Remark)}</div>";
            html.Append("<tr><td><code>").Append(Html.Escape(ScaleModelText.Threshold(outcome))).Append("</code>" + remark + "</td>")
                .Append(FormattableString.Invariant($"<td class=\"num\">{Html.Escape(measured)}</td>"))
                .Append(FormattableString.Invariant($"<td class=\"{VerdictMark.Css(outcome)}\" style=\"white-space:nowrap\">"))
                .Append(VerdictMark.Of(outcome)).Append("</td></tr>\n");
        }
        return html.Append("</tbody>\n</table>\n</div>\n").ToString();
    }

    /// <summary>Utilisation of each container's resources, as bars.</summary>
    public static string Containers(RunResult result, ExperimentDefinition experiment)
    {
        string nic = experiment.Network.Nic.IsUnlimited ? "unlimited" : NumberFormat.BitRate(experiment.Network.Nic.BitsPerSecond);
        string disk = experiment.Costs.DiskBandwidth.IsUnlimited ? "unlimited"
            : NumberFormat.ByteRate(experiment.Costs.DiskBandwidth.BytesPerSecond);
        StringBuilder html = new("<div class=\"scroll\">\n<table class=\"containers\">\n");
        html.Append(Html.Caption(Findings.Containers(result), "Mean utilisation in the window; for memory, the peak and the limit"));
        html.Append("<thead><tr><th scope=\"col\">Container</th><th scope=\"col\" class=\"num\">Nodes</th>")
            .Append("<th scope=\"col\">CPU, cores</th>")
            .Append(FormattableString.Invariant($"<th scope=\"col\">NIC egress, {nic}</th><th scope=\"col\">NIC ingress</th>"))
            .Append(FormattableString.Invariant($"<th scope=\"col\">Disk, {disk}</th><th scope=\"col\">Memory</th>"))
            .Append("<th scope=\"col\" class=\"num\">Throttled</th></tr></thead>\n<tbody>\n");
        List<ContainerFigures> shown =
            UtilisationChart.Nearest(result.Containers, ContainersMax, c => Math.Max(Findings.Share(c), Findings.Busy(c)));
        foreach (ContainerFigures container in shown)
        {
            html.Append(FormattableString.Invariant(
                $"<tr><th scope=\"row\">{Html.Escape(container.Id)}</th><td class=\"num\" data-name=\"nodes\">{container.Nodes}</td>"))
                .Append(Bar("CPU", container.CpuUtilisation, $"{NumberFormat.Percent(container.CpuUtilisation)} of {container.Cores}"))
                .Append(Bar("egress", container.EgressUtilisation, NumberFormat.Percent(container.EgressUtilisation)))
                .Append(Bar("ingress", container.IngressUtilisation, NumberFormat.Percent(container.IngressUtilisation)))
                .Append(Bar("disk", container.DiskUtilisation, NumberFormat.Percent(container.DiskUtilisation)))
                .Append(Memory(result, container))
                .Append(FormattableString.Invariant(
                    $"<td class=\"num\" data-name=\"throttled\">{NumberFormat.Milliseconds(container.ThrottledMs)}</td></tr>\n"));
        }
        html.Append("</tbody>\n</table>\n</div>\n");
        if (shown.Count < result.Containers.Count)
        {
            html.Append(FormattableString.Invariant($"<p class=\"note\">The {shown.Count} fullest and busiest of "))
                .Append(NumberFormat.Count(result.Containers.Count)).Append(" containers; all are in summary.json.</p>\n");
        }
        return html.ToString();
    }

    private static string Bar(string name, double share, string text)
    {
        double percent = double.IsFinite(share) ? Math.Clamp(share, 0, 1) * 100 : 0;
        string high = share > High ? " high" : "";
        return FormattableString.Invariant(
            $"<td class=\"bar{high}\" data-name=\"{name}\" style=\"--v:{percent:0.#}\">{Html.Escape(text)}</td>");
    }

    private static string Number(double milliseconds) => $"<td class=\"num\">{NumberFormat.Count(Math.Round(milliseconds))}</td>";

    private static string Cause(RunResult result, ElectionRow election) =>
        Findings.FaultBehind(result, election)?.Text ?? (election.StartMs <= 1 ? "start of the run" : "no fault");

    private static string Memory(RunResult result, ContainerFigures container)
    {
        MemoryShortage? misfit = result.MemoryShortages.FirstOrDefault(m => m.Container == container.Id);
        if (misfit is not null)
            return Bar("memory", 1, $"needs {NumberFormat.BytesOf(misfit.Needed, misfit.Limit)}");
        string killed = container.MemoryKills > 0 ? $", killed {container.MemoryKills}×" : "";
        return Bar("memory", Findings.Share(container), NumberFormat.BytesOf(container.MemoryPeak, container.MemoryLimit) + killed);
    }
}
