using Aurigraph.Consensus.Messages;
using Aurigraph.Units;

namespace Aurigraph.Consensus.Raft.Messages;

/// <summary>The leader's answer to a <see cref="ReadIndexRequest"/>. The leader still led when it received the request.</summary>
/// <param name="From">The leader.</param>
/// <param name="To">The follower.</param>
/// <param name="Term">The leader's term.</param>
/// <param name="Read">The follower's ID for the read.</param>
/// <param name="Index">The index to apply before answering. Everything acknowledged before the request is at or below it.</param>
public sealed record ReadIndexResponse(NodeId From, NodeId To, Term Term, long Read, LogIndex Index)
    : ProtocolMessage(From, To, Term)
{
    private protected override string Details => $"read {Read} at {Index}";

    /// <inheritdoc/>
    public override ulong TraceHash => StableHash.Mix(StableHash.Mix(Fingerprint(12), Read), Index.Value);
}
