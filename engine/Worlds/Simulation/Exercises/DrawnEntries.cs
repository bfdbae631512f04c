using Aurigraph.Consensus;
using Aurigraph.Consensus.Durability;
using Aurigraph.Consensus.Log;
using Aurigraph.Consensus.Membership;
using Aurigraph.Consensus.Snapshots;
using Aurigraph.Node.Operations;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Exercises;

/// <summary>Draws what the stores keep, in all its shapes. The contents mean nothing.</summary>
internal static class DrawnEntries
{
    private const int StateBytesMax = 64;

    /// <summary>A body with a content.</summary>
    public static BatchBody BodyOf(BatchId id, byte[] content, int transactions = 1) => new(
        new BatchReference(id, BatchDigest.Blake3Of(content), transactions, content.Length), new Payload(content.Length, content));

    /// <summary>A write of a consensus core.</summary>
    public static DurableWrite WriteOf(ProtocolState? state, SnapshotMark? snapshot, params LogEntry[] entries) =>
        new(0, state, snapshot, EntrySlice.Of(entries), []);

    /// <summary>An entry.</summary>
    public static LogEntry EntryOf(long index, EntryPayload? payload) => new(new Term(1 + (index / 7)), new LogIndex(index), payload);

    /// <summary>Draws a body. A few are larger than a segment.</summary>
    public static BatchBody Body(this SeededGenerator draws, BatchId id) =>
        BodyOf(id, draws.Bytes(draws.Between(1, draws.Chance(0.04) ? 5_000 : 150)));

    /// <summary>Draws what a protocol remembers.</summary>
    public static ProtocolState State(this SeededGenerator draws, OrderingProtocol protocol)
    {
        byte[] bytes = new byte[StateBytesMax];
        bytes[0] = (byte)draws.Between(1, byte.MaxValue);
        return protocol.ReadState(bytes);
    }

    /// <summary>Draws the mark of a snapshot.</summary>
    public static SnapshotMark Mark(this SeededGenerator draws, long index)
    {
        NodeId[] Nodes(int first) => [.. Enumerable.Range(first, draws.Between(1, 2)).Select(NodeId.Validator)];
        (bool isJoint, long generation) = (draws.Chance(0.5), draws.OneOf(0, 77));
        MemberConfiguration members = draws.Chance(0.25) ? MemberConfiguration.Empty : MemberConfiguration.Of(
            Nodes(1), isJoint ? Nodes(3) : [], Nodes(5), isJoint && draws.Chance(0.5) ? [NodeId.Validator(3)] : [],
            isJoint && draws.Chance(0.5), draws.OneOf(Enum.GetValues<QuorumRule>()), node => generation * node.Number);
        return new SnapshotMark(new LogIndex(index), new Term(draws.Between(1, 9)), members);
    }

    /// <summary>Draws an operation of a client.</summary>
    public static OperationPayload Operation(this SeededGenerator draws)
    {
        string? Text() => draws.OneOf(null, "", "é", new string('x', draws.Between(1, 600)));
        StoreOperationKind kind = draws.OneOf(Enum.GetValues<StoreOperationKind>());
        return new OperationPayload(new StoreOperation(draws.Between(1, 9), draws.Between(1, 99), kind, Text() ?? "key", Text(), Text()));
    }

    /// <summary>Draws a change of members.</summary>
    public static ConfigurationChange Change(this SeededGenerator draws) => new(
        Enumerable.Range(1, draws.Between(0, 2)).Select(number =>
            new MemberChange(draws.OneOf(Enum.GetValues<MemberChangeKind>()), NodeId.Validator(number), draws.OneOf(0, 5))),
        draws.OneOf(Enum.GetValues<ChangeTransition>()), draws.Bytes(draws.OneOf(0, 9)));
}
