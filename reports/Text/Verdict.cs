using Aurigraph.Experiment;
using Aurigraph.Experiment.Faults;
using Aurigraph.Measurement;
using Aurigraph.Reports.Thresholds;
using Aurigraph.Units;

namespace Aurigraph.Reports.Text;

/// <summary>The verdict on a run, in sentences. The most serious finding comes first.</summary>
/// <param name="Sentence">The main finding.</param>
/// <param name="Beneath">Details: thresholds with the exit code, and the resource that saturates next.</param>
/// <param name="Holds">Whether the system carried the load: no violation, no killed container, all thresholds met, and the run
/// complete.</param>
public sealed record Verdict(string Sentence, string Beneath, bool Holds)
{
    /// <summary>Derives the verdict from a result with evaluated thresholds.</summary>
    public static Verdict Of(RunResult result, ExperimentDefinition experiment)
    {
        ArgumentNullException.ThrowIfNull(result);
        ArgumentNullException.ThrowIfNull(experiment);
        string system = SystemName.Of(experiment);
        // A run that was stopped leaves the plan undecided, like its thresholds.
        string sentence = IsUnmeasured(result, experiment) ? "The run was interrupted before anything could be measured."
            : Cut(result) + (FailsPlan(result) ? "The plan fails. " : "") + ScaleModelText.Lead(result.Slowdown)
                + Main(result, system, experiment) + Standstill(result, experiment);
        string[] details = [Cause(result), Thresholds(result), Undecided(result), Omitted(result), Next(result)];
        string beneath = string.Join(' ', details.Where(s => s.Length > 0));
        bool holds = ThresholdEvaluator.ExitCode(result) == 0 && IsCarried(result) && !result.Partial && result.MemoryShortages.Count == 0
            && Kills(result) == 0;
        return new Verdict(sentence, beneath, holds);
    }

    /// <summary>Resources with a lower utilisation say nothing about the next bottleneck.</summary>
    private const double UtilisationMin = 0.1;

    /// <summary>If nothing became final in less time than this, the first transactions may still have been in flight.</summary>
    private const double MeasuredSecondsMin = 1;

    /// <summary>Whether clearly less was committed than offered, and not only because the window ended.</summary>
    internal static bool Saturated(RunResult result) => CommittedLess(result.Throughput) && !KeptUp(result);

    /// <summary>Whether clearly less was committed in the window than was offered in it.</summary>
    internal static bool CommittedLess(Throughput t) => t.OfferedTps > 0 && t.CommittedTps < Findings.CarriedShare * t.OfferedTps;

    /// <summary>Whether everything due in the window became final, the last transactions as fast as the others. If a queue had grown, the
    /// slowest would have waited for the missing share of the window.</summary>
    private static bool KeptUp(RunResult result)
    {
        (Throughput t, Distribution finality) = (result.Throughput, result.Finality);
        return t is { Rejected: 0, Abandoned: 0 } && finality is { Unfinished: 0, P50: { } half, Max: { } max }
            && max - Math.Max(half, FirstWaitMs(result)) <= (1 - Findings.CarriedShare) / 2 * (finality.Count / t.OfferedTps * 1e3);
    }

    /// <summary>How long the first transactions of the window waited for the first leader; 0 if a warm-up covered that time. If none
    /// waited longer, no queue grew.</summary>
    private static double FirstWaitMs(RunResult result) =>
        result is { Faults: [], Throughput.CommittedTps: > 0, Elections: [var election, ..], Standstills: [var first, ..] }
        && first.StartMs <= election.EndMs ? Math.Min(first.EndMs - first.StartMs, result.Consensus.LongestStandstillMs) : 0;

    /// <summary>Whether the load was carried, regardless of thresholds: committed as fast as offered, and final in the end.</summary>
    internal static bool IsCarried(RunResult result) => !Saturated(result) && result.MemoryShortages.Count == 0 && Kills(result) == 0
        && result.Finality.Unfinished <= (1 - Findings.CarriedShare) * (result.Finality.Count + result.Finality.Unfinished);

    /// <summary>Whether the verdict is that the load was not carried. A scale model does not judge the plan.</summary>
    private static bool FailsPlan(RunResult result) =>
        !IsCarried(result) && !IsSelfExplanatory(result) && !result.Partial && result.Slowdown == 1;

    /// <summary>Whether the sentence reports something more serious than a load that was not carried.</summary>
    private static bool IsSelfExplanatory(RunResult result) =>
        result.Safety.Violations.Count > 0 || result.MemoryShortages.Count > 0 || Kills(result) > 0;

    /// <summary>Whether the run was stopped so early that its figures say nothing about the system.</summary>
    private static bool IsUnmeasured(RunResult result, ExperimentDefinition experiment) => result.Partial && !IsSelfExplanatory(result)
        && result.Finality.Count == 0 && ResultCompletion.ObservedSeconds(result, experiment) < MeasuredSecondsMin;

