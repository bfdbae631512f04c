using Aurigraph.Experiment;
using Aurigraph.Experiment.Faults;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Reports.Text;

/// <summary>Explains why less was committed than offered. A resource counts as the cause only if it was almost saturated.</summary>
internal static class LossCause
{
    /// <summary>From this utilisation, the queue before a resource adds much to finality.</summary>
    public const double Queueing = LoadShares.Queueing;

    private const double Saturated = LoadShares.Saturated;

    /// <summary>What explains most of the missing transactions.</summary>
    public static LossReason Reason(RunResult result, ExperimentDefinition experiment)
    {
        (Throughput t, Bottleneck b) = (result.Throughput, result.Bottleneck);
        if (result.FullDisks.Count > 0)
            return LossReason.FullDisks;
        if (Unreached(t) * 2 > t.Submitted - t.Final)
            return AtGateways(result) * 2 > Unreached(t) ? LossReason.GatewaysDown : LossReason.NodesDown;
        if (IsStandstill(result, experiment))
            return LossReason.Standstill;
        // A resource that a fault slows down is busy because of that fault.
        FaultSpan? fault = LongFault(result, experiment);
        if (b.Utilisation >= Saturated && b.Resource is not ("none" or "" or "window") && !Slows(fault, result))
            return LossReason.Resource;
        if (fault is not null)
            return LossReason.Fault;
        if (result.Storage.StallMs is > 0 and double stalled && stalled >= Missing(result) / 2 * WindowMs(result, experiment))
            return LossReason.StoreStalled;
        // Mempools fill behind a resource that is busy for most of the window.
        double busyMin = HasLongQueue(result, experiment) ? 0.5 : Queueing;
        bool isBusy = b is { Resource: "window", Utilisation: >= 0.5 } || (b.Utilisation >= busyMin && IsMempoolFull(t));
        if (isBusy && b.Part != Bottleneck.StreamWindow)
            return LossReason.Resource;
        return IsMempoolFull(t) ? LossReason.Mempool : LossReason.Unknown;
    }

    /// <summary>Returns the cause as a clause that can follow "because".</summary>
    public static string Of(RunResult result, ExperimentDefinition experiment)
    {
        Throughput t = result.Throughput;
        return Reason(result, experiment) switch
        {
            LossReason.FullDisks => FullDisks(result),
            LossReason.NodesDown when WereNodesUnready(result, experiment) => "the gateway found no node ready",
            LossReason.NodesDown when t.Retries > 0 => $"{NumberFormat.Plural(Unreached(t), "attempt")} found no node",
            LossReason.NodesDown =>
                $"{NumberFormat.Plural(Unreached(t), "transaction")} found {(Unreached(t) == 1 ? "its" : "their")} node down",
            LossReason.GatewaysDown => $"{NumberFormat.Plural(AtGateways(result), "transaction")} found {Gateways(result)} out of service",
            LossReason.Standstill => $"nothing was committed for {NumberFormat.Elapsed(result.Consensus.StandstillMs)} of "
                + $"{NumberFormat.Span(ResultCompletion.ObservedSeconds(result, experiment))} "
                + $"({StandstillCause.OfLongest(result, experiment)})",
            LossReason.Resource when result.Bottleneck is { Resource: not "window", Utilisation: < Saturated } busiest =>
                $"{Remainder(t)}, although no resource was full on average ({Use(busiest)})",
            LossReason.Resource => Use(result.Bottleneck),
            LossReason.Fault => $"a fault was in force ({LongFault(result, experiment)!.Text}) and {Remainder(t)}",
            LossReason.StoreStalled => "a state store could not write and merge fast enough, and stalled for "
                + $"{NumberFormat.Elapsed(result.Storage.StallMs ?? 0)} of {NumberFormat.Span(WindowMs(result, experiment) / 1e3)}",
            LossReason.Mempool => Remainder(t),
            _ => $"{Remainder(t)}, although no measured resource is near its limit",
        };
    }

    /// <summary>Whether clients that found no node were refused by their gateway, although no admitting node had crashed.</summary>
    public static bool WereNodesUnready(RunResult result, ExperimentDefinition experiment) => experiment.Workload.FailsOver
        && !result.Faults.Any(f => f.Kind == Fault.NameOf(typeof(CrashFault)) && f.Nodes.Any(n => n.Role == experiment.Workload.SubmitTo));

