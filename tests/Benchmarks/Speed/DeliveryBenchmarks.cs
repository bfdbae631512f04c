using Akka.Actor;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Wire;
using Aurigraph.Scenarios;
using Aurigraph.Simulation.Actors;
using Aurigraph.Simulation.Cores;
using Aurigraph.Simulation.Network;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;
using BenchmarkDotNet.Attributes;

namespace Aurigraph.Benchmarks.Speed;

/// <summary>Measures one traced delivery on ever longer paths. 64 actors pass 1,024 messages around a ring.</summary>
[MemoryDiagnoser(displayGenColumns: false)]
public class DeliveryBenchmarks
{
    private const int Deliveries = 1_000_000;
    private const int Actors = 64;
    private const int Pending = 1_024;

    private static readonly NetworkMessage Message = new StreamCredit(LogIndex.Zero);

    private readonly BareLoop _bare = new(Pending);
    private readonly DelayTable _delays = new();
    private readonly List<Station> _stations = [];
    private readonly Kernel _kernel = new();
    private Action<Station> _pass = null!;
    private long _left;

    /// <summary>Creates the actors, each with two cores on the networks of Option B.</summary>
    [GlobalSetup]
    public void Start()
    {
        _kernel.RunUntil(VirtualTime.Zero);
        ActorSystem system = VirtualActorSystem.Create(_kernel, new Trace()).System;
        NetworkModels.NetworkModel model = ScenarioReader.Read("option-b", []).Experiment!.Network;
        var free = new VirtualNetwork(_kernel, model, new SeededGenerator(1), new MessageCosts(0, 0));
        var paid = new VirtualNetwork(_kernel, model, new SeededGenerator(1), new MessageCosts(2_000, 0));
        var settings = new CorePoolSettings { Cores = 2, Quantum = Duration.FromSeconds(1), ProcessOfNode = [0] };
        for (int i = 1; i <= Actors; i++)
            _stations.Add(new Station(NodeId.Validator(i), new CorePool(_kernel, settings), free, paid));
        foreach (Station station in _stations)
        {
            station.Next = _stations[station.Id.Number % Actors];
            station.Actor = system.ActorOf(Props.Create(() => new Relay(this, station)));
        }
        _kernel.RunUntil(new VirtualTime(1));
    }

    /// <summary>One event of a bare heap loop.</summary>
    [Benchmark(Baseline = true, OperationsPerInvoke = Deliveries)]
    public void BarePriorityQueue() => _bare.Run(Deliveries);

    /// <summary>From actor to actor at the same instant: one event.</summary>
    [Benchmark(OperationsPerInvoke = Deliveries)]
    public void Mailbox() => Run(from => from.Next.Fire(0));

    /// <summary>After a delay: two events.</summary>
    [Benchmark(OperationsPerInvoke = Deliveries)]
    public void QueueAndMailbox() => Run(from => _kernel.PostAfter(new Duration(_delays.Next()), from.Next));

    /// <summary>After work on a core: two events.</summary>
    [Benchmark(OperationsPerInvoke = Deliveries)]
    public void CorePoolAndMailbox() => Run(from => from.Cores.Submit(CoreClass.Handler, 0, new Duration(_delays.Next()), from.Next));

    /// <summary>Through two NICs, without CPU costs: at least three events.</summary>
    [Benchmark(OperationsPerInvoke = Deliveries)]
    public void NetworkHop() => Run(from => from.Free.Send(from.Next.Id, Message, TrafficClass.Control));

    /// <summary>Through the sender's cores, two NICs and the receiver's cores: at least five events.</summary>
    [Benchmark(OperationsPerInvoke = Deliveries)]
    public void FullPath() => Run(from => from.Paid.Send(from.Next.Id, Message, TrafficClass.Control));

    private void Run(Action<Station> pass)
    {
        (_pass, _left) = (pass, Deliveries);
        for (int i = 0; i < Pending; i++)
            _stations[i % Actors].Fire(0);
        _kernel.RunUntil(VirtualTime.Never);
    }

    private sealed class Station : IKernelEvent, INetworkReceiver
    {
        public Station(NodeId id, CorePool cores, VirtualNetwork free, VirtualNetwork paid)
        {
            (Id, Cores) = (id, cores);
            (Free, Paid) = (Connect(free), Connect(paid));
        }

        public NodeId Id { get; }

        public CorePool Cores { get; }

        public INetworkPort Free { get; }

        public INetworkPort Paid { get; }

        public Station Next { get; set; } = null!;

        public IActorRef Actor { get; set; } = null!;

        public void Fire(long argument) => Actor.Tell(Message, ActorRefs.NoSender);

        public void Receive(NodeId from, NetworkMessage message, TrafficClass trafficClass) => Fire(0);

        public void Drained(NodeId peer, TrafficClass trafficClass) => throw new InvalidOperationException("A message was refused.");

        private INetworkPort Connect(VirtualNetwork network)
        {
            network.AddNode(Id, network.AddContainer(Id.ToString(), Cores), 0, null);
            return network.Connect(Id, this, null);
        }
    }

    private sealed class Relay(DeliveryBenchmarks owner, Station station) : UntypedActor
    {
        protected override void OnReceive(object message)
        {
            if (owner._left-- > 0)
                owner._pass(station);
        }
    }
}
