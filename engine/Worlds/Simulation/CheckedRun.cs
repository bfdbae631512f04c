using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Simulation;

/// <summary>What a run shows that is checked but not measured.</summary>
/// <param name="Violations">One sentence for each broken property.</param>
/// <param name="Length">The length of the run in virtual time.</param>
/// <param name="LongestWait">The longest time for which a working quorum committed nothing, in longest election timeouts.</param>
/// <param name="Outcomes">What became of the executed transactions, by kind. Changed calls are left out.</param>
/// <param name="ApplicationFailure">Names the first transaction that failed in the user's application; null if none did.</param>
public sealed record CheckedRun(
    IReadOnlyList<string> Violations, Duration Length, double LongestWait, IReadOnlyList<KindOutcomes> Outcomes,
    Warning? ApplicationFailure)
{
    /// <summary>The number of executed calls that a client had changed; see <c>simulation.changedCalls</c>.</summary>
    public long ChangedCalls { get; init; }
}
