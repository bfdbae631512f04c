using Aurigraph.Consensus.Durability;
using Aurigraph.Consensus.Log;
using Aurigraph.Consensus.Membership;
using Aurigraph.Consensus.Messages;
using Aurigraph.Consensus.Raft.Durability;
using Aurigraph.Consensus.Raft.Messages;
using Aurigraph.Consensus.Snapshots;
using Aurigraph.Units;

namespace Aurigraph.Consensus.Raft;

/// <summary>Registers <see cref="HyperRaft"/>: its name, and the form of its messages and its record.</summary>
public sealed class HyperRaftProtocol : OrderingProtocol
{
    private HyperRaftProtocol()
    {
    }

    private enum Kind : byte
    {
        PreVoteRequest = 32,
        PreVoteResponse = 33,
        VoteRequest = 34,
        VoteResponse = 35,
        AppendRequest = 36,
        AppendMatched = 37,
        AppendRejected = 38,
        Heartbeat = 39,
        HeartbeatResponse = 40,
        SnapshotRequest = 41,
        TimeoutNow = 42,
        ReadIndexRequest = 43,
        ReadIndexResponse = 44,
    }

    /// <summary>The only instance.</summary>
    public static HyperRaftProtocol Instance { get; } = new();

    /// <inheritdoc/>
    public override string Name => "hyperraft";

    /// <inheritdoc/>
    public override string Description => "Raft with pipelined appends and parallel disk writes.";

    /// <inheritdoc/>
    public override (byte First, byte Last) MessageNumbers => ((byte)Kind.PreVoteRequest, (byte)Kind.ReadIndexResponse);

    /// <inheritdoc/>
    public override byte StateNumber => 1;

    /// <inheritdoc/>
    public override IOrderingCore Start(CoreOptions options, RestoredState restored) => new HyperRaft(options, restored);

    /// <inheritdoc/>
    public override MessageFields? FieldsOf(ProtocolMessage message) => message switch
    {
        AppendRequest m => Of(Kind.AppendRequest, m, m.PreviousIndex.Value, m.PreviousTerm.Value, m.Commit.Value),
        AppendResponse { Success: true } m => Of(Kind.AppendMatched, m, m.Index.Value, m.HintIndex.Value, m.HintTerm.Value),
        AppendResponse m => Of(Kind.AppendRejected, m, m.Index.Value, m.HintIndex.Value, m.HintTerm.Value),
        Heartbeat m => Of(Kind.Heartbeat, m, m.Commit.Value, m.Round),
        HeartbeatResponse m => Of(Kind.HeartbeatResponse, m, m.Round),
        PreVoteRequest m => Of(Kind.PreVoteRequest, m, m.LastIndex.Value, m.LastTerm.Value),
        PreVoteResponse m => Of(Kind.PreVoteResponse, m, m.CommitIndex.Value, m.CommitTerm.Value, m.Granted ? 1 : 0),
        VoteRequest m => Of(Kind.VoteRequest, m, m.LastIndex.Value, m.LastTerm.Value, m.IsTransfer ? 1 : 0),
        VoteResponse m => Of(Kind.VoteResponse, m, m.CommitIndex.Value, m.CommitTerm.Value, m.Granted ? 1 : 0),
        SnapshotRequest m => Of(Kind.SnapshotRequest, m, m.Snapshot.Index.Value, m.Snapshot.Term.Value),
        TimeoutNow m => Of(Kind.TimeoutNow, m),
        ReadIndexRequest m => Of(Kind.ReadIndexRequest, m, m.Read),
        ReadIndexResponse m => Of(Kind.ReadIndexResponse, m, m.Read, m.Index.Value),
        _ => null,
    };

    /// <inheritdoc/>
    public override bool HasEntries(byte number) => number == (byte)Kind.AppendRequest;

    /// <inheritdoc/>
    public override ProtocolMessage? Read(in MessageFields fields, EntrySlice entries)
    {
        (byte number, NodeId from, NodeId to, Term term, long a, long b, long c) = fields;
        return (Kind)number switch
        {
            Kind.AppendRequest => new AppendRequest(from, to, term, new(a), new(b), entries, new(c)),
            Kind.AppendMatched => new AppendResponse(from, to, term, Success: true, new(a), new(b), new(c)),
            Kind.AppendRejected => new AppendResponse(from, to, term, Success: false, new(a), new(b), new(c)),
            Kind.Heartbeat when c == 0 => new Heartbeat(from, to, term, new(a), b),
            Kind.HeartbeatResponse when (b | c) == 0 => new HeartbeatResponse(from, to, term, a),
            Kind.PreVoteRequest when c == 0 => new PreVoteRequest(from, to, term, new(a), new(b)),
            Kind.PreVoteResponse when c is 0 or 1 => new PreVoteResponse(from, to, term, c == 1, new(a), new(b)),
            Kind.VoteRequest when c is 0 or 1 => new VoteRequest(from, to, term, new(a), new(b), c == 1),
            Kind.VoteResponse when c is 0 or 1 => new VoteResponse(from, to, term, c == 1, new(a), new(b)),
            Kind.SnapshotRequest when c == 0 =>
                new SnapshotRequest(from, to, term, new SnapshotMark(new(a), new(b), MemberConfiguration.Empty)),
            Kind.TimeoutNow when (a | b | c) == 0 => new TimeoutNow(from, to, term),
            Kind.ReadIndexRequest when (b | c) == 0 => new ReadIndexRequest(from, to, term, a),
            Kind.ReadIndexResponse when c == 0 => new ReadIndexResponse(from, to, term, a, new(b)),
            _ => null,
        };
    }

    /// <inheritdoc/>
    public override ProtocolState ReadState(ReadOnlySpan<byte> bytes) => HardState.Read(bytes);

    private static MessageFields Of(Kind kind, ProtocolMessage message, long a = 0, long b = 0, long c = 0) =>
        new((byte)kind, message.From, message.To, message.Term, a, b, c);
}
