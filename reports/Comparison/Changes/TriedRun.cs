using Aurigraph.Measurement;
using Aurigraph.Reports.Judgement;

namespace Aurigraph.Reports.Comparison.Changes;

/// <summary>What a comparison keeps of one run.</summary>
/// <param name="Trace">Hash of its trace.</param>
/// <param name="Tps">Committed transactions per second.</param>
/// <param name="P95">95th percentile of finality, ms; null if nothing became final, or if it is only a lower bound.</param>
/// <param name="Memory">Peak memory of a node, mean of all nodes, bytes.</param>
/// <param name="Shortfall">Why it did not carry its load; null if it did.</param>
/// <param name="Violation">Its first safety violation; null if there is none.</param>
public sealed record TriedRun(string Trace, double Tps, double? P95, double Memory, Shortfall? Shortfall, string? Violation)
{
    /// <summary>Takes the figures of a completed result.</summary>
    public static TriedRun Of(RunResult result)
    {
        ArgumentNullException.ThrowIfNull(result);
        return new TriedRun(result.TraceHash, result.Throughput.CommittedTps, result.Finality.IsAtLeast(95) ? null : result.Finality.P95,
            result.Nodes.Select(n => (double)n.MemoryPeak).DefaultIfEmpty(0).Average(), Shortfall.Of(result),
            result.Safety.Violations is [var first, ..] ? first : null);
    }
}
