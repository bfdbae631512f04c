using Akka.Actor;
using Aurigraph.Node.Consensus;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Wire;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Node;

/// <summary>Connects the actors of a node to the network. Passes each incoming message to the actor that handles it, and delivers messages
/// of the node to itself directly. Ignores messages from unknown nodes and from nodes that may not send them.</summary>
internal sealed class NodeLink(NodeSettings settings, INetworkPort network) : INetworkReceiver
{
    private readonly Lock _gate = new();
    private readonly NodeId _self = settings.Self;
    private readonly NodeList _validators = settings.Validators;
    private readonly NodeList _origins = settings.Origins;
    private readonly NodeList _subscribers = settings.Subscribers;

    // By validator. Several actors send at once.
    private readonly long[] _bulkBytesSent = new long[settings.Validators.Count];

    private IReadOnlyList<NodeId>? _requestedVoters;
    private AdmitValidators? _admitted;

    /// <summary>How many messages were ignored because of their sender.</summary>
    public long IgnoredCount { get; private set; }

    /// <summary>The limits of the mempool; null if the node does not admit transactions.</summary>
    public Admission.AdmissionRoom? Mempool { get; set; }

    /// <summary>What the origin tells the subscriber about the bodies that it has sent.</summary>
    public Batches.OwnBodies OwnBodies { get; } = new();

    /// <summary>What the ledger tells the actor that collects batches.</summary>
    public Ledger.LedgerProgress Progress { get; } = new();

    /// <summary>Fills the gaps of the archive; null if the node keeps none with bodies, or has no data folder.</summary>
    public Archives.GapFilling? Gaps { get; set; }

    /// <summary>Admits transactions; nobody if the node does not admit any.</summary>
    public IActorRef Admission { get; set; } = ActorRefs.Nobody;

    /// <summary>Collects transactions into batches; nobody if the node does not admit any.</summary>
    public IActorRef Batching { get; set; } = ActorRefs.Nobody;

    /// <summary>Disseminates batches; nobody if the node does not admit transactions.</summary>
    public IActorRef Origin { get; set; } = ActorRefs.Nobody;

    /// <summary>The validator; nobody on other nodes.</summary>
    public IActorRef Replica { get; private set; } = ActorRefs.Nobody;

    /// <summary>Finds the founders of the cluster before the validator starts; nobody when they are known.</summary>
    public IActorRef Founding { get; set; } = ActorRefs.Nobody;

    /// <summary>Follows the committed stream; nobody on a validator.</summary>
    public IActorRef StreamSubscriber { get; set; } = ActorRefs.Nobody;

    /// <summary>Passes the requested voters to the validator, now or once it has started.</summary>
    public void SetVoters(IReadOnlyList<NodeId> voters)
    {
        lock (_gate)
        {
            _requestedVoters = voters;
            Replica.Tell(new SetVoters(voters));
        }
    }

    /// <summary>Tells the validator how many validators all nodes know, now or once it has started.</summary>
    public void AdmitValidators(int count)
    {
        if (!settings.MayGrow || !settings.IsValidator)
            return;
        lock (_gate)
        {
            _admitted = new AdmitValidators(count);
            Replica.Tell(_admitted);
        }
    }

    /// <summary>Connects the validator after it was created.</summary>
    public void Open(IActorRef replica)
    {
        lock (_gate)
        {
            Replica = replica;
            if (_requestedVoters is { } voters)
                replica.Tell(new SetVoters(voters));
            if (_admitted is { } admitted)
                replica.Tell(admitted);
        }
    }

    /// <summary>Sends a message to another node, or delivers it directly if it is for this node.</summary>
    /// <exception cref="InvariantException">The message fits into no frame, and cannot be split.</exception>
    public SendResult Send(NodeId to, NetworkMessage message, TrafficClass trafficClass)
    {
        if (to == _self)
        {
            foreach (BatchBody body in message.Bodies)
                body.Shared();
            Receive(_self, message, trafficClass);
            return SendResult.Accepted;
        }
        long largest = settings.Frames.Of(trafficClass).Bytes;
        if (message.WireSize <= largest)
            return Transmit(to, message, trafficClass);
        return message switch
        {
            Proposal { Body: null } proposal => SendInParts(to, proposal.References, part => new Proposal(part, null), trafficClass),
            BodyPull pull => SendInParts(to, pull.References, part => new BodyPull(part), trafficClass),
            _ => throw new InvariantException(_self, $"a {message.GetType().Name} for {to} has {message.WireSize} bytes, but the largest "
                + $"frame has {largest}"),
        };
    }

    /// <summary>Bytes of all bulk messages that the network has accepted for a validator since this node started.</summary>
    public long BulkBytesSentTo(NodeId validator) => Interlocked.Read(ref _bulkBytesSent[_validators.IndexOf(validator)]);

