using Aurigraph.Consensus.Messages;
using Aurigraph.Units;

namespace Aurigraph.Consensus.Sequencer.Messages;

/// <summary>A follower tells the sequencer how much of the log it has.</summary>
/// <param name="From">The follower.</param>
/// <param name="To">The sequencer.</param>
/// <param name="Term">The follower's term.</param>
/// <param name="Durable">Its disk holds the log up to here.</param>
/// <param name="Last">The end of its log.</param>
/// <param name="HasGap">Whether entries between <paramref name="Last"/> and the last message are missing.</param>
public sealed record EntriesReceipt(NodeId From, NodeId To, Term Term, LogIndex Durable, LogIndex Last, bool HasGap)
    : ProtocolMessage(From, To, Term)
{
    private protected override string Details => $"durable up to {Durable}, log up to {Last}{(HasGap ? ", then a gap" : "")}";

    /// <inheritdoc/>
    public override ulong TraceHash =>
        StableHash.Mix(StableHash.Mix(StableHash.Mix(Fingerprint(2), Durable.Value), Last.Value), HasGap ? 1L : 0L);
}
