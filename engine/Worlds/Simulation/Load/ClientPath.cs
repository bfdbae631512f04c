using Aurigraph.Experiment;
using Aurigraph.Node.Batches;
using Aurigraph.Simulation.Network;
using Aurigraph.Simulation.Threads;
using Aurigraph.Simulation.Time;
using Aurigraph.Simulation.World;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Load;

/// <summary>The way of submissions in a public protocol, from the clients to the loop of one node.
/// <para>Model. A submission passes the load driver if that shares a host with nodes, a gateway if its cores are stated, the NIC, and
/// the threads that serve requests. Each stage also pays for the replies and for the later question about the status. Clients keep only
/// <see cref="ClientTraffic.WaitingMax"/> transactions on the way, so the slowest stage sets the pace of all.</para></summary>
internal sealed class ClientPath
{
    /// <summary>Guess: after so many single transactions, a process has done all but 1 / e of its compiling for them.</summary>
    private const double CompileTransactions = 10_000;

    private readonly WorldParts _world;
    private readonly ClientTraffic _traffic;
    private readonly NodeThreads _threads;
    private readonly Action<TransactionGroup> _arrive;
    private readonly Func<NodeCost, double, double> _price;
    private readonly Action<Passage>[] _stages;
    private readonly int _waitingMax;
    private readonly int _nodesInProcess;
    private readonly Warmth _warmth = new();

    // Oldest first. They reach the node in this order.
    private readonly Queue<Passage> _underWay = new();
    private VirtualTime _lastSent;
    private double _uncompiled;
    private long _gatewayTurn;

    /// <summary>Lays out the stages.</summary>
    /// <param name="world">A world whose clients use a public protocol.</param>
    /// <param name="container">The container of the node.</param>
    /// <param name="threads">The threads of the node.</param>
    /// <param name="arrive">Gets each submission at the end of its way.</param>
    public ClientPath(WorldParts world, SimulatedContainer container, NodeThreads threads, Action<TransactionGroup> arrive)
    {
        (_world, _traffic, _threads, _arrive) = (world, world.Traffic!, threads, arrive);
        _price = (cost, amount) => threads.Meter.Cost(cost, amount);
        _waitingMax = ClientTraffic.WaitingMax(world.Experiment);
        _nodesInProcess = container.Definition.Nodes.Count / container.Definition.Processes;
        _uncompiled = world.Experiment.StartsCold && _traffic.Polls ? 1 : 0;
        List<Action<Passage>> stages = [];
        if (world.Driver is { } driver)
            stages.Add(passage => driver.Send(_traffic, passage.Count, passage.WakeUps, passage));
        if (_traffic.GatewayCores is not null)
            stages.Add(passage => world.Gateways.Serving(_gatewayTurn++).Pass(_traffic.GatewayNs(passage.Count), passage));
        if (_traffic.PassesNicOf(container.Definition))
        {
            NetworkHost host = container.Network.Host;
            ClientFlow requests = new(world.Kernel, host.IngressLane), replies = new(world.Kernel, host.EgressLane);
            stages.Add(passage => requests.Send(_traffic.BytesIn(passage.Count), passage));
            stages.Add(passage => replies.Send(_traffic.BytesOut(passage.Count), passage));
        }
        _stages = [.. stages, Serve];
    }

    /// <summary>The transactions on the way.</summary>
    public int Waiting { get; private set; }

    /// <summary>How many more the clients would send now.</summary>
    public int Room => _waitingMax - Waiting;

    /// <summary>Starts a submission that fits into <see cref="Room"/>.</summary>
    public void Send(TransactionGroup group)
    {
        var passage = new Passage(this, group, WakeUps());
        _lastSent = _world.Kernel.Now;
        _underWay.Enqueue(passage);
        Waiting += group.Count;
        passage.Fire(0);
    }

    /// <summary>Passes on all that is on the way, because the node has crashed or the load is over.</summary>
    public void Flush()
    {
        foreach (Passage passage in _underWay)
            passage.IsOver = true;
        Deliver();
    }

    /// <summary>Threads wake for a submission, unless they are still at an earlier one. They wake again for the question about its status,
    /// or else twice for each batch of the node: when it is final, and when it is executed.</summary>
    private double WakeUps()
    {
        double batches = Math.Min(1, (_world.Kernel.Now - _lastSent).Seconds / Math.Max(1e-9, _world.Experiment.Batching.MaxDelay.Seconds));
        return _underWay.Count > 0 ? 0 : 1 + (_traffic.Polls ? 1 : 2 * batches);
    }

    private void Serve(Passage passage)
    {
        (ExperimentDefinition experiment, WorkMeter meter) = (_world.Experiment, _threads.Meter);
        double wakeUps = _threads.HasIdleCore ? passage.WakeUps : 0;
        double cost = _traffic.ServingNs(passage.Count, _price) + meter.Cost(NodeCost.RequestWakeUp, wakeUps)
            + meter.ColdCost(NodeCost.ColdRequest, wakeUps * _warmth.Run(_world.Kernel.Now));
        cost += meter.Cost(NodeCost.UncompiledPerRequest, passage.Count * _uncompiled);
        _uncompiled *= DeterministicMath.Exp(-(double)passage.Count * _nodesInProcess / CompileTransactions);
        meter.AllocatedBytes += _traffic.Allocated(passage.Count, _price);
        if (_traffic.Polls && experiment.Crypto.Scheme != SignatureScheme.None)
        {
            cost += passage.Count * experiment.Costs.VerifySignatureNs;
            meter.Count(Operation.VerifySignature, passage.Count);
        }

        Duration time = WorkMeter.Time(Math.Max(1, cost));
        int parallelism = (int)Math.Clamp(cost / Granularity.PieceNanosecondsMin(experiment.Costs), 1, passage.Count);
        if (_traffic.Polls)
            _threads.Pools.Requests.Submit(_threads.Index, time, parallelism, passage, 0);
        else
            _threads.Pools.Requests.SubmitOfStream(_threads.Index, time, experiment.Costs.Quantum, passage);
    }

    private void Deliver()
    {
        while (_underWay.TryPeek(out Passage? oldest) && oldest.IsOver)
        {
            Waiting -= _underWay.Dequeue().Count;
            oldest.Group.IsVerified = _traffic.Polls;
            if (_traffic.Polls && _threads.IsUp)
                _threads.Charge(NodeCost.StatusPerTransaction, oldest.Count);
            _arrive(oldest.Group);
        }
    }

    /// <summary>A submission on its way. It fires to enter the next stage.</summary>
    private sealed class Passage(ClientPath path, TransactionGroup group, double wakeUps) : IKernelEvent
    {
        private int _stage;

        public TransactionGroup Group => group;

        public int Count => group.Count;

        public double WakeUps => wakeUps;

        public bool IsOver { get; set; }

        public void Fire(long argument)
        {
            IsOver |= _stage == path._stages.Length;
            if (IsOver)
                path.Deliver();
            else
                path._stages[_stage++](this);
        }
    }
}
