using Akka.Actor;
using Aurigraph.Node.Admission;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Operations;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Wire;
using Aurigraph.Ordering.Batches;
using Aurigraph.Simulation.Actors;
using Aurigraph.Simulation.Time;

namespace Aurigraph.Node.Tests.Harness;

/// <summary>One node in virtual time whose peers are played by the test.</summary>
internal sealed class NodeBench : IDisposable
{
    private readonly VirtualActorSystem _actors;
    private NodeEntry? _entry;
    private IActorRef? _actor;
    private int _starts;

    public NodeBench(NodeSettings settings, bool start = true)
    {
        Settings = settings;
        _actors = VirtualActorSystem.Create(Kernel);
        Network = new RecordedNetwork(settings.Self, Kernel);
        Log = new InMemoryLogStore(Kernel);
        if (start)
            Start();
    }

    public NodeSettings Settings { get; }

    public Kernel Kernel { get; } = new();

    public RecordedNetwork Network { get; }

    public InMemoryLogStore Log { get; }

    public InMemoryStateStore State { get; } = new();

    public CountedArchive Archive { get; } = new();

    public ControlledCompute Compute { get; } = new();

    public CountedMemory Memory { get; private set; } = new();

    public RecordedProbe Probe { get; } = new();

    public RecordedClients Clients { get; } = new();

    public IAdmissionRoom Room => _entry!;

    /// <summary>The other validators.</summary>
    public IEnumerable<NodeId> Peers => Settings.Validators.Where(v => v != Settings.Self);

    /// <summary>Starts the node with a new incarnation.</summary>
    /// <param name="wanted">The requested voters, set before any actor of the node starts.</param>
    public void Start(IReadOnlyList<NodeId>? wanted = null)
    {
        Memory = new CountedMemory();
        _entry = new NodeEntry(Settings, new NodePorts
        {
            Network = Network,
            Log = Log,
            State = State,
            Archive = Archive,
            Compute = Compute,
            Memory = Memory,
            Clock = new KernelClock(Kernel),
            Generator = new SeededGenerator(7).Derive("incarnation", ++_starts),
            Probe = Probe,
            Clients = Clients,
        });
        if (wanted is not null)
            _entry.SetVoters(wanted);
        _actor = _actors.System.ActorOf(_entry.Props, $"{Settings.Self}.{_starts}");
        Settle();
    }

    public void Crash()
    {
        Log.Crash();
        _actors.System.Stop(_actor);
        Settle();
    }

    public void Submit(TransactionGroup group)
    {
        _entry!.Submit(group);
        Settle();
    }

    public void Operate(StoreOperation operation, long attempt = 1)
    {
        _entry!.Operate(new OperationRequest(operation, attempt));
        Settle();
    }

    public void SetVoters(IReadOnlyList<NodeId> voters)
    {
        _entry!.SetVoters(voters);
        Settle();
    }

    public void Receive(NodeId from, NetworkMessage message, TrafficClass trafficClass = TrafficClass.Control)
    {
        _entry!.Receiver.Receive(from, message, trafficClass);
        Settle();
    }

    /// <summary>Delivers messages that are all in the inbox before the first is processed.</summary>
    public void ReceiveTogether(NodeId from, params ReadOnlySpan<NetworkMessage> messages)
    {
        foreach (NetworkMessage message in messages)
            _entry!.Receiver.Receive(from, message, TrafficClass.Control);
        Settle();
    }

    public void Receive(ProtocolMessage message) => Receive(message.From, new ConsensusMessage(message));

    public void Connected(NodeId peer)
    {
        _entry!.Connected(peer);
        Settle();
    }

    public void Drained(NodeId peer, TrafficClass trafficClass)
    {
        Network.Full.Remove((peer, trafficClass));
        _entry!.Receiver.Drained(peer, trafficClass);
        Settle();
    }

    /// <summary>Runs everything that is due now.</summary>
    public void Settle() => Kernel.RunUntil(Kernel.Now);

    public void Run(double milliseconds) => Kernel.RunUntil(Kernel.Now + Duration.FromMilliseconds(milliseconds));

    /// <summary>Completes held writes.</summary>
    public void ReleaseAll()
    {
        Log.ReleaseAll();
        Settle();
    }

    /// <summary>Returns the sent messages of one type, in order.</summary>
    public List<T> Sent<T>(NodeId? to = null)
        where T : NetworkMessage => [.. Network.Sent.Where(s => to is null || s.To == to).Select(s => s.Message).OfType<T>()];

    /// <summary>Returns the sent consensus messages of one type, in order.</summary>
    public List<T> SentText<T>(NodeId? to = null)
        where T : ProtocolMessage => [.. Sent<ConsensusMessage>(to).Select(m => m.Message).OfType<T>()];

    /// <summary>Returns the IDs of the batches in appends to a peer, in order and without repetitions.</summary>
    public List<BatchId> Ordered(NodeId peer) =>
        [.. SentText<AppendRequest>(peer).SelectMany(a => a.Entries.ToArray()).Select(e => e.Payload).OfType<BatchPayload>()
            .Select(p => p.Reference.Id).Distinct()];

    /// <summary>Clears the sent messages.</summary>
    public void Forget() => Network.Sent.Clear();

    /// <summary>Checks that no actor reported an error and the node did not stop.</summary>
    public void AssertSound()
    {
        Assert.Empty(Probe.Failures);
        Assert.Null(_actors.FirstError?.Cause);
    }

    public void Dispose() => _actors.Dispose();
}