    private static string Cut(RunResult result) =>
        result.Partial ? $"The run was cut short after {NumberFormat.Seconds(ResultCompletion.RunSeconds(result))}. " : "";

    private static string Main(RunResult result, string system, ExperimentDefinition experiment)
    {
        Throughput t = result.Throughput;
        if (result.Safety.Violations.Count > 0)
        {
            int more = result.Safety.Violations.Count - 1;
            string rest = more > 0
                ? $" {NumberFormat.Word(more)} more {(more == 1 ? "violation is" : "violations are")} listed below." : "";
            return $"{system} violated safety: {Closed(result.Safety.Violations[0])}{rest}";
        }
        if (result.MemoryShortages.Count > 0)
        {
            MemoryShortage worst = result.MemoryShortages.MaxBy(m => (double)m.Needed / Math.Max(1, m.Limit))!;
            return $"{system} does not fit at 0 TPS: {Of(result.MemoryShortages.Count, result.Containers.Count, "container")} "
                + $"{(result.MemoryShortages.Count == 1 ? "needs" : "need")} more memory than the limit before the first transaction; "
                + $"{worst.Container} needs {NumberFormat.Bytes(worst.Needed)} and has {NumberFormat.Bytes(worst.Limit)}.";
        }
        int killed = result.Containers.Count(c => c.MemoryKills > 0);
        if (killed > 0)
        {
            string when = experiment.Faults.Any(f => f is MemoryFault) ? "while faults take memory" : "under load";
            return $"{system} does not fit {when}: {Of(killed, result.Containers.Count, "container")} exceeded the memory limit and "
                + $"{(killed == 1 ? "was" : "were")} killed ({NumberFormat.Plural(Kills(result), "kill")}), and "
                + $"{NumberFormat.Short(t.CommittedTps)} of {NumberFormat.Short(t.OfferedTps)} TPS offered were committed.";
        }
        if (t.OfferedTps <= 0 && t.Submitted == 0)
            return $"{system} was offered no load, so nothing was measured.";
        if (result.Finality.Count == 0 && t.CommittedTps <= 0)
            return $"{system} committed none of the {NumberFormat.Short(t.OfferedTps)} TPS offered"
                + (StandstillCause.InWindow(result, experiment).Count > 0 ? ": " + LossCause.Of(result, experiment) : NoLeader(result))
                + ".";
        if (Saturated(result))
        {
            return $"{system} was offered {NumberFormat.Short(t.OfferedTps)} TPS and committed {NumberFormat.Short(t.CommittedTps)}, "
                + $"{NumberFormat.Percent(t.CommittedTps / t.OfferedTps)} of it: {LossCause.Of(result, experiment)}.{NotFinal(result)}";
        }
        if (result.Finality.Count == 0)
            return $"{system} committed {NumberFormat.Short(t.CommittedTps)} TPS, all of them submitted before the window; no transaction "
                + "due in the window became final.";
        string edge = RatesLookEqual(t)
            ? ""
            : HasEarlier(t)
            ? $" (more than the {NumberFormat.Short(t.OfferedTps)} offered, because some were due before the window and committed in it)"
            : CommittedLess(t)
            ? $" (less than the {NumberFormat.Short(t.OfferedTps)} offered, because some became final after the window)"
            : "";
        return $"{system} carried {NumberFormat.Short(t.CommittedTps)} TPS{edge}, 95 % of it final within "
            + $"{Bound.Of(result.Finality, "p95")}, and {Losses(t)}.{NotFinal(result)}";
    }

    /// <summary>Whether rounding hides the difference between the offered and the committed rate.</summary>
    internal static bool RatesLookEqual(Throughput t) => NumberFormat.Short(t.CommittedTps) == NumberFormat.Short(t.OfferedTps);

    /// <summary>Whether more was committed in the window than was offered in it.</summary>
    internal static bool HasEarlier(Throughput t) => t.OfferedTps > 0 && t.CommittedTps > t.OfferedTps / Findings.CarriedShare;

    private static string NotFinal(RunResult result) => result.Finality is { Unfinished: > 0, Count: > 0 }
        ? $" Of those due in the window, {Bound.NotFinal(result.Finality)}." : "";

    private static string NoLeader(RunResult result) => result.Consensus.LeaderlessMs > 0
        ? $": no quorum followed a leader for {NumberFormat.Seconds(result.Consensus.LeaderlessMs / 1e3)} of the window"
        : "";

