using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Measurement.Profiles;
using Aurigraph.Reports.Profiles;
using Aurigraph.Units;

namespace Aurigraph.Reports.Text;

/// <summary>Explains standstills by what happened at their start, or else by what was busy during them. A live run knows only the totals
/// of stalls and of throttling.</summary>
internal static class StandstillCause
{
    // Summaries of earlier releases have these texts, too, and Shortfall recognizes them.
    public const string NoQuorum = "no leader had a quorum", StoreStalled = "a state store stalled", Unknown = "unknown cause";

    /// <summary>Returns the cause as a clause without a full stop, for example "leader validator-3 cut off, and no leader had a
    /// quorum".</summary>
    public static string Of(RunResult result, StandstillSpan span)
    {
        bool leaderless = IsLeaderless(result, span);
        if (result.FullDisks is [var full, ..] && full.Seconds * 1e3 < span.EndMs)
            return leaderless ? $"{LossCause.FullDisks(result)}, and {NoQuorum}" : LossCause.FullDisks(result);
        if (Findings.FaultNear(result, span.StartMs, span.EndMs) is { } fault)
        {
            int more = result.Faults.Count(f => f.StartMs == fault.StartMs && f.EndMs > f.StartMs) - 1;
            string what = more == 0 ? fault.Text
                : $"{fault.Text} with {NumberFormat.WordInside(more)} more {(more == 1 ? "fault" : "faults")} at the same time";
            return leaderless ? $"{what}, and {NoQuorum}" : what;
        }
        if (leaderless)
            return NoQuorum;
        if (result.Containers.FirstOrDefault(c => c.MemoryKills > 0) is { } killed)
            return $"{killed.Id} was killed for exceeding its memory limit";
        if (span.Checkpointing is { } container)
            return $"checkpoints kept the disk of {container} busy";
        if (span.Reason is { } reason)
            return Clause(reason);
        if (IsStall(result, span))
            return StoreStalled;
        return Throttled(result, span) is { } throttled ? $"{throttled.Id} had used up its CPU quota" : Unknown;
    }

    /// <summary>Whether no leader had a quorum for most of a standstill.</summary>
    public static bool IsLeaderless(RunResult result, StandstillSpan span) =>
        result.Elections.Any(e => Math.Min(e.EndMs, span.EndMs) - Math.Max(e.StartMs, span.StartMs) > Half(span));

    /// <summary>Whether a state store stalled for long enough to explain a standstill.</summary>
    public static bool IsStall(RunResult result, StandstillSpan span) => result.Storage.StallMs > Half(span);

    /// <summary>A container that was without CPU quota for long enough to explain a standstill; null if there is none.</summary>
    public static ContainerFigures? Throttled(RunResult result, StandstillSpan span) =>
        result.Containers.FirstOrDefault(c => c.ThrottledMs > Half(span));

    /// <summary>The standstills that overlap the measurement window. Those that ended during the warm-up do not count.</summary>
    public static IReadOnlyList<StandstillSpan> InWindow(RunResult result, ExperimentDefinition experiment) =>
        [.. result.Standstills.Where(s => s.EndMs > experiment.Warmup.Milliseconds && s.StartMs < experiment.LoadTime.Milliseconds)];

    /// <summary>The cause of the longest standstill in the window; null when there was none.</summary>
    public static string? OfLongest(RunResult result, ExperimentDefinition experiment) =>
        InWindow(result, experiment).MaxBy(s => s.EndMs - s.StartMs) is { } longest ? Of(result, longest) : null;

    private static string Clause(WaitReason reason) => reason.Cause switch
    {
        WaitCause.StoreStall => StoreStalled,
        WaitCause.Quota => $"{reason.Place?.Text} had used up its CPU quota",
        _ => $"waiting for {WaitWords.Of(reason)}",
    };

    private static double Half(StandstillSpan span) => (span.EndMs - span.StartMs) / 2;
}
