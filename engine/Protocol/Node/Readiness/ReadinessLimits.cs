using Aurigraph.Units;

namespace Aurigraph.Node.Readiness;

/// <summary>The times by which readiness is judged.</summary>
/// <param name="QueryInterval">The time between two questions of a node to the leader.</param>
/// <param name="SilenceMax">A node is cut off when it has had no answer for this long.</param>
/// <param name="LagMax">A node is behind when it has not applied what it knew to be committed this long ago.</param>
/// <param name="QuorumSilenceMax">A leader answers only if it has heard from a quorum within this time.</param>
internal sealed record ReadinessLimits(Duration QueryInterval, Duration SilenceMax, Duration LagMax, Duration QuorumSilenceMax)
{
    /// <summary>Derives the limits of a node. The silence outlasts an ordinary election.</summary>
    /// <param name="consensus">The settings of its network, whose times include the slowdown.</param>
    /// <param name="streamDelay">How long entries are collected on purpose before the node gets them.</param>
    /// <param name="slowdown">The factor of a scale model.</param>
    public static ReadinessLimits Of(ConsensusSettings consensus, Duration streamDelay, double slowdown)
    {
        var second = Duration.FromSeconds(slowdown);
        return new ReadinessLimits(
            QueryInterval: second / 2,
            SilenceMax: Duration.Max(second * 3, consensus.ElectionTimeoutMax * 2),
            LagMax: second + streamDelay,
            QuorumSilenceMax: Duration.Max(second, consensus.ElectionTimeoutMin));
    }
}
