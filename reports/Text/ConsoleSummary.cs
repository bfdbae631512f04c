using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Reports.Accuracy;
using Aurigraph.Reports.Judgement;
using Aurigraph.Reports.Page;
using Aurigraph.Units;

namespace Aurigraph.Reports.Text;

/// <summary>The result of a run for the terminal: plain text, at most <see cref="LinesMax"/> lines.</summary>
public static class ConsoleSummary
{
    /// <summary>Leaves the command visible on a terminal of 24 lines.</summary>
    public const int LinesMax = 15;

    private const int ThresholdsMax = 4;
    private const int WarningsMax = 3;
    private const double NearLimit = 0.5;

    /// <summary>Returns the lines, without line feeds.</summary>
    /// <param name="result">The result, with evaluated thresholds.</param>
    /// <param name="experiment">The experiment.</param>
    /// <param name="reportPath">Path of the page for the reader.</param>
    /// <param name="peakMemory">Peak memory of the process that ran it, in bytes; null omits it.</param>
    /// <param name="scenario">The scenario and its overrides, quoted for a shell; null omits the next command.</param>
    public static IReadOnlyList<string> Lines(
        RunResult result, ExperimentDefinition experiment, string reportPath, long? peakMemory = null, string? scenario = null)
    {
        ArgumentNullException.ThrowIfNull(result);
        var verdict = Verdict.Of(result, experiment);
        Throughput t = result.Throughput;
        List<string> lines =
        [
            Plain(verdict.Sentence),
            .. StandIn.Lines(StandIn.Of(result)).Select(Plain),
            .. result.Slowdown == 1 ? [] : (string[])[$"  scale       {ScaleModelText.Meaning(result)}"],
            $"  committed   {NumberFormat.Short(t.CommittedTps)} TPS of {NumberFormat.Short(t.OfferedTps)} offered; rejected "
                + NumberFormat.Count(t.Rejected)
                + (t.Rejected > 0 ? $" ({NumberFormat.Percent((double)t.Rejected / Math.Max(1, t.Submitted))})" : "")
                + $", abandoned {NumberFormat.Count(t.Abandoned)}, lost {NumberFormat.Count(t.Lost)}",
            Finality(result),
            result.Bottleneck.Resource is "none" or ""
                ? "  bottleneck  none"
                : result.Bottleneck.Utilisation < NearLimit
                ? Plain(
                    $"  bottleneck  none; busiest is {result.Bottleneck.Resource} of {result.Bottleneck.Where}, "
                        + $"{NumberFormat.Percent(result.Bottleneck.Utilisation)}")
                : Plain(
                    $"  bottleneck  {result.Bottleneck.Resource}"
                        + $"{(result.Bottleneck.Where.Length > 0 ? " of " + result.Bottleneck.Where : "")}, "
                        + $"{NumberFormat.Percent(result.Bottleneck.Utilisation)}"),
            result.Safety.Violations.Count == 0
                ? "  safety      " + (result.Safety.Checked.Count == 0 ? "not checked"
                    : $"{NumberFormat.Plural(result.Safety.Checked.Count, "property", "properties")} checked, no violation")
                : Plain($"  SAFETY      {result.Safety.Violations[0]}"),
        ];
        if (result.Cluster.Count > 0)
            lines.Add($"  cluster     {ClusterText.Line(result)}");
        lines.AddRange(RunIntervals.Lines(result));
        if (result.Operations is not null)
            lines.Add($"  operations  {Findings.Operations(result)}");
        lines.AddRange(Compared(result));
        if (ProjectionBrief.LargestDifference(result) is { } difference)
            lines.Add($"  stages      {difference}{ProjectionBrief.Pilot(result)}");
        string projected = result.ProjectionBasis is null ? "" : "; projected.yaml beside it is the scenario that was simulated";
        List<string> last = [Speed(result, peakMemory), $"  report      {reportPath}{projected}"];
        if (result.LastEvents.Count > 0)
            last.Add($"  events      {Path.Combine(Path.GetDirectoryName(reportPath) ?? "", EventPage.FileName)}");
        if (scenario is not null && PlannedLoad.NextCommand(result, experiment, scenario) is { } next)
            last.Add(Plain($"  next        {next}"));
        int room = LinesMax - last.Count;
        lines.AddRange(Thresholds(result, PlannedLoad.MissingThreshold(result, experiment),
            Math.Clamp(room - lines.Count - Math.Min(1, result.Warnings.Count), 1, ThresholdsMax)));
        lines.AddRange(Warnings(result, Math.Clamp(room - lines.Count, 1, WarningsMax)));
        return [.. lines, .. last];
    }

    private static IEnumerable<string> Compared(RunResult result)
    {
        IReadOnlyList<string[]> rows = ProjectionBrief.Rows(result);
        return rows.Select(row => $"  {row[0],-12}"
            + string.Join("  ", row.Index().Skip(1).Select(cell => cell.Item.PadRight(rows.Max(r => r[cell.Index].Length)))).TrimEnd());
    }

