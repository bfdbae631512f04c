using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.SteadyStates;
using Aurigraph.Experiment;
using Aurigraph.Experiment.Faults;
using Aurigraph.Measurement;
using Aurigraph.Reports.Capacity.Wording;
using Aurigraph.Reports.Judgement;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Thresholds;
using Aurigraph.Reports.Workloads;
using Aurigraph.Units;

namespace Aurigraph.Reports.Text;

/// <summary>The verdict on a run, in sentences. The most serious finding comes first.</summary>
/// <param name="Sentence">The main finding.</param>
/// <param name="Beneath">Details: thresholds with the exit code, and the resource that saturates next.</param>
/// <param name="Holds">Whether the system sustained the load: no violation, no killed container, all thresholds met, no ceiling
/// exceeded, no history lost, and the run complete.</param>
public sealed record Verdict(string Sentence, string Beneath, bool Holds)
{
    /// <summary>Derives the verdict from a result with evaluated thresholds.</summary>
    public static Verdict Of(RunResult result, ExperimentDefinition experiment)
    {
        ArgumentNullException.ThrowIfNull(result);
        ArgumentNullException.ThrowIfNull(experiment);
        string system = SystemName.Of(experiment);
        string? objection = RunJudgement.Exceeded(result, experiment) is { } exceeded ? NotLasting(exceeded)
            : RunJudgement.Objection(result, experiment) is { } judged ? NotSustained(judged) : null;
        // A run that was stopped leaves the plan undecided, like its thresholds.
        string sentence = RunJudgement.IsUnmeasured(result, experiment)
            ? "The run was interrupted before anything could be measured."
            : Cut(result) + Plan(result, experiment) + ScaleModelText.Lead(result.Slowdown) + Main(result, system, experiment, objection)
                + History(result) + Retries(result.Throughput) + Standstill(result, experiment) + CatchUp.Sentence(result)
                + UnusedRegions(experiment);
        string[] details =
            [Cause(result), Thresholds(result), Unchecked(result, experiment), Undecided(result), Omitted(result), Next(result)];
        string beneath = string.Join(' ', details.Where(s => s.Length > 0));
        bool holds = RunJudgement.Holds(result) && objection is null && result.LostHistory is null;
        return new Verdict(NamedApplication.After(sentence, experiment), beneath, holds);
    }

    private static string History(RunResult result) => result.LostHistory is { } lost ? $" History was lost: {lost.Clause}." : "";

    /// <summary>Such a run would otherwise pass for a test of long distances.</summary>
    private static string UnusedRegions(ExperimentDefinition experiment)
    {
        bool IsUsed(string end) => NodeId.TryParse(end, out _) || experiment.Deployment.Containers.Any(c => c.Region == end);
        return experiment.Network.Links.Count == 0 || experiment.Network.Links.Any(link => IsUsed(link.From) && IsUsed(link.To)) ? ""
            : " The links between regions were not used, because the containers are not spread over the regions of the network.";
    }

    private static string Cut(RunResult result) => ClusterText.Losses(result) is { Length: > 0 } losses ? losses
        : result.Partial ? $"The run was cut short after {NumberFormat.Seconds(ResultCompletion.RunSeconds(result))}. "
        : result.Warnings.Any(w => w.Code is Warning.Void) ? "The run is void. " : "";

    private static string Plan(RunResult result, ExperimentDefinition experiment) =>
        RunJudgement.WaitedForLeader(result, experiment) ? ShortWarmup.Of(result, experiment)!.Sentence + " " : "";

    private static string Main(RunResult result, string system, ExperimentDefinition experiment, string? objection)
    {
        Throughput t = result.Throughput.ForClients();
        (string committed, string offered) = (NumberFormat.Short(t.CommittedTps), NumberFormat.Short(t.OfferedTps));
        bool fails = RunJudgement.FailsPlan(result) && !RunJudgement.WaitedForLeader(result, experiment);
        string subject = fails ? $"{system} did not sustain its load. It" : system;
        string ofOffered = $"of the {offered} TPS offered{PlannedLoad.BesideMean(result, experiment)}";
        string WithQueries(string ofTransactions) => $"{subject} {WorstFirst(result, ofTransactions)}";
        return RunJudgement.Finding(result) switch
        {
            RunFinding.Violation => Violation(result, system, experiment),
            RunFinding.DoesNotFit => $"{system} does not fit its memory: {Shortages(result)}.",
            RunFinding.Killed => $"{system} does not fit {Killed(result, experiment)}. It committed {committed} {ofOffered}.",
            RunFinding.NoLoad => $"{system} was offered no load, so nothing was measured.",
            RunFinding.NothingCommitted => $"{subject} committed none {ofOffered}{WhyNothing(result, experiment)}.",
            RunFinding.Saturated => WithQueries($"committed {committed} ({NumberFormat.Percent(t.CommittedTps / t.OfferedTps)}) "
                + $"{ofOffered}, because {LossCause.Of(result, experiment)}.{NotFinal(result)}"),
            RunFinding.NothingFinal => $"{subject} committed {committed} TPS, all of them submitted before the measurement began. "
                + "No later transaction became final.",
            RunFinding.NodesBehind =>
                WithQueries($"committed {committed} TPS, but {NodesBehind.Of(result)!.Clause}.{NotFinal(result)}{FullDisks(result)}"),
            RunFinding.QueriesUnanswered => $"{subject} committed {committed} TPS, but answered only {QueryWords.Rates(result.Queries!)}."
                + NotFinal(result) + FullDisks(result),
            _ when fails => $"{subject} committed {committed} {ofOffered}.{NotFinal(result)}{FullDisks(result)}",
            _ => Sustained(result, experiment, system, objection) + FullDisks(result)
                + (result.Stranded is { } stranded && result.FullDisks.Count == 0 ? $" But {stranded.Finding}" : ""),
        };
    }

