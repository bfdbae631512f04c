using Aurigraph.Measurement;
using Aurigraph.Reports.Text;
using Aurigraph.Units;

namespace Aurigraph.Reports.Judgement;

/// <summary>Business and slim nodes that apply committed entries much later than the validators. Finality does not show them, because the
/// leader tells the admitting node what is final.</summary>
/// <param name="Nodes">Those nodes, the one with the longest lag first; at least one.</param>
/// <param name="Among">How many nodes their roles have.</param>
internal sealed record NodesBehind(IReadOnlyList<NodeFigures> Nodes, int Among)
{
    /// <summary>Code of the warning.</summary>
    public const string WarningCode = Measurement.Warning.NodesBehind;

    /// <summary>A guess: distance and relays add less lag than this, or than <see cref="Hops"/> times the validators' time to
    /// commit.</summary>
    private const double SteadyLagMsMax = 500;

    private const int Hops = 3;

    /// <summary>A node whose validator falls silent waits 1.5 s before it asks another, and the second may be down, too.</summary>
    private const double SwitchMs = 3_000;

    /// <summary>For example "business nodes do not keep up: 3 of 16 lag behind the leader, business-1 by 1,408 ms (p95)".</summary>
    public string Clause
    {
        get
        {
            IEnumerable<string> roles = Nodes.Select(n => n.Id.Role).Distinct().Order().Select(Summary.SummaryDocument.RoleName);
            NodeFigures worst = Nodes[0];
            return $"{string.Join(" and ", roles)} nodes do not keep up: {Nodes.Count} of {Among} {(Nodes.Count == 1 ? "lags" : "lag")} "
                + $"behind the leader, {worst.Id} by {Bound.Milliseconds(worst.LagMs.P95, worst.LagMs.P95IsAtLeast)} (p95)";
        }
    }

    /// <summary>The warning for the result.</summary>
    /// <param name="advice">The cause and its remedy, in sentences.</param>
    public Warning Warning(string advice) =>
        new(WarningCode, $"{char.ToUpperInvariant(Clause[0])}{Clause[1..]}. They answer from an old state. {advice}".TrimEnd());

    /// <summary>Finds them; null if all keep up.</summary>
    public static NodesBehind? Of(RunResult result)
    {
        double[] validators = [.. result.Nodes.Where(n => n is { Up: true, Id.Role: NodeRole.Validator }).Select(n => n.LagMs.P95)
            .OfType<double>().Order()];
        if (validators.Length == 0)
            return null;
        // A node that applies less than the carried share of the load is behind by the rest of the run's time.
        double limit = validators[validators.Length / 2] + Math.Max((1 - LoadShares.Carried) * ResultCompletion.RunSeconds(result) * 1e3,
            Math.Max(SteadyLagMsMax * result.Slowdown, Hops * (result.Intervals.ProposeToCommit.P50 ?? 0)));
        // A fault explains the search for another validator, and a lag as long as itself if the node has caught up since.
        limit += result.Faults.Count > 0 ? SwitchMs * result.Slowdown : 0;
        double excused = result.Faults.Select(f => f.EndMs - f.StartMs).DefaultIfEmpty(0).Max();
        NodeFigures[] behind = [.. result.Nodes
            .Where(n => n.Up && n.Id.Role != NodeRole.Validator && n.LagMs.P95 > limit + (n.LagMs.NotApplied > 0 ? 0 : excused))
            .OrderByDescending(n => n.LagMs.P95)];
        HashSet<NodeRole> roles = [.. behind.Select(n => n.Id.Role)];
        return behind.Length == 0 ? null : new NodesBehind(behind, result.Nodes.Count(n => roles.Contains(n.Id.Role)));
    }
}