    private static string Finality(RunResult result)
    {
        Distribution finality = result.Finality;
        if (finality.Count > 0)
        {
            string rest = finality.Unfinished > 0 ? $"; {Bound.NotFinal(finality)}" : "";
            return $"  finality    p50 {Bound.Of(finality, "p50")}, p95 {Bound.Of(finality, "p95")}, p99 {Bound.Of(finality, "p99")}, max "
                + $"{Bound.Of(finality, "max")}{rest}";
        }
        string before = result.Throughput.CommittedTps > 0 ? "; the transactions committed in it were due earlier" : "";
        return finality.Unfinished > 0
            ? $"  finality    none of {NumberFormat.Plural(finality.Unfinished, "transaction")} due in the window became final, after up "
                + $"to {NumberFormat.Milliseconds(finality.WaitedMs)}{before}"
            : $"  finality    no transaction due in the window became final{before}";
    }

    private static IEnumerable<string> Thresholds(RunResult result, string? missing, int linesMax)
    {
        var failed = result.Thresholds.Where(o => !o.Passed).ToList();
        int held = result.Thresholds.Count - failed.Count;
        string gap = (!RunJudgement.IsCarried(result) ? ", but the load was not carried" : missing is null ? "" : ", but nodes lag")
            + (missing is null ? "" : $"; to fail such a run, add `{missing}`");
        if (result.Thresholds.Count == 0)
        {
            if (missing is not null)
                yield return $"  thresholds  none is set{gap}";
            yield break;
        }
        if (result.Partial && result.Thresholds.All(t => t.Undecided))
        {
            yield return $"  thresholds  {NumberFormat.Plural(result.Thresholds.Count, "threshold")} "
                + $"undecided{(result.Thresholds[0].Remark is { } why ? $": {char.ToLowerInvariant(why[0])}{why[1..]}" : "")}";
            yield break;
        }
        yield return failed.Count == 0
            ? $"  thresholds  {char.ToLowerInvariant(Verdict.AllPassed(held, "The one threshold")[0])}"
                + $"{Verdict.AllPassed(held, "The one threshold")[1..]}"
                + gap
            : $"  thresholds  {NumberFormat.Count(held)} of {NumberFormat.Plural(result.Thresholds.Count, "threshold")} "
                + $"{(held == 1 ? "holds" : "hold")}"
                + (failed.Count < linesMax ? "" : linesMax == 1 ? "; see the report" : $"; {failed.Count} do not, the first are");
        foreach (ThresholdOutcome outcome in failed.Take(linesMax - 1))
        {
            string state = outcome.Undecided ? "undecided" : "fails";
            string remark = outcome.Remark is null ? "" : ". " + outcome.Remark;
            yield return Plain(
                $"    {state}: {ScaleModelText.Threshold(outcome)}, measured "
                    + $"{(outcome.IsAtLeast ? "at least " : "")}"
                    + $"{Reports.Thresholds.MetricText.Format(Verdict.MetricOf(outcome.Expression), outcome.Actual)}{remark}");
        }
    }

    private static IEnumerable<string> Warnings(RunResult result, int linesMax)
    {
        int shown = result.Warnings.Count > linesMax ? linesMax - 1 : result.Warnings.Count;
        foreach (Warning warning in result.Warnings.Take(shown))
            yield return Plain($"  warning     {warning.Code}: {warning.Text}");
        if (shown < result.Warnings.Count)
            yield return $"  warning     {result.Warnings.Count - shown}{(shown > 0 ? " more" : "")} in the report";
    }

    private static string Speed(RunResult result, long? peakMemory)
    {
        WallClock wall = result.Wall;
        string memory = peakMemory is { } bytes ? $"; peak memory {NumberFormat.Count(bytes / 1_000_000)} MB" : "";
        if (wall is not { Seconds: { } real, VirtualSeconds: { } simulated })
            return $"  run         {result.Mode}, seed {result.Seed}{memory}";
        string ratio = real <= 0 ? ""
            : $", {(simulated < real ? $"{simulated / real:0.0##}" : NumberFormat.Short(simulated / real))} virtual seconds per second";
        string events = wall.EventsPerSecond is { } perSecond ? $"; {NumberFormat.Short(perSecond)} events/s" : "";
        if (wall is { Events: { } all, CommittedBatches: > 0 and long batches })
            events += $", {NumberFormat.Count(all / batches)} events per committed batch";
        return $"  run         {NumberFormat.Seconds(simulated)} in {NumberFormat.Seconds(real)}{ratio}{events}{memory}; trace "
            + $"{result.TraceHash}";
    }

    // Removes control characters, so that text from a scenario file cannot control the terminal.
    private static string Plain(string text) => PrintableText.Of(text);
}