    /// <summary>What became of the transactions and of failed queries, without the subject of the first sentence.</summary>
    private static string WorstFirst(RunResult result, string ofTransactions)
    {
        if (result.Queries is not { } queries || RunJudgement.AnswersQueries(result))
            return ofTransactions;
        string ofQueries = $"{QueryWords.Shortfall(queries)}.";
        return RunJudgement.QueriesFailMost(result) ? $"{ofQueries} It {ofTransactions}" : $"{ofTransactions} It {ofQueries}";
    }

    private static string Violation(RunResult result, string system, ExperimentDefinition experiment)
    {
        string first = Closed(result.Safety.Violations[0]);
        string rest = result.Safety.Violations.Count - 1 is > 0 and var more
            ? $" The report lists {NumberFormat.WordInside(more)} more {(more == 1 ? "violation" : "violations")}." : "";
        return QuorumWipe.Of(experiment) is { } wipe ? $"{system} violated safety, because {wipe.Clause}."
            : $"{system} violated safety: {first}{rest}";
    }

    private static string FullDisks(RunResult result) => result.FullDisks.Count > 0 ? $" But {LossCause.FullDisks(result)}." : "";

    private static string Shortages(RunResult result)
    {
        MemoryShortage worst = result.MemoryShortages.MaxBy(m => (double)m.Needed / Math.Max(1, m.Limit))!;
        return $"{Of(result.MemoryShortages.Count, result.Containers.Count, "container")} "
            + $"{(result.MemoryShortages.Count == 1 ? "needs" : "need")} more memory than the limit before the first transaction; "
            + $"{worst.Container} needs {NumberFormat.Bytes(worst.Needed)} and has {NumberFormat.Bytes(worst.Limit)}";
    }

    private static string Killed(RunResult result, ExperimentDefinition experiment)
    {
        int killed = result.Containers.Count(c => c.MemoryKills > 0);
        string when = experiment.Faults.Any(f => f is MemoryFault) ? "while faults take memory" : "under load";
        return $"{when}: {Of(killed, result.Containers.Count, "container")} exceeded the memory limit and "
            + $"{(killed == 1 ? "was" : "were")} killed ({NumberFormat.Plural(RunJudgement.Kills(result), "kill")})";
    }

    private static string Sustained(RunResult result, ExperimentDefinition experiment, string system, string? objection)
    {
        Throughput t = result.Throughput.ForClients();
        string edge = RatesLookEqual(t)
            ? ""
            : RunJudgement.HasEarlier(t)
            ? $" (more than the {NumberFormat.Short(t.OfferedTps)} offered, because some were due before the window and committed in it)"
            : RunJudgement.CommittedLess(t)
            ? $" (less than the {NumberFormat.Short(t.OfferedTps)} offered, because some became final after the window)"
            : "";
        string carried = $"{NumberFormat.Short(t.CommittedTps)} TPS{edge} and {Losses(t, result.LostHistory)}";
        string finding = objection is null ? $"{system} sustained {carried}" : $"{system} committed {carried}, but {objection}";
        return $"{finding}. 95 % of the transactions were final within {Bound.Of(result.Finality, "p95")}."
            + $"{Failures(t)}{Resent(t, experiment)}{NotFinal(result)}";
    }

    private static string NotSustained(SteadyVerdict judged) => judged.Outcome switch
    {
        SteadyOutcome.MissesServiceLevel or SteadyOutcome.Undecided => judged.Reason,
        _ => $"{(judged.IsDoubtful ? "it may not" : "it does not")} sustain that load ({judged.Reason})",
    };

    private static string NotLasting(ExceededCeiling exceeded)
    {
        string limit = $"{NumberFormat.Short(exceeded.Ceiling.Tps)} TPS";
        string when = exceeded.IsOfGrownLedger ? $"once the ledger has grown for {NumberFormat.Span(RecordLoad.JudgedAge.Seconds)}, " : "";
        return exceeded.SecondsToStall is { } seconds
            ? $"it cannot sustain that load: merging falls behind above {limit}, so the state store stalls after about "
                + NumberFormat.Span(Math.Ceiling(seconds))
            : $"it may not sustain that load: {when}its calculated limit is {limit} ({CapacityWords.Resource(exceeded.Ceiling.Resource)})";
    }

