using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Reports.Accuracy;
using Aurigraph.Reports.Judgement;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Page;
using Aurigraph.Reports.Planning;
using Aurigraph.Reports.Thresholds;
using Aurigraph.Units;

namespace Aurigraph.Reports.Text;

/// <summary>What a terminal shows of a run. With verdict, caveats and next command, it has at most <see cref="LinesMax"/> lines.</summary>
internal static class ConsoleSummary
{
    /// <summary>Leaves the command visible on a terminal of 24 lines.</summary>
    public const int LinesMax = 15;

    private const int ThresholdsMax = 4;
    private const int WarningsMax = 3;
    private const string NoLimits = "live.budgets-not-enforced";
    private const double NearLimit = 0.5;

    /// <summary>The summary. Thresholds and warnings share the lines that the other facts leave, and get one each at least.</summary>
    public static IEnumerable<Block> Of(RunResult result, ExperimentDefinition experiment, RunReportOptions options, int linesMax)
    {
        List<Fact> figures = [.. Figures(result), .. Sites(result, experiment)], closing = [.. Closing(result, options)];
        int room = linesMax - figures.Count - closing.Count;
        int forThresholds = Math.Clamp(room - Math.Min(1, result.Warnings.Count), 1, ThresholdsMax);
        if (Thresholds(result, PlannedLoad.MissingThreshold(result, experiment), forThresholds) is { } thresholds)
        {
            figures.Add(thresholds);
            room -= 1 + thresholds.Details.Count;
        }
        yield return Facts.OfSummary([.. figures, .. Warnings(result, Math.Clamp(room, 1, WarningsMax)), .. closing]);
    }

    private static IEnumerable<Fact> Figures(RunResult result)
    {
        yield return new Fact("committed", $"{Committed(result.Throughput)}; protocol {result.ClientProtocol}");
        yield return new Fact("finality", Finality(result));
        yield return new Fact("bottleneck", Busiest(result));
        yield return Safety(result.Safety);
        if (result.Cluster.Count > 0)
            yield return new Fact("cluster", ClusterText.Line(result));
        foreach (Fact interval in RunIntervals.Summary(result))
            yield return interval;
        if (result.Operations is not null)
            yield return new Fact("operations", Findings.Operations(result));
        IReadOnlyList<string[]> compared = ProjectionBrief.Rows(result);
        IReadOnlyList<string> columns = TextTable.Lines(new string('l', compared.Count > 0 ? compared[0].Length - 1 : 0),
            compared.Select(row => row[1..]));
        foreach ((string[] row, string cells) in compared.Zip(columns))
            yield return new Fact(row[0], cells);
        if (ProjectionBrief.LargestDifference(result) is { } difference)
            yield return new Fact("stages", difference + ProjectionBrief.Pilot(result));
    }

    private static IEnumerable<Fact> Sites(RunResult result, ExperimentDefinition experiment)
    {
        if (experiment.Deployment.Containers.All(c => c is { Organisation: null, Zone: null }))
            yield break;
        string traffic = result.Traffic is { } sent
            ? $"; {NumberFormat.ByteRate(sent.BetweenZones + sent.BetweenRegions)} between zones" : "";
        yield return new Fact("sites", OrderWords.Stoppers(experiment) + traffic);
    }

    private static IEnumerable<Fact> Closing(RunResult result, RunReportOptions options)
    {
        yield return new Fact("run", Speed(result, options.PeakMemory));
        string projected = result.ProjectionBasis is null ? "" : "; projected.yaml beside it is the scenario that was simulated";
        yield return new Fact("report", options.PagePath + projected);
        if (result.LastEvents.Count > 0)
            yield return new Fact("events", Path.Combine(Path.GetDirectoryName(options.PagePath) ?? "", EventPage.FileName));
    }

    private static string Committed(Throughput t)
    {
        string share = t.Rejected > 0 ? $" ({NumberFormat.Percent((double)t.Rejected / Math.Max(1, t.Submitted))})" : "";
        return $"{NumberFormat.Short(t.CommittedTps)} TPS of {NumberFormat.Short(t.OfferedTps)} offered; rejected "
            + $"{NumberFormat.Count(t.Rejected)}{share}, abandoned {NumberFormat.Count(t.Abandoned)}, lost {NumberFormat.Count(t.Lost)}";
    }

    private static string Finality(RunResult result)
    {
        Distribution finality = result.Finality;
        if (finality.Count > 0)
        {
            string rest = finality.Unfinished > 0 ? $"; {Bound.NotFinal(finality)}" : "";
            return $"p50 {Bound.Of(finality, "p50")}, p95 {Bound.Of(finality, "p95")}, p99 {Bound.Of(finality, "p99")}, max "
                + $"{Bound.Of(finality, "max")}{rest}";
        }
        string before = result.Throughput.CommittedTps > 0 ? "; the transactions committed in it were due earlier" : "";
        return finality.Unfinished > 0
            ? $"none of {NumberFormat.Plural(finality.Unfinished, "transaction")} due in the window became final, after up "
                + $"to {NumberFormat.Milliseconds(finality.WaitedMs)}{before}"
            : $"no transaction due in the window became final{before}";
    }

