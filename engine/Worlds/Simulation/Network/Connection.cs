using Aurigraph.Node.Ports;
using Aurigraph.Simulation.Cores;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Network;

/// <summary>
/// One class of traffic from one incarnation of a node to one of another. Messages stay in order.
/// <para>A message passes these stages: send buffer, batching and compression if enabled, the sender's CPU cost, window and pace, the
/// sender's NIC, a shared link if there is one, latency, the receiver's NIC, the receiver's CPU cost, and delivery. Within a container or a
/// host, the local lane replaces NICs and link. A stage that takes no time posts no event. The stages overlap: a lane starts on a piece so
/// early that, if it is free, it ends with the piece's last byte.</para>
/// <para>Not modelled: connection set-up, slow start, headers beyond a message's size, credits as traffic.</para>
/// </summary>
internal sealed partial class Connection : IKernelEvent
{
    private const int KindBits = 4;
    private const long KindMask = (1 << KindBits) - 1;

    private readonly VirtualNetwork _network;
    private readonly Kernel _kernel;
    private readonly NodeIncarnation _from;
    private readonly NodeIncarnation _to;
    private readonly NetworkPath _path;
    private readonly TrafficClass _class;
    private readonly SendWindow _window;
    private readonly LaneFlow _egress;
    private readonly LaneFlow? _link;
    private readonly LaneFlow? _ingress;
    private MessageQueue _messages = new();
    private bool _senderClosed;
    private bool _receiverClosed;

    internal Connection(VirtualNetwork network, NodeIncarnation from, NodeIncarnation to, NetworkPath path, TrafficClass trafficClass)
    {
        (_network, _kernel, _from, _to, _path, _class) = (network, network.Kernel, from, to, path, trafficClass);
        Buffer = new SendBuffer(this, network, from, trafficClass);
        _window = new SendWindow(this, network, from, path, trafficClass);
        NetworkHost sender = from.Node.Container.Host;
        Lane ingress = to.Node.Container.Host.IngressLane;
        _egress = new LaneFlow(this, LaneStage.Egress, path.IsLocal ? sender.LocalLane : sender.EgressLane, trafficClass);
        _link = path.Link is { } link ? new LaneFlow(this, LaneStage.Link, link, trafficClass) : null;
        _ingress = path.IsLocal || ingress.IsUnlimited ? null : new LaneFlow(this, LaneStage.Ingress, ingress, trafficClass);
    }

    /// <summary>Whether no message is queued or in transit.</summary>
    internal bool IsEmpty => _messages.Head == _messages.Tail && Buffer.Gathered == 0;

    /// <summary>Whether both nodes are up.</summary>
    internal bool IsOpen => !_senderClosed && !_receiverClosed;

    /// <summary>The buffer that takes the sender's messages.</summary>
    internal SendBuffer Buffer { get; }

    /// <summary>Bytes that are queued, or sent and not credited. The sender's memory is charged for them before compression, so that size
    /// counts.</summary>
    internal long Undelivered()
    {
        _window.Collect(_kernel.Now);
        return _network.BeforeCompression(Buffer.Bytes + _window.Used);
    }

    /// <summary>Messages that were sent and neither delivered nor lost, and their bytes.</summary>
    internal (long Messages, long Bytes) InTransit => (_messages.Count, _messages.Bytes);

    /// <summary>Checks that the send buffer holds exactly the bytes that are not sent yet, and that the window is occupied only by messages
    /// in transit and by credits on their way back.</summary>
    /// <exception cref="InvariantException">Bytes are missing or counted twice.</exception>
    internal void CheckConservation()
    {
        long unsent = _messages.End - _egress.Served;
        long sent = _messages.Bytes - unsent;
        long uncredited = _window.Used - _window.Returning;
        if (Buffer.Bytes == unsent + Buffer.GatheredBytes && uncredited >= 0 && uncredited <= sent)
            return;
        throw new InvariantException(
            $"{_class} connection from {_from.Node} to {_to.Node}: the send buffer counts {Buffer.Bytes} bytes, but {unsent} are unsent " +
            $"and {Buffer.GatheredBytes} wait to be batched. {_window.Used} bytes occupy the window, but {_window.Returning} bytes of " +
            $"credits are returning and {sent} bytes of messages are in transit.");
    }

    void IKernelEvent.Fire(long argument)
    {
        long value = argument >> KindBits;
        switch ((ConnectionEvent)(argument & KindMask))
        {
            case ConnectionEvent.SendPaid:
                OnSendPaid();
                break;
            case ConnectionEvent.SendHandedOver:
                OnSendHandedOver();
                break;
            case ConnectionEvent.GateOpens:
                OnGateOpens();
                break;
            case ConnectionEvent.MessageAtIngress:
                OnPieceAtIngress(value, hasPassed: true);
                break;
            case ConnectionEvent.PieceAtLink:
                OnPieceAtLink(value);
                break;
            case ConnectionEvent.PieceAtIngress:
                OnPieceAtIngress(value, hasPassed: false);
                break;
            case ConnectionEvent.MessageArrived:
                OnMessageArrived(value);
                break;
            case ConnectionEvent.MessageReceived:
                OnMessageReceived(value);
                break;
            case ConnectionEvent.ReceivePaid:
                OnReceivePaid();
                break;
            case ConnectionEvent.DrainedNotice:
                OnDrainedNotice();
                break;
            case ConnectionEvent.RepairDue:
                OnRepairDue();
                break;
            case ConnectionEvent.GatheringEnds:
                Buffer.OnGatheringEnds(value);
                break;
            default:
                Buffer.OnMemoryRetry();
                break;
        }
    }

    private void OnDrainedNotice()
    {
        if (!_senderClosed)
            _from.Receiver.Drained(_to.Node.Id, _class);
    }

    private CoreClass CoreClass => _class == TrafficClass.Control ? CoreClass.Control : CoreClass.Handler;

    /// <summary>Posts an event of the connection.</summary>
    internal void Post(VirtualTime at, ConnectionEvent kind, long value = 0) => _kernel.PostAt(at, this, Argument(kind, value));

    private static long Argument(ConnectionEvent kind, long value = 0) => (value << KindBits) | (long)kind;

    /// <summary>Charges CPU time to a node.</summary>
    private void Charge(NetworkNode node, Duration cost, ConnectionEvent completion) =>
        node.Cores.Submit(CoreClass, node.IndexInContainer, cost, this, Argument(completion));
}
