using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Reports.Text;

/// <summary>Explains why less was committed than offered. A resource counts as the cause only if it was almost saturated.</summary>
internal static class LossCause
{
    private const double Saturated = LoadShares.Saturated;

    /// <summary>Returns the cause as a clause without a full stop.</summary>
    public static string Of(RunResult result, ExperimentDefinition experiment)
    {
        Throughput t = result.Throughput;
        // Most of the missing transactions never reached a node, so no resource was short.
        long unreached = t.Rejections.GetValueOrDefault("unreachable");
        if (unreached * 2 > t.Submitted - t.Final)
            return $"{NumberFormat.Plural(unreached, "transaction")} found {(unreached == 1 ? "its" : "their")} node down";
        if (IsStandstill(result, experiment))
        {
            string observed = NumberFormat.Span(ResultCompletion.ObservedSeconds(result, experiment));
            return $"nothing was committed for {NumberFormat.Elapsed(result.Consensus.StandstillMs)} of {observed} "
                + $"({StandstillCause.OfLongest(result, experiment)})";
        }
        Bottleneck b = result.Bottleneck;
        if (b.Utilisation >= Saturated && b.Resource is not ("none" or "" or "window"))
            return Use(b);
        if (LongFault(result, experiment) is { } fault)
            return $"{fault.Text}, and {Remainder(t)}";
        if (b is { Resource: "window", Utilisation: >= 0.5 })
            return Use(b);
        return IsMempoolFull(t) ? Remainder(t) : $"no resource is near its limit, and {Remainder(t)}";
    }

    /// <summary>Whether standstills explain at least half of the missing transactions.</summary>
    public static bool IsStandstill(RunResult result, ExperimentDefinition experiment)
    {
        double windowMs = ResultCompletion.ObservedSeconds(result, experiment) * 1e3;
        return StandstillCause.InWindow(result, experiment).Count > 0 && result.Consensus.StandstillMs >= Missing(result) / 2 * windowMs;
    }

    /// <summary>The load of a resource: "the disk of validator-container-2 is 97 % busy".</summary>
    public static string Use(Bottleneck b)
    {
        string share = NumberFormat.Percent(b.Utilisation);
        string where = b.Where.Length > 0 ? " of " + b.Where : "";
        return b.Resource switch
        {
            _ when b.Part is { } part => $"the {part.Replace('-', ' ')}{where} is {share} busy",
            "cpu" => $"the cores{where} are {share} busy",
            "apply" => $"the apply lane{where} is {share} busy",
            "egress" => $"the NIC{where} is {share} busy sending",
            "ingress" => $"the NIC{where} is {share} busy receiving",
            "disk" => $"the disk{where} is {share} busy",
            "memory" => $"the memory{where} is {share} full",
            "window" => $"the window of bytes not yet final{where} is {share} used",
            _ => "no resource is near its limit",
        };
    }

    private static double Missing(RunResult result) => Math.Max(0, 1 - (result.Throughput.CommittedTps / result.Throughput.OfferedTps));

    /// <summary>The fault that was active for the longest part of the window, if that is long enough to explain half of the missing
    /// transactions.</summary>
    private static FaultSpan? LongFault(RunResult result, ExperimentDefinition experiment)
    {
        double start = experiment.Warmup.Milliseconds;
        double end = start + (ResultCompletion.ObservedSeconds(result, experiment) * 1e3);
        double Held(FaultSpan fault) => Math.Min(fault.EndMs, end) - Math.Max(fault.StartMs, start);
        return result.Faults.Where(f => Held(f) > 0 && Held(f) >= Missing(result) / 2 * (end - start)).MaxBy(Held);
    }

    private static bool IsMempoolFull(Throughput t) => t.Rejections.GetValueOrDefault("overloaded") * 2 > t.Rejected;

    private static string Remainder(Throughput t)
    {
        if (t.Rejected == 0)
            return $"{NumberFormat.Count(t.InFlight)} {(t.InFlight == 1 ? "was" : "were")} still in flight";
        long overloaded = t.Rejections.GetValueOrDefault("overloaded");
        if (IsMempoolFull(t))
            return $"{NumberFormat.Count(overloaded)} {(overloaded == 1 ? "was" : "were")} rejected because a mempool was full";
        return $"{NumberFormat.Count(t.Rejected)} {(t.Rejected == 1 ? "was" : "were")} rejected ("
            + string.Join(", ", t.Rejections.Where(r => r.Value > 0).OrderBy(r => r.Key, StringComparer.Ordinal)
                .Select(r => $"{NumberFormat.Count(r.Value)} {r.Key}")) + ")";
    }
}
