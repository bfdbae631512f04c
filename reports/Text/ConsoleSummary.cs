using Aurigraph.Experiment;
using Aurigraph.Experiment.Faults;
using Aurigraph.Measurement;
using Aurigraph.Reports.Accuracy;
using Aurigraph.Reports.Judgement;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Page;
using Aurigraph.Reports.Planning;
using Aurigraph.Reports.Thresholds;
using Aurigraph.Reports.Workloads;
using Aurigraph.Units;

namespace Aurigraph.Reports.Text;

/// <summary>What a terminal shows of a run: a first screen, and details on request.</summary>
internal static class ConsoleSummary
{
    /// <summary>The lines of the first screen, including verdict and caveats. Only thresholds and warnings are cut to fit.</summary>
    public const int LinesMax = 12;

    private const int ThresholdsMax = 4;
    private const int WarningsMax = 3;
    private const string NoLimits = Warning.NoBudgets;
    private const double NearLimit = 0.5;

    /// <summary>Warnings that a bad verdict with its cause makes needless: they foresee it, or list its symptoms.</summary>
    private static readonly string[] Symptoms =
    [
        NodesBehind.WarningCode, ShortWarmup.WarningCode, QuorumWipe.WarningCode, Warning.NotCaughtUp, "run.not-drained", "disk.full",
        Warning.HistoryLost,
        "consensus.no-leader", "faults.no-quorum", "memory.killed", "memory.does-not-fit", "storage.stalled", "storage.disk-below-load",
        "node.apply-below-load", "crypto.more-than-cores", "crypto.more-than-validator-cores", "faults.gateway-lost",
        QueryWords.WarningCode,
    ];

    /// <summary>The summary. On the first screen, thresholds and warnings share the lines that the other facts leave. The first failed
    /// threshold is always shown.</summary>
    public static IEnumerable<Block> Of(RunResult result, ExperimentDefinition experiment, RunReportOptions options, int linesMax)
    {
        List<Fact> facts = [.. Figures(result, options.HasDetails), .. Advice(result, options), .. Checks(result, options.HasDetails)];
        List<Fact> closing = [.. options.HasDetails ? Details(result, experiment, options) : [], .. Closing(result, options)];
        Warning[] warnings = [.. result.Warnings.Where(w => Caveats.From(w) is null)
            .Where(w => options.HasDetails || result.Diagnosis is null || !Symptoms.Contains(w.Code))];
        int room = linesMax - facts.Count - closing.Count;
        int forThresholds = options.HasDetails ? int.MaxValue : Math.Clamp(room - Math.Min(1, warnings.Length), 2, ThresholdsMax);
        string? missing = options.HasDetails || result.Thresholds.Count > 0 ? PlannedLoad.MissingThreshold(result, experiment) : null;
        if (Thresholds(result, missing, forThresholds) is { } thresholds)
        {
            facts.Add(thresholds);
            room -= 1 + thresholds.Details.Count;
        }
        yield return Facts.OfSummary(
            [.. facts, .. Warnings(warnings, options.HasDetails ? int.MaxValue : Math.Clamp(room, 1, WarningsMax)), .. closing]);
    }

    private static IEnumerable<Fact> Figures(RunResult result, bool hasDetails)
    {
        yield return new Fact("throughput", Committed(result.Throughput.ForClients())
            + (result.Throughput.Retries is > 0 and long retries ? $"; {NumberFormat.Plural(retries, "retry", "retries")}" : ""));
        yield return new Fact("finality", Finality(result));
        foreach (Fact kind in result.Kinds.Count > 0 ? KindWords.Facts(result.Kinds, hasDetails) : [])
            yield return kind;
        foreach (Fact outcomes in OutcomeWords.Facts(result.Outcomes, hasDetails))
            yield return outcomes;
        if (result.Queries is { } queries)
            yield return new Fact("queries", QueryWords.Line(queries));
        if (Findings.Worst(result) is { } fullest)
        {
            yield return new Fact("memory", $"the fullest container, {fullest.Id}, used "
                + $"{NumberFormat.BytesOf(fullest.MemoryPeak, fullest.MemoryLimit)} ({NumberFormat.Percent(Findings.Share(fullest))})");
        }
        // The busiest resource of a run that has another cause would only mislead.
        if (result.Diagnosis is null)
            yield return new Fact("bottleneck", Busiest(result.Bottleneck));
    }

    private static IEnumerable<Fact> Advice(RunResult result, RunReportOptions options)
    {
        if (result.Diagnosis is not { } diagnosis)
            yield break;
        yield return new Fact("cause", diagnosis.Cause);
        yield return new Fact("remedy", diagnosis.Remedy.Text);
        if (RemedyCommand.Of(result, options) is { } command)
            yield return new Fact("try", command);
    }