    /// <summary>How many of <see cref="BulkBytesSentTo"/> were delivered, or lost with their connection.</summary>
    public long BulkBytesDeliveredTo(NodeId validator) =>
        BulkBytesSentTo(validator) - (validator == _self ? 0 : network.UndeliveredTo(validator));

    private SendResult Transmit(NodeId to, NetworkMessage message, TrafficClass trafficClass)
    {
        SendResult result = network.Send(to, message, trafficClass);
        if (result == SendResult.Accepted && trafficClass == TrafficClass.Bulk && _validators.IndexOf(to) is >= 0 and int place)
            Interlocked.Add(ref _bulkBytesSent[place], message.WireSize);
        return result;
    }

    /// <summary>Sends a long list of references as several messages. After a refusal the caller sends the whole list again; receivers
    /// ignore what they have.</summary>
    private SendResult SendInParts(
        NodeId to, IReadOnlyList<BatchReference> references, Func<BatchReference[], NetworkMessage> messageOf, TrafficClass trafficClass)
    {
        foreach (BatchReference[] part in references.Chunk(settings.Frames.References))
        {
            if (Transmit(to, messageOf(part), trafficClass) == SendResult.Full)
                return SendResult.Full;
        }
        return SendResult.Accepted;
    }

    /// <inheritdoc/>
    public void Receive(NodeId from, NetworkMessage message, TrafficClass trafficClass)
    {
        if (!MaySend(from, message))
        {
            IgnoredCount++;
            return;
        }
        var received = new Received(from, message);
        switch (message)
        {
            case ConsensusMessage or BodyPush or BodySkipped or Proposal:
                Replica.Tell(received);
                break;
            case BodyPull:
                (Replica.IsNobody() ? Origin : Replica).Tell(received);
                break;
            case BodyCredit or FinalNotice or ProposalRejected:
                Origin.Tell(received);
                break;
            case StreamBatch or StreamRefused:
                StreamSubscriber.Tell(received);
                break;
            case SnapshotChunk or StreamSubscribe or StreamCredit:
                (Replica.IsNobody() ? StreamSubscriber : Replica).Tell(received);
                break;
            case SnapshotProgress or ArchiveRequest:
                Replica.Tell(received);
                break;
            case DiskGenerationNotice or FoundingNotice:
                (Replica.IsNobody() ? Founding : Replica).Tell(received);
                break;
            case LeaderAnnouncement:
                if (!Origin.IsNobody())
                    Origin.Tell(received);
                if (!StreamSubscriber.IsNobody())
                    StreamSubscriber.Tell(received);
                break;
            default:
                throw new InvariantException(_self, $"no actor takes a {message.GetType().Name}");
        }
    }

    /// <inheritdoc/>
    public void Drained(NodeId peer, TrafficClass trafficClass)
    {
        var drained = new Drained(peer, trafficClass);
        if (!Origin.IsNobody())
            Origin.Tell(drained);
        if (!Replica.IsNobody())
            Replica.Tell(drained);
        if (settings.Children.Contains(peer))
            StreamSubscriber.Tell(drained);
    }

    /// <summary>Whether a node may send a message: consensus comes from validators, bodies and references from their origin or from
    /// validators, subscriptions from business and slim nodes, and the committed stream from validators or this node's parent.</summary>
    private bool MaySend(NodeId from, NetworkMessage message) => message switch
    {
        ConsensusMessage consensus => consensus.Message.From == from && _validators.Contains(from),
        BodyPush push => IsOriginOf(from, push.Body.Reference.Id) || (push.Pulled && _validators.Contains(from)),
        BodySkipped skipped => IsOriginOf(from, skipped.Id),
        Proposal proposal => IsOfOneOrigin(proposal) && proposal.References[0].Id.Origin is var origin && _origins.Contains(origin)
            && (from == origin || _validators.Contains(from)),
        StreamSubscribe or StreamCredit => (settings.IsValidator ? _subscribers : settings.Children).Contains(from),
        StreamBatch or StreamRefused => (from == settings.Parent && !from.IsNone) || _validators.Contains(from),
        ArchiveRequest => settings.IsValidator && settings.Archives.Contains(from),
        SnapshotProgress => _subscribers.Contains(from) || _validators.Contains(from),
        _ => _validators.Contains(from),
    };

    private bool IsOriginOf(NodeId from, BatchId id) => from == id.Origin && _origins.Contains(from);

    private static bool IsOfOneOrigin(Proposal proposal)
    {
        for (int i = 1; i < proposal.References.Count; i++)
        {
            if (proposal.References[i].Id.Origin != proposal.References[0].Id.Origin)
                return false;
        }
        return proposal.References.Count > 0;
    }
}
