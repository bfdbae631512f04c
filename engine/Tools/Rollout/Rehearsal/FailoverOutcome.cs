using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Rollout.Rehearsal;

/// <summary>The effect of a crash on a network under load.</summary>
/// <param name="result">Result of the run.</param>
/// <param name="crash">Time of the crash.</param>
public sealed class FailoverOutcome(RunResult result, Duration crash)
{
    private const double LeaderlessMaxMs = 30_000;

    private double LeaderlessMs => result.Elections.Where(e => e.EndMs > crash.Milliseconds).Sum(e => e.DurationMs);

    /// <summary>Short description of the effect.</summary>
    public string Text => $"{(LeaderlessMs > 0 ? $"{NumberFormat.Elapsed(LeaderlessMs)} without a leader" : "the leader stayed")}, " +
        $"{NumberFormat.Count(result.Throughput.Abandoned)} abandoned, {NumberFormat.Count(result.Throughput.Lost)} lost";

    /// <summary>Problems; empty if the network continued and the crashed nodes returned.</summary>
    public IEnumerable<string> Faults
    {
        get
        {
            double end = result.Leaders.Count > 0 ? result.Leaders[^1].EndMs : 0;
            if (result.Faults.Count == 0)
                yield return "nothing crashed";
            if (end <= crash.Milliseconds)
                yield return "there was no leader afterwards";
            if (LeaderlessMs > LeaderlessMaxMs)
                yield return $"more than {LeaderlessMaxMs / 1_000:0} s without a leader";
            if (result.Throughput.InFlight > 0)
                yield return $"{NumberFormat.Plural(result.Throughput.InFlight, "transaction")} did not become final";
            if (result.Throughput.Lost > 0)
                yield return $"{Counted.With(result.Throughput.Lost, "transaction", "was", "were")} lost";
            if (result.Health.Restarts == 0 || result.Nodes.Any(n => !n.Up))
                yield return $"{NumberFormat.Plural(result.Nodes.Count(n => !n.Up), "node")} did not come back";
            if (result.Nodes.Where(n => n.Id.Role == NodeRole.Validator).Select(n => n.StateHash).Distinct(StringComparer.Ordinal)
                .Count() > 1)
                yield return "validators differ in their state";
        }
    }
}