    private static IEnumerable<Fact> Checks(RunResult result, bool hasDetails)
    {
        if (hasDetails || result.Safety is { Violations.Count: > 0 } or { Checked.Count: 0 })
            yield return Safety(result.Safety);
        if (result.Cluster.Count > 0)
            yield return new Fact("cluster", ClusterText.Line(result));
        if (LedgerWords.Untested(result) is { } untested)
            yield return new Fact("untested", untested);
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

    private static IEnumerable<Fact> Details(RunResult result, ExperimentDefinition experiment, RunReportOptions options) =>
    [
        .. result.Diagnosis is null ? Array.Empty<Fact>() : [new Fact("bottleneck", Busiest(result.Bottleneck))],
        .. RunIntervals.Summary(result), new Fact("protocol", result.ClientProtocol), .. Sites(result, experiment),
        .. result.MachineSpeed is null ? Array.Empty<Fact>() : [new Fact("CPU time", SpeedWords.Of(result))],
        new Fact("run", Speed(result, options.PeakMemory)),
    ];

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
        string projected = result.ProjectionBasis is null ? "" : "; projected.yaml beside it is the scenario that was simulated";
        yield return new Fact("report", options.PagePath + projected);
        if (result.LastEvents.Count > 0)
            yield return new Fact("events", Path.Combine(Path.GetDirectoryName(options.PagePath) ?? "", EventPage.FileName));
    }

    private static string Committed(Throughput t)
    {
        string share = t.Rejected > 0 ? $" ({NumberFormat.Percent((double)t.Rejected / Math.Max(1, t.Submitted))})" : "";
        return $"{NumberFormat.Short(t.CommittedTps)} TPS committed of {NumberFormat.Short(t.OfferedTps)} offered; "
            + $"{NumberFormat.Plural(t.Rejected, "transaction")} rejected{share}, {NumberFormat.Count(t.Abandoned)} abandoned, "
            + $"{NumberFormat.Count(t.Lost)} lost";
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

    private static string Busiest(Bottleneck busiest) => busiest.Resource is "none" or "" ? "none"
        : busiest.Utilisation < NearLimit ? $"none: {LossCause.Use(busiest)}, and nothing is busier" : LossCause.Use(busiest);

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
        string rest = shown.Length == 0 ? "; see the report" : $"; {failed.Count} do not, among them";
        string holding = $"{NumberFormat.Count(held)} of {count} {(held == 1 ? "holds" : "hold")}";
        return new Fact(Name, shown.Length < failed.Count ? holding + rest : holding) { Details = shown };
    }

    /// <summary>What is wrong although no threshold failed, and the threshold that would have caught it.</summary>
    private static string Gap(RunResult result, string? missing)
    {
        string remedy = missing is null ? "" : $"; to fail such a run, add `{missing}`";
        if (!RunJudgement.IsCarried(result))
            return $", but the load was not sustained{remedy}";
        return missing is null ? "" : $", but nodes lag{remedy}";
    }

    private static string Failure(ThresholdOutcome outcome)
    {
        string value = (outcome.IsAtLeast ? "at least " : "") + MetricText.Format(Verdict.MetricOf(outcome.Expression), outcome.Actual);
        string remark = outcome.Remark is null ? "" : ". " + outcome.Remark;
        return $"{VerdictIcon.Word(outcome)}: {ScaleModelText.Threshold(outcome)}, measured {value}{remark}";
    }

    private static string InsideSentence(string sentence) => char.ToLowerInvariant(sentence[0]) + sentence[1..];

    private static IEnumerable<Fact> Warnings(Warning[] warnings, int linesMax)
    {
        int shown = warnings.Length > linesMax ? linesMax - 1 : warnings.Length;
        foreach (Warning warning in warnings.Take(shown))
            yield return new Fact("warning", $"{warning.Code}: {warning.Text}");
        // Without limits, no figure is that of the design. So this warning is never among those that are only counted.
        int place = warnings.TakeWhile(w => w.Code != NoLimits).Count();
        if (place >= shown && place < warnings.Length)
        {
            yield return new Fact("warning",
                $"{NoLimits}: {warnings[place].Text} ({warnings.Length - shown - 1} more in the report)");
        }
        else if (shown < warnings.Length)
        {
            yield return new Fact("warning", $"{warnings.Length - shown}{(shown > 0 ? " more" : "")} in the report, or with --details");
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