    /// <summary>Whether rounding hides the difference between the offered and the committed rate.</summary>
    internal static bool RatesLookEqual(Throughput t) => NumberFormat.Short(t.CommittedTps) == NumberFormat.Short(t.OfferedTps);

    private static string NotFinal(RunResult result) => result.Finality is { Unfinished: > 0, Count: > 0 }
        ? $" Of the measured transactions, {Bound.NotFinal(result.Finality)}." : "";

    private static string WhyNothing(RunResult result, ExperimentDefinition experiment) =>
        result is { Consensus.LeaderlessMs: > 0, FullDisks: [] } && StandstillCause.InWindow(result, experiment).Count == 0
            ? $", because no quorum followed a leader for {NumberFormat.Seconds(result.Consensus.LeaderlessMs / 1e3)}"
            : $", because {LossCause.Of(result, experiment)}";

    private static string Losses(Throughput t, LostHistory? history) => t.Lost > 0 ? $"lost {NumberFormat.Plural(t.Lost, "transaction")}"
        : history is not null ? "lost a part of its history"
        : t.Abandoned > 0 ? "lost nothing that was acknowledged" : "lost nothing";

    private static string Failures(Throughput t) =>
        (t.Rejected > 0 ? $" It rejected {NumberFormat.Count(t.Rejected)} of {NumberFormat.Short(t.Submitted)} transactions." : "")
        + (t.Abandoned > 0 ? $" {Counted.With(t.Abandoned, "transaction", "was", "were")} abandoned when an admitting node failed." : "");

    private static string Retries(Throughput t)
    {
        string wasted = t.GoodputTps < LoadShares.Carried * t.CommittedTps
            ? $" The nodes committed another {NumberFormat.Short(t.CommittedTps - t.GoodputTps.Value)} TPS after their clients gave up."
            : "";
        return t.Retries == 0 ? "" : $" Clients made {NumberFormat.Plural(t.Retries, "retry", "retries")}.{wasted}";
    }

    private static string Resent(Throughput t, ExperimentDefinition experiment) =>
        experiment.Workload.Resends && t.Abandoned + t.Rejections.GetValueOrDefault("unreachable") > 0
            ? " Clients keep such transactions and send them again, and the ledger skips a copy of one that it has paid." : "";

    private static string Standstill(RunResult result, ExperimentDefinition experiment)
    {
        if (result.MemoryShortages.Count > 0 || result.Consensus.StandstillMs <= 0 || result.Finality.Count == 0)
            return "";
        if (result.Safety.Violations.Count > 0 || (RunJudgement.Saturated(result) && LossCause.IsStandstill(result, experiment)))
            return "";
        if (StandstillCause.InWindow(result, experiment) is [var only] && ShortWarmup.Of(result, experiment) is { } early
            && only.StartMs < early.ElectedMs)
            return RunJudgement.WaitedForLeader(result, experiment) ? "" : " " + early.Sentence;
        string stood = NumberFormat.Elapsed(result.Consensus.StandstillMs);
        string cause = StandstillCause.OfLongest(result, experiment) is { } why ? $" ({why})" : "";
        int intervals = StandstillCause.InWindow(result, experiment).Count;
        return intervals <= 1
            ? $" No transaction became final for {stood}{cause}."
            : $" No transaction became final during {NumberFormat.Plural(intervals, "pause")} of {stood} in total. The longest took "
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
        bool isLost = ClusterText.Losses(result).Length > 0;
        if (result.Partial)
            return $"{(all == 1 ? "Its one threshold is" : "Its thresholds are")} undecided, because "
                + (isLost ? "a host was lost" : "the run was stopped")
                + $" (exit code {(result.Safety.Violations.Count > 0 ? 4 : isLost ? 3 : 130)}).";
        var failed = result.Thresholds.Where(t => !t.Passed).ToList();
        if (failed.Count == 0)
            return AllPassed(all, "Its one threshold") + (RunJudgement.IsCarried(result) ? "."
                : $", but {(all == 1 ? "it does" : "they do")} not check whether the load is sustained.");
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

    private static string Unchecked(RunResult result, ExperimentDefinition experiment) =>
        result.Thresholds.All(t => t.Passed) && PlannedLoad.MissingThreshold(result, experiment) is { } threshold
            ? $"To fail such a run, add the threshold {threshold}." : "";

    private static string Undecided(RunResult result) => result.Operations is { FailsRun: true }
        ? "Whether the clients' operations were linearizable is undecided, which counts as failed (exit code 3)."
        : "";

    private static string Omitted(RunResult result) => result.Safety.Checked.Count == 0 ? "Safety was not checked." : "";

    private static string Next(RunResult result) =>
        RunJudgement.HasNextBottleneck(result) ? $"The busiest resource is the next limit: {LossCause.Use(result.Bottleneck)}." : "";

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

    private static string Of(int part, int whole, string noun) =>
        $"{NumberFormat.Count(part)} of {NumberFormat.Plural(Math.Max(part, whole), noun)}";

    private static string Closed(string sentence) => sentence.TrimEnd().TrimEnd('.') + ".";
}
