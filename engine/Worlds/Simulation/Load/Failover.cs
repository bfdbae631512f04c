using Aurigraph.Experiment;
using Aurigraph.Node.Batches;
using Aurigraph.Simulation.Time;
using Aurigraph.Simulation.World;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Load;

/// <summary>A gateway that gives the submissions of an admitting node to the others in turn while that node is out. A node is out from
/// <see cref="GatewayChecks.FailoverDelay"/> after a crash, or once it has failed enough checks of its readiness. It is back when it has
/// passed enough of them.</summary>
internal sealed class Failover : IKernelEvent
{
    private readonly Kernel _kernel;
    private readonly Backend[] _backends;
    private readonly Dictionary<NodeId, Backend> _byId;
    private readonly Duration _interval;
    private int _turn;

    /// <summary>Starts with all nodes in use.</summary>
    /// <param name="kernel">Provides time and events.</param>
    /// <param name="experiment">The experiment.</param>
    /// <param name="origins">The admitting nodes.</param>
    public Failover(Kernel kernel, ExperimentDefinition experiment, SimulatedNode[] origins)
    {
        (_kernel, _interval) = (kernel, GatewayChecks.Interval * experiment.Live.Slowdown);
        _backends = [.. origins.Select(node => new Backend(node, GatewayChecks.FailoverDelay * experiment.Live.Slowdown))];
        _byId = _backends.ToDictionary(backend => backend.Node.Id);
        if (ChecksReadiness(experiment))
            kernel.PostAfter(_interval, this);
    }

    /// <summary>Whether the gateway of an experiment checks readiness. A run without faults saves the messages of that protocol.</summary>
    public static bool ChecksReadiness(ExperimentDefinition experiment) => experiment is { Workload.FailsOver: true, Faults.Count: > 0 };

    /// <summary>Submits to a node, or to another while it is out. If all are out, the node gets the transactions anyway.</summary>
    public void Submit(NodeId id, TransactionGroup group)
    {
        Backend backend = _byId[id];
        for (int tried = 0; backend.IsOut && tried < _backends.Length; tried++)
        {
            _turn = (_turn + 1) % _backends.Length;
            backend = _backends[_turn].IsOut ? backend : _backends[_turn];
        }
        backend.Node.Submit(group);
    }

    /// <summary>Checks all nodes.</summary>
    public void Fire(long argument)
    {
        foreach (Backend backend in _backends)
            backend.Check();
        _kernel.PostAfter(_interval, this);
    }

    private sealed class Backend(SimulatedNode node, Duration crashDelay)
    {
        private bool _hasFailed;

        // Checks in a row whose result differs from that.
        private int _contrary;

        public SimulatedNode Node => node;

        public bool IsOut => _hasFailed || IsKnownDown;

        private bool IsKnownDown => !node.IsUp && (node.TimeSinceCrash is not { } down || down >= crashDelay);

        public void Check()
        {
            if (node.Peers is not { } peers)
            {
                (_hasFailed, _contrary) = (IsOut, 0);
                return;
            }
            bool fails = node.Container.Cores.IsPaused(node.Index) || peers.Readiness.Judge().NotReady is not null;
            _contrary = fails == _hasFailed ? 0 : _contrary + 1;
            if (_contrary >= (_hasFailed ? GatewayChecks.Passes : GatewayChecks.Failures))
                (_hasFailed, _contrary) = (fails, 0);
        }
    }
}