    private static string Losses(Throughput t)
    {
        if (t.Lost == 0 && t.Abandoned == 0)
            return t.Rejected == 0 ? "lost nothing"
                : $"lost nothing; {NumberFormat.Count(t.Rejected)} of {NumberFormat.Short(t.Submitted)} "
                    + $"{(t.Rejected == 1 ? "was" : "were")} rejected";
        return t.Lost > 0
            ? $"lost {NumberFormat.Count(t.Lost)}"
            : $"lost nothing that was acknowledged; {NumberFormat.Count(t.Abandoned)} were abandoned when the node that had admitted "
                + "them failed";
    }

    private static string Standstill(RunResult result, ExperimentDefinition experiment)
    {
        if (result.MemoryShortages.Count > 0 || result.Consensus.StandstillMs <= 0 || result.Finality.Count == 0)
            return "";
        if (Saturated(result) && LossCause.IsStandstill(result, experiment))
            return "";
        string stood = NumberFormat.Elapsed(result.Consensus.StandstillMs);
        string cause = StandstillCause.OfLongest(result, experiment) is { } why ? $" ({why})" : "";
        int intervals = StandstillCause.InWindow(result, experiment).Count;
        return intervals <= 1
            ? $" Finality stopped for {stood}{cause}."
            : $" Finality stopped for {stood} of the window, over {NumberFormat.Plural(intervals, "interval")}, the longest "
                + $"{NumberFormat.Elapsed(result.Consensus.LongestStandstillMs)}{cause}.";
    }

    private static string Cause(RunResult result) => result.Safety.Violations.Count > 0
        ? $"Exit code 4; seed {result.Seed} {(result.Mode == "live" ? "gives the same load again" : "replays it")}."
        : "";

    private static string Thresholds(RunResult result)
    {
        int all = result.Thresholds.Count;
        if (all == 0)
            return "The scenario sets no threshold.";
        if (result.Partial)
            return $"{(all == 1 ? "Its one threshold is" : "Its thresholds are")} undecided, because the run was stopped (exit code "
                + $"{(result.Safety.Violations.Count > 0 ? 4 : 130)}).";
        var failed = result.Thresholds.Where(t => !t.Passed).ToList();
        if (failed.Count == 0)
            return AllPassed(all, "Its one threshold")
                + (IsCarried(result) ? "." : $", but {(all == 1 ? "it does" : "they do")} not check whether the load is carried.");
        string exit = result.Safety.Violations.Count > 0 ? "" : " (exit code 3)";
        ThresholdOutcome first = failed[0];
        string why = first.Undecided
            ? $"{ScaleModelText.Threshold(first)} is undecided, which counts as failed"
            : $"{ScaleModelText.Threshold(first)} fails at "
                + $"{(first.IsAtLeast ? "at least " : "")}{MetricText.Format(MetricOf(first.Expression), first.Actual)}";
        string rest = failed.Count > 1 ? $", and {NumberFormat.WordInside(failed.Count - 1)} more" : "";
        int held = all - failed.Count;
        string head = held == 0
            ? all == 1 ? "Its one threshold does not hold" : $"None of {NumberFormat.WordInside(all)} thresholds holds"
            : $"{NumberFormat.Word(held)} of {NumberFormat.WordInside(all)} thresholds {(held == 1 ? "holds" : "hold")}";
        return $"{head}; {why}{rest}{exit}.";
    }

    private static string Undecided(RunResult result) => result.Operations is { FailsRun: true }
        ? "Whether the clients' operations were linearizable is undecided, which counts as failed (exit code 3)."
        : "";

    private static string Omitted(RunResult result) => result.Safety.Checked.Count == 0 ? "Safety was not checked." : "";

    private static string Next(RunResult result)
    {
        if (result.MemoryShortages.Count > 0 || Saturated(result) || result.Throughput.OfferedTps <= 0
            || result.Bottleneck.Resource is "none" or ""
            || result.Bottleneck.Utilisation < UtilisationMin)
            return "";
        return $"Next to saturate: {LossCause.Use(result.Bottleneck)}.";
    }

    /// <summary>States that all thresholds hold, without a full stop.</summary>
    /// <param name="all">Number of thresholds, at least 1.</param>
    /// <param name="one">Subject of the sentence if there is only one threshold.</param>
    internal static string AllPassed(int all, string one) => all switch
    {
        1 => one + " holds",
        2 => "Both thresholds hold",
        _ => $"All {NumberFormat.WordInside(all)} thresholds hold",
    };

    internal static string MetricOf(string expression)
    {
        int end = expression.IndexOfAny(['<', '>', '=']);
        return (end < 0 ? expression : expression[..end]).Trim();
    }

    private static long Kills(RunResult result) => result.Containers.Sum(c => (long)c.MemoryKills);

    private static string Of(int part, int whole, string noun) =>
        $"{NumberFormat.Count(part)} of {NumberFormat.Plural(Math.Max(part, whole), noun)}";

    private static string Closed(string sentence) => sentence.TrimEnd().TrimEnd('.') + ".";
}
