using Aurigraph.Units;

namespace Aurigraph.Consensus.Messages;

/// <summary>A message between members. Immutable. It may be lost, duplicated or reordered on its way.</summary>
/// <remarks>Each protocol has its own messages. Nodes carry them, and know of their content only what this type and
/// <see cref="EntryMessage"/> say.</remarks>
/// <param name="From">The sender.</param>
/// <param name="To">The receiver.</param>
/// <param name="Term">The term that the message belongs to, usually the sender's.</param>
public abstract record ProtocolMessage(NodeId From, NodeId To, Term Term)
{
    /// <summary>A fingerprint of type and content, the same in every process.</summary>
    public abstract ulong TraceHash { get; }

    /// <summary>Whether the message stands for a transfer of the state. The node then sends its current state to the receiver instead.
    /// The receiver's node reports it with <see cref="IOrderingCore.SnapshotArrived"/>.</summary>
    public virtual bool IsStateTransfer => false;

    /// <summary>Whether the sender gives the receiver its vote for this term. Only safety checks look at it.</summary>
    public virtual bool GrantsVote => false;

    /// <summary>Whether the sender is a candidate for this term and asks for the receiver's vote. Only logs look at it.</summary>
    public virtual bool AsksForVote => false;

    /// <summary>The content as text, without sender, receiver and term; empty if there is none.</summary>
    private protected virtual string Details => "";

    /// <summary>The message in one line of the receiver's log.</summary>
    public sealed override string ToString() => Line($"from {From}");

    /// <summary>The message in one line of the sender's log.</summary>
    public string ToSenderString() => Line($"to {To}");

    private string Line(string peer) => $"{GetType().Name} {peer} in term {Term}{(Details.Length > 0 ? $": {Details}" : "")}";

    private protected ulong Fingerprint(ulong kind) =>
        StableHash.Mix(StableHash.Mix(StableHash.Mix(StableHash.Mix(StableHash.Empty, kind), From.Key), To.Key), Term.Value);
}
