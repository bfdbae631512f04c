using Aurigraph.Capacity.SteadyStates;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Reports.Judgement;
using Aurigraph.Reports.Text;
using Aurigraph.Runs;
using static System.FormattableString;

namespace Aurigraph.Studies.Tests.Advice;

/// <summary>Runs a design as its user would: with the user's own load, another seed, and no early end. Whether a long run has sustained
/// its load is decided here, and not by the judgement under test.</summary>
/// <param name="need">Has the load and the limits.</param>
/// <param name="design">The text of the design's scenario.</param>
internal sealed class PlainRuns(DrawnNeed need, string design)
{
    private const int Longer = 5;
    private const int RareCallsMin = 600;

    /// <summary>A store of records stalls within minutes, and the figure for a growing one is for the age of five.</summary>
    private const int RecordSeconds = 360;

    /// <summary>Why a long run does not sustain a load; null if it does.</summary>
    public string? Failure(double tps, bool restarts = false)
    {
        ExperimentDefinition stated = need.Scenario.Experiment;
        double rarest = stated.Workload.Mix?.Kinds.Min(kind => kind.Share) ?? 1;
        double seconds = Math.Max(RareCallsMin / (rarest * tps), stated.RecordLimits().HasRecords ? RecordSeconds : 0);
        int times = Math.Max(Longer, (int)Math.Ceiling(seconds / DrawnNeed.LoadSeconds));
        // The window then begins 21 s after the restart.
        string[] restart =
            ["faults=[{at: 12s, crash: leader, restartAfter: 3s}]", "warmup=36s", $"duration={(times - 3) * DrawnNeed.LoadSeconds}s"];
        (ExperimentDefinition plain, RunResult run) = Run(tps, times, restarts ? restart : []);
        double final = run.Finality.Count / (run.Throughput.OfferedTps * plain.Duration.Seconds);
        if (!RunJudgement.Holds(run) || run.Stranded is not null || final < 0.999)
        {
            ThresholdOutcome limit = run.Thresholds[0];
            return Invariant($"{RunJudgement.Finding(run)}, {final:P1} final, {limit.Expression} is {limit.Actual:0}");
        }
        if (run.Queries is { AnsweredShare: < 0.999 } queries)
            return Invariant($"{queries.AnsweredShare:P2} of the queries were answered");
        // A store that cannot keep up with merging still commits for minutes.
        SteadinessSeries series = run.Steadiness!;
        var filling = FillTrend.First(series.Fills, series.SamplesBefore(plain.Warmup), series.StepSeconds);
        return filling is { IsDoubtful: false } ? $"{filling.Series.Quantity} keeps growing" : null;
    }

    /// <summary>What is wrong with the words of a short run at a load that is too high: its verdict, and its <c>try</c> line.</summary>
    public IEnumerable<string> FlawsOfShortRun(double tps)
    {
        (ExperimentDefinition brief, RunResult run) = Run(tps, times: 1, []);
        string verdict = Verdict.Of(run, brief).Sentence;
        if (verdict.StartsWith($"{brief.Name} sustained", StringComparison.Ordinal))
            yield return $"a short run at 125 % says: {verdict}";
        if (run.Diagnosis?.Remedy.Overrides is not [_, ..] remedy)
            yield break;
        (RunResult before, RunResult after) = (Run(tps, Longer, []).Result, Run(tps, Longer, [.. remedy]).Result);
        if (after.Throughput.CommittedTps < LoadShares.Carried * before.Throughput.CommittedTps)
            yield return Invariant($"`try` with {string.Join(' ', remedy)} lowers the throughput to {after.Throughput.CommittedTps:0}");
    }

    private (ExperimentDefinition Experiment, RunResult Result) Run(double tps, int times, string[] more)
    {
        string limits = need.Settings.Single(setting => setting.StartsWith("thresholds=", StringComparison.Ordinal));
        LoadedScenario plain = Enumerable.Range(777, 100)
            .Select(seed => DrawnNeed.Read(design, [.. need.Load(tps, times), limits, $"seed={seed}", .. more]))
            .First(scenario => DrawnNeed.StartsWithFarthestLeader(scenario.Experiment));
        return (plain.Experiment, Simulator.Run(plain, null, null, CancellationToken.None).Result);
    }
}
