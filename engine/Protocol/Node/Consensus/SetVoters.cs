using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Node.Consensus;

/// <summary>Requests a set of voters. Sent to every validator; the leader makes the changes. Repeating it changes nothing.</summary>
/// <param name="Voters">The voters; at least one.</param>
internal sealed record SetVoters(IReadOnlyList<NodeId> Voters) : ITraced
{
    /// <inheritdoc/>
    public ulong TraceHash
    {
        get
        {
            ulong hash = StableHash.Mix(StableHash.Empty, Voters.Count);
            foreach (NodeId node in Voters)
                hash = StableHash.Mix(hash, node.Key);
            return hash;
        }
    }
}