    private static string Busiest(RunResult result)
    {
        (string resource, string where) = (result.Bottleneck.Name, result.Bottleneck.Where);
        if (resource is "none" or "")
            return "none";
        string busiest = $"{resource}{(where.Length > 0 ? " of " + where : "")}, {NumberFormat.Percent(result.Bottleneck.Utilisation)}";
        return result.Bottleneck.Utilisation < NearLimit ? $"none; busiest is {busiest}" : busiest;
    }

    private static Fact Safety(SafetyFigures safety) => safety switch
    {
        { Violations: [var first, ..] } => new Fact("SAFETY", first),
        { Checked.Count: 0 } => new Fact("safety", "not checked"),
        _ => new Fact("safety", $"{NumberFormat.Plural(safety.Checked.Count, "property", "properties")} checked, no violation"),
    };

    /// <summary>How many thresholds hold, with those that fail; null if none is set and none is missing.</summary>
    private static Fact? Thresholds(RunResult result, string? missing, int linesMax)
    {
        const string Name = "thresholds";
        IReadOnlyList<ThresholdOutcome> all = result.Thresholds;
        if (all.Count == 0)
            return missing is null ? null : new Fact(Name, $"none is set{Gap(result, missing)}");
        string count = NumberFormat.Plural(all.Count, "threshold");
        if (result.Partial && all.All(t => t.Undecided))
            return new Fact(Name, $"{count} undecided{(all[0].Remark is { } why ? $": {InsideSentence(why)}" : "")}");
        List<ThresholdOutcome> failed = [.. all.Where(outcome => !outcome.Passed)];
        int held = all.Count - failed.Count;
        if (failed.Count == 0)
            return new Fact(Name, InsideSentence(Verdict.AllPassed(held, "The one threshold")) + Gap(result, missing));
        string[] shown = [.. failed.Take(linesMax - 1).Select(Failure)];
        string rest = shown.Length == 0 ? "; see the report" : $"; {failed.Count} do not, the first are";
        string holding = $"{NumberFormat.Count(held)} of {count} {(held == 1 ? "holds" : "hold")}";
        return new Fact(Name, shown.Length < failed.Count ? holding + rest : holding) { Details = shown };
    }

    /// <summary>What is wrong although no threshold failed, and the threshold that would have caught it.</summary>
    private static string Gap(RunResult result, string? missing)
    {
        string remedy = missing is null ? "" : $"; to fail such a run, add `{missing}`";
        if (!RunJudgement.IsCarried(result))
            return $", but the load was not carried{remedy}";
        return missing is null ? "" : $", but nodes lag{remedy}";
    }

    private static string Failure(ThresholdOutcome outcome)
    {
        string value = (outcome.IsAtLeast ? "at least " : "") + MetricText.Format(Verdict.MetricOf(outcome.Expression), outcome.Actual);
        string remark = outcome.Remark is null ? "" : ". " + outcome.Remark;
        return $"{VerdictIcon.Word(outcome)}: {ScaleModelText.Threshold(outcome)}, measured {value}{remark}";
    }

    private static string InsideSentence(string sentence) => char.ToLowerInvariant(sentence[0]) + sentence[1..];

    private static IEnumerable<Fact> Warnings(RunResult result, int linesMax)
    {
        int shown = result.Warnings.Count > linesMax ? linesMax - 1 : result.Warnings.Count;
        foreach (Warning warning in result.Warnings.Take(shown))
            yield return new Fact("warning", $"{warning.Code}: {warning.Text}");
        // Without limits, no figure is that of the design. So this warning is never among those that are only counted.
        int place = result.Warnings.TakeWhile(w => w.Code != NoLimits).Count();
        if (place >= shown && place < result.Warnings.Count)
        {
            yield return new Fact("warning",
                $"{NoLimits}: {result.Warnings[place].Text} ({result.Warnings.Count - shown - 1} more in the report)");
        }
        else if (shown < result.Warnings.Count)
        {
            yield return new Fact("warning", $"{result.Warnings.Count - shown}{(shown > 0 ? " more" : "")} in the report");
        }
    }

    private static string Speed(RunResult result, long? peakMemory)
    {
        WallClock wall = result.Wall;
        string memory = peakMemory is { } bytes ? $"; peak memory {NumberFormat.Count(bytes / 1_000_000)} MB" : "";
        if (wall is not { Seconds: { } real, VirtualSeconds: { } simulated })
            return $"{result.Mode}, seed {result.Seed}{memory}";
        string pace = real > 0 ? $", {Pace(simulated / real)} virtual seconds per second" : "";
        string events = wall.EventsPerSecond is { } perSecond ? $"; {NumberFormat.Short(perSecond)} events/s" : "";
        if (wall is { Events: { } all, CommittedBatches: > 0 and long batches })
            events += $", {NumberFormat.Count(all / batches)} events per committed batch";
        return $"{NumberFormat.Seconds(simulated)} in {NumberFormat.Seconds(real)}{pace}{events}{memory}; trace {result.TraceHash}";
    }

    private static string Pace(double ratio) => ratio < 1 ? $"{ratio:0.0##}" : NumberFormat.Short(ratio);
}