    /// <summary>Names the full disks of a run that has some: "the disk of host a was full after 4 s".</summary>
    public static string FullDisks(RunResult result)
    {
        FullDisk first = result.FullDisks[0];
        int count = result.FullDisks.DistinctBy(disk => disk.Owner).Count();
        return count == 1 ? $"the disk of {first.Owner} was full after {NumberFormat.Span(first.Seconds)}"
            : $"{NumberFormat.WordInside(count)} disks were full, the first one after {NumberFormat.Span(first.Seconds)}";
    }

    /// <summary>Names the lost gateways of a run that has some: "the gateway on edge-1".</summary>
    public static string Gateways(RunResult result) => result.LostGateways.Select(lost => lost.Host).ToArray() switch
    {
        [var only] => $"the gateway on {only}",
        [var first, var second] => $"the gateways on {first} and {second}",
        var many => $"the gateways on {many[0]} and {NumberFormat.WordInside(many.Length - 1)} other hosts",
    };

    /// <summary>Whether standstills explain at least half of the missing transactions.</summary>
    public static bool IsStandstill(RunResult result, ExperimentDefinition experiment) =>
        StandstillCause.InWindow(result, experiment).Count > 0
        && result.Consensus.StandstillMs >= Missing(result) / 2 * WindowMs(result, experiment);

    /// <summary>The load of a resource: "the disk of validator-container-2 is 97 % busy".</summary>
    public static string Use(Bottleneck b) => b.Resource is "none" or "" ? "no resource is near its limit"
        : ResourceName.Of(b.Name).Loaded(b.Where, NumberFormat.Percent(b.Utilisation));

    private static double WindowMs(RunResult result, ExperimentDefinition experiment) =>
        ResultCompletion.ObservedSeconds(result, experiment) * 1e3;

    private static long Unreached(Throughput t) => t.Rejections.GetValueOrDefault("unreachable");

    private static long AtGateways(RunResult result) => result.LostGateways.Sum(lost => lost.Rejected);

    private static bool Slows(FaultSpan? fault, RunResult result)
    {
        ResourcePlace place = result.Bottleneck.Place;
        return fault is not null && (fault.Kind == Fault.NameOf(typeof(SlowFault)) || fault.Kind == Fault.NameOf(typeof(StallFault)))
            && result.Nodes.Any(node => fault.Nodes.Contains(node.Id)
                && result.Containers.Any(c => c.Id == node.Container && place.IsAt(c.Id, c.Host, [node.Id])));
    }

    private static double Missing(RunResult result) =>
        Math.Max(0, 1 - (result.Throughput.ForClients().CommittedTps / result.Throughput.FirstAttemptTps));

    /// <summary>The fault that was active for the longest part of the window, if that is long enough to explain half of the missing
    /// transactions.</summary>
    public static FaultSpan? LongFault(RunResult result, ExperimentDefinition experiment)
    {
        double start = experiment.Warmup.Milliseconds;
        double end = start + (ResultCompletion.ObservedSeconds(result, experiment) * 1e3);
        double Held(FaultSpan fault) => Math.Min(fault.EndMs, end) - Math.Max(fault.StartMs, start);
        return result.Faults.Where(f => Held(f) > 0 && Held(f) >= Missing(result) / 2 * (end - start)).MaxBy(Held);
    }

    /// <summary>Whether admitted transactions waited for over a second beyond their batch. A larger mempool would only add to
    /// that.</summary>
    public static bool HasLongQueue(RunResult result, ExperimentDefinition experiment) =>
        (result.Finality.P50 ?? result.Finality.WaitedMs) - experiment.Batching.MaxDelay.Milliseconds > 1e3 * experiment.Live.Slowdown
        && result.Throughput.Retries == 0;

    private static bool IsMempoolFull(Throughput t) => t.Rejections.GetValueOrDefault("overloaded") * 2 > t.Rejected;

    private static string Remainder(Throughput t)
    {
        if (t is { Rejected: 0, InFlight: 0, Abandoned: 0, Lost: 0 })
            return "the rest became final only after the measurement";
        if (t.Rejected == 0)
            return $"{Counted.With(t.InFlight, "transaction", "was", "were")} still in flight";
        long overloaded = t.Rejections.GetValueOrDefault("overloaded");
        if (IsMempoolFull(t))
            return $"full mempools rejected {NumberFormat.Plural(overloaded, "transaction")}";
        return $"{Counted.With(t.Rejected, "transaction", "was", "were")} rejected ("
            + string.Join(", ", t.Rejections.Where(r => r.Value > 0).OrderBy(r => r.Key, StringComparer.Ordinal)
                .Select(r => $"{NumberFormat.Count(r.Value)} {r.Key}")) + ")";
    }
}
