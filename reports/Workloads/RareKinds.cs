using Aurigraph.Applications.Mixes;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Reports.Workloads;

/// <summary>Warns of the kinds of a mix that a run has hardly seen. One heavy transaction holds up all that follow it, so such a run can
/// be far too optimistic for every kind.</summary>
internal static class RareKinds
{
    private const int SeenMin = 10;

    /// <summary>A run that expects so many sees fewer than <see cref="SeenMin"/> about once in 100,000 times.</summary>
    private const int ExpectedMin = 30;

    /// <summary>The warning; null if every kind was drawn often enough.</summary>
    public static Warning? Of(RunResult result, ExperimentDefinition experiment)
    {
        double rate = result.Throughput.FirstAttemptTps, drawn = rate * ResultCompletion.ObservedSeconds(result, experiment);
        if (experiment.Workload.Mix is not { } mix || drawn <= 0 || result.Finality.Count == 0)
            return null;
        (TransactionKind Kind, long Seen)[] rare = [.. mix.Kinds.Zip(result.Kinds, (kind, seen) => (Kind: kind, Seen: seen.Finality.Count))
            .Where(one => one.Kind.Share > 0 && one.Kind.Share * drawn < ExpectedMin && one.Seen < SeenMin)];
        if (rare.Length == 0)
            return null;
        double seconds = Math.Ceiling(ExpectedMin / (rate * rare.Min(one => one.Kind.Share)));
        return new Warning("workload.rare-kind",
            $"The run measured {string.Join(" and ", rare.Select(one => Describe(one.Kind, one.Seen)))}. That is too few to show how they "
            + $"delay the other transactions. Measure for about {NumberFormat.Span(seconds)}.");
    }

    private static string Describe(TransactionKind kind, long seen)
    {
        string cost = kind.CpuNs >= 1e6 ? $"{NumberFormat.Elapsed(kind.CpuNs / 1e6)} of CPU time" : NumberFormat.Bytes(kind.Size.Bytes);
        return $"{NumberFormat.Plural(seen, "transaction")} of the kind `{kind.Name}` ({cost} each)";
    }
}
