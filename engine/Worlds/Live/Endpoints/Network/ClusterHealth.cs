using Aurigraph.Units;

namespace Aurigraph.Live.Endpoints.Network;

/// <summary>Health of the cluster according to the answers of all nodes.</summary>
/// <param name="Word">HEALTHY: all nodes answer, and the cluster can commit. DEGRADED: some do not answer, but the cluster can commit.
/// DOWN: otherwise.</param>
/// <param name="Leader">The leader according to the answer with the highest term; null if no answer names one.</param>
internal sealed record ClusterHealth(string Word, string? Leader)
{
    /// <summary>Evaluates the answers.</summary>
    public static ClusterHealth Of(IReadOnlyList<PeerAnswer> answers)
    {
        ConsensusStatus[] statuses = [.. answers.Select(a => a.Status).OfType<ConsensusStatus>()];
        ConsensusStatus? newest = statuses.Where(s => s.Leader is not null).MaxBy(s => s.Term);
        bool leads = newest is not null && statuses.Any(s => s.Node == newest.Leader && s.State == "leader" && s.Term == newest.Term);
        int validators = answers.Count(a => a.Node.Role == NodeRole.Validator);
        int answering = answers.Count(a => a.Node.Role == NodeRole.Validator && a.Status is not null);
        bool canCommit = leads && answering >= (validators / 2) + 1;
        string word = !canCommit ? "DOWN" : statuses.Length == answers.Count ? "HEALTHY" : "DEGRADED";
        return new ClusterHealth(word, newest?.Leader);
    }
}
