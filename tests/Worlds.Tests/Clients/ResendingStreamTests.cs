using Aurigraph.Node.Batches;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Transactions;
using Aurigraph.Units;
using Aurigraph.Worlds.Clients;

namespace Aurigraph.Worlds.Tests.Clients;

public sealed class ResendingStreamTests
{
    private static readonly NodeId Home = NodeId.Business(1);
    private static readonly NodeId Other = NodeId.Business(2);

    private readonly Nodes _nodes = new();
    private readonly ResendingStream _stream;

    public ResendingStreamTests() =>
        _stream = new ResendingStream(Home, _nodes, _nodes, _ => Other, new ResendLimits(HeldMax: 5, Duration.Zero));

    [Fact]
    public void Only_transfers_without_an_answer_go_to_the_next_node()
    {
        Submit(3);
        Answer(0, 1, rejected: null);

        Lose();

        Assert.Equal((Other, "2 3"), LastSent());
    }

    [Fact]
    public void A_rejected_copy_is_sent_again_before_later_transfers_of_its_payer()
    {
        Submit(2);
        Submit(1);
        Lose();
        Assert.Equal((Other, "1 2"), LastSent());

        Answer(0, 1, rejected: null);
        Assert.False(Answer(1, 1, RejectionReason.Overloaded));
        Assert.Equal((Other, "2"), LastSent());

        Answer(0, 1, rejected: null);
        Assert.Equal((Other, "3"), LastSent());
    }

    [Fact]
    public void New_transfers_wait_behind_copies_and_are_rejected_when_too_many_wait()
    {
        Submit(1);
        Lose();

        Submit(5);
        Submit(1);

        Assert.Equal((Other, "1"), LastSent());
        Assert.Equal((5, 1), (_stream.Held, _nodes.Refused));
    }

    private void Submit(int count) => _stream.Submit(new TransactionGroup(new long[count]));

    private void Lose()
    {
        _stream.OnLost(Home);
        _nodes.RunDue();
    }

    private bool Answer(int first, int count, RejectionReason? rejected)
    {
        bool settles = _stream.OnAnswer((SentTransfers)_nodes.Last.Group!.Submitter!, first, count, rejected);
        _nodes.RunDue();
        return settles;
    }

    private (NodeId Node, string Nonces) LastSent() => (_nodes.Last.Node,
        string.Join(' ', _nodes.Last.Group!.Content.ToArray().Chunk(Transfer.MinSize).Select(bytes => Transfer.Read(bytes).Nonce)));

    /// <summary>Nodes that are always connected. All transfers have one payer, and nonces from 1.</summary>
    private sealed class Nodes : IClientClock, IClientNetwork
    {
        private readonly Queue<Action> _due = new();
        private ulong _nonce;

        public (NodeId Node, TransactionGroup? Group) Last { get; private set; }

        public int Refused { get; private set; }

        public VirtualTime Now => VirtualTime.Zero;

        public Duration Latency => Duration.Zero;

        public Duration SendingTime => Duration.Zero;

        public bool Pauses => false;

        public bool ChecksReadiness => false;

        public NodeId Leader => NodeId.None;

        public void RunDue()
        {
            while (_due.TryDequeue(out Action? action))
                action();
        }

        public void At(VirtualTime time, Action action) => _due.Enqueue(action);

        public bool Serves(NodeId node) => true;

        public bool IsConnected(NodeId node) => true;

        public bool? IsReady(NodeId node) => true;

        public Duration? DownFor(NodeId node) => null;

        public bool LeavesOut(TransactionGroup group) => false;

        public TransactionGroup Make(NodeId node, TransactionGroup group)
        {
            byte[] content = new byte[group.Count * Transfer.MinSize];
            for (int at = 0; at < content.Length; at += Transfer.MinSize)
                new Transfer(1, 2, 1, ++_nonce).Write(content.AsSpan(at, Transfer.MinSize));
            return new TransactionGroup(group.Scheduled.ToArray(), content, null);
        }

        public void Send(NodeId node, TransactionGroup group) => Last = (node, group);

        public void NoteCopies(NodeId node, TransactionGroup group)
        {
        }

        public void Refuse(NodeId node, TransactionGroup group) => Refused += group.Count;
    }
}
