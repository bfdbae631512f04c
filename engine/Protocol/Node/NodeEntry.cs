using Akka.Actor;
using Aurigraph.Node.Admission;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Consensus;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Operations;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Records;
using Aurigraph.Units;

namespace Aurigraph.Node;

/// <summary>The entry points of one incarnation of a node.</summary>
public sealed class NodeEntry : IAdmissionRoom
{
    private readonly NodeLink _link;
    private readonly NodeId _self;
    private readonly INodeProbe _probe;

    /// <summary>Creates the entry points of a node. The node starts when its actor is created from <see cref="Props"/>.</summary>
    /// <param name="settings">The settings of the node.</param>
    /// <param name="ports">The node's access to the outside.</param>
    public NodeEntry(NodeSettings settings, NodePorts ports)
    {
        Bodies = ports.Bodies;
        var link = new NodeLink(settings, ports.Network);
        _link = link;
        _self = settings.Self;
        Peers = ports.Peers is { } peers ? new PeerProtocols(settings, ports, peers, link) : null;
        NodePorts own = Peers is null ? ports
            : ports with { Probe = Peers, Witness = Peers.History ?? ports.Witness, Calls = Peers.Calls };
        _probe = own.Probe;
        Props = Actors.Of(() => new NodeActor(settings, own, link, Peers));
    }

    /// <summary>Creates the node's actor.</summary>
    public Props Props { get; }

    /// <summary>The protocols beside ordering; null without <see cref="NodePorts.Peers"/>.</summary>
    public PeerProtocols? Peers { get; }

    /// <summary>Lends the memory for the transactions and the committed stream that the node is given; null if it has no pool.</summary>
    public BodyPool? Bodies { get; }

    /// <summary>Receives messages from the network.</summary>
    public INetworkReceiver Receiver => (INetworkReceiver?)Peers ?? _link;

    /// <summary>Submits client transactions. The node must admit them (see <see cref="NodeSettings.IsOrigin"/>); one that has not started
    /// yet rejects them as unreachable. When the mempool is full, those without room are refused here, without a message to an
    /// actor.</summary>
    public void Submit(TransactionGroup group)
    {
        if (_link.Mempool is not { } mempool)
            _probe.On(new Rejected(_self, RejectionReason.Unreachable, group, group.Count));
        else if (!group.HasRoom && mempool.IsFull)
            _probe.On(new Rejected(_self, RejectionReason.Overloaded, group, group.Count));
        else
            _link.Admission.Tell(new Submission(group));
    }

    /// <inheritdoc/>
    RejectionReason? IAdmissionRoom.TryTake(int count, long bytes) =>
        _link.Mempool is { } mempool ? mempool.TryTake(count, bytes) : RejectionReason.Unreachable;

    /// <inheritdoc/>
    void IAdmissionRoom.Free(int count, long bytes) => _link.Mempool!.Free(count, bytes);

    private IActorRef Ledger => _self.Role == NodeRole.Validator ? _link.Replica : _link.StreamSubscriber;

    /// <summary>Requests an operation on the key-value store. The node must be a validator (see <see cref="NodeSettings.IsValidator"/>).
    /// The answer goes to <see cref="NodePorts.Clients"/>. A request that arrives before the node has started is lost.</summary>
    public void Operate(OperationRequest request) => _link.Replica.Tell(request);

    /// <summary>Reads accounts between two batches. The caller bounds how many requests wait.</summary>
    /// <param name="accounts">Accounts that exist, in any order. Not copied.</param>
    /// <param name="answer">Called once, unless the node stops; with null if it has no balances now. Must not block.</param>
    public void ReadAccounts(long[] accounts, Action<AccountReading[]?> answer)
    {
        if (Ledger.IsNobody())
            answer(null);
        else
            Ledger.Tell(new ReadAccount(accounts, answer));
    }

    /// <summary>Reads a record between two batches. The caller bounds how many requests wait.</summary>
    /// <param name="key">A valid key.</param>
    /// <param name="answer">Called once, unless the node stops; with null if it has no records now. Must not block.</param>
    public void ReadRecord(string key, Action<RecordReading?> answer)
    {
        if (Ledger.IsNobody())
            answer(null);
        else
            Ledger.Tell(new ReadRecord(key, answer));
    }

    /// <summary>Requests a set of voters. The node must be a validator. Call this on all validators, including those that start
    /// later.</summary>
    /// <param name="voters">The voters; at least one.</param>
    public void SetVoters(IReadOnlyList<NodeId> voters) => _link.SetVoters(voters);

    /// <summary>Reports that all nodes know the first <paramref name="count"/> validators. A leader adds those that run and are not
    /// members, first as learners. It has no effect without <see cref="NodeSettings.MayGrow"/>, or once voters were requested.</summary>
    public void AdmitValidators(int count) => _link.AdmitValidators(count);

    /// <summary>Asks the node to hand over leadership to another validator. It does nothing if it does not lead.</summary>
    public void HandOver(NodeId to) => _link.Replica.Tell(new HandOver(to));

    /// <summary>Reports a new connection to a peer, which may have missed what was sent before. A leader announces itself again.</summary>
    public void Connected(NodeId peer) => _link.Replica.Tell(new Connected(peer));
}
