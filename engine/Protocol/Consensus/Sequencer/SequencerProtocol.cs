using Aurigraph.Consensus.Durability;
using Aurigraph.Consensus.Log;
using Aurigraph.Consensus.Membership;
using Aurigraph.Consensus.Messages;
using Aurigraph.Consensus.Sequencer.Messages;
using Aurigraph.Consensus.Snapshots;
using Aurigraph.Units;

namespace Aurigraph.Consensus.Sequencer;

/// <summary>Registers <see cref="SequencerCore"/>: its name, and the form of its messages and its record.</summary>
public sealed class SequencerProtocol : OrderingProtocol
{
    private SequencerProtocol()
    {
    }

    private enum Kind : byte
    {
        Entries = 48,
        Receipt = 49,
        ReceiptWithGap = 50,
        StateOffer = 51,
    }

    /// <summary>The only instance.</summary>
    public static SequencerProtocol Instance { get; } = new();

    /// <inheritdoc/>
    public override string Name => "sequencer";

    /// <inheritdoc/>
    public override string Description =>
        "the first validator orders alone, without agreement; an upper bound to compare other protocols with, not for production.";

    /// <inheritdoc/>
    public override IReadOnlyList<string> UnknownKeys { get; } =
        ["quorum", "electionTimeout", "heartbeatJitter", "preVote", "checkQuorum", "leaseReads", "clockDrift", "diskStallTimeout"];

    /// <inheritdoc/>
    public override IReadOnlyList<string> UnknownFaults { get; } = ["join", "leave", "disk"];

    /// <inheritdoc/>
    public override bool HoldsElections => false;

    /// <inheritdoc/>
    public override bool ToleratesFailures => false;

    /// <inheritdoc/>
    public override (byte First, byte Last) MessageNumbers => ((byte)Kind.Entries, (byte)Kind.StateOffer);

    /// <inheritdoc/>
    public override byte StateNumber => 2;

    /// <inheritdoc/>
    public override IEnumerable<NodeId> Voters(IEnumerable<NodeId> members) => members.Take(1);

    /// <inheritdoc/>
    public override IOrderingCore Start(CoreOptions options, RestoredState restored) => new SequencerCore(options, restored);

    /// <inheritdoc/>
    public override MessageFields? FieldsOf(ProtocolMessage message) => message switch
    {
        SequencedEntries m => Of(Kind.Entries, m, m.PreviousIndex.Value, m.PreviousTerm.Value),
        EntriesReceipt m => Of(m.HasGap ? Kind.ReceiptWithGap : Kind.Receipt, m, m.Durable.Value, m.Last.Value),
        StateOffer m => Of(Kind.StateOffer, m, m.Snapshot.Index.Value, m.Snapshot.Term.Value),
        _ => null,
    };

    /// <inheritdoc/>
    public override bool HasEntries(byte number) => number == (byte)Kind.Entries;

    /// <inheritdoc/>
    public override ProtocolMessage? Read(in MessageFields fields, EntrySlice entries)
    {
        (byte number, NodeId from, NodeId to, Term term, long a, long b, long c) = fields;
        return c != 0 ? null : (Kind)number switch
        {
            Kind.Entries => new SequencedEntries(from, to, term, new(a), new(b), entries),
            Kind.Receipt => new EntriesReceipt(from, to, term, new(a), new(b), HasGap: false),
            Kind.ReceiptWithGap => new EntriesReceipt(from, to, term, new(a), new(b), HasGap: true),
            Kind.StateOffer => new StateOffer(from, to, term, new SnapshotMark(new(a), new(b), MemberConfiguration.Empty)),
            _ => null,
        };
    }

    /// <inheritdoc/>
    public override ProtocolState ReadState(ReadOnlySpan<byte> bytes) => SequencerState.Read(bytes);

    private static MessageFields Of(Kind kind, ProtocolMessage message, long a, long b) =>
        new((byte)kind, message.From, message.To, message.Term, a, b);
}
