using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Worlds.Clients;

/// <summary>A gateway that gives the submissions of an admitting node to the others in turn while that node is out. A node is out once it
/// has failed enough checks of its readiness, and at the latest <see cref="GatewayChecks.FailoverDelay"/> after a crash. It is back when
/// it has passed enough checks.</summary>
internal sealed class Failover
{
    private readonly IClientClock _time;
    private readonly Backend[] _backends;
    private readonly Dictionary<NodeId, Backend> _byId;
    private readonly Duration _interval;
    private int _turn;

    /// <summary>Starts with all nodes in use.</summary>
    /// <param name="time">Provides time.</param>
    /// <param name="network">Answers the checks.</param>
    /// <param name="nodes">The admitting nodes.</param>
    /// <param name="slowdown">The factor of a scale model; at least 1.</param>
    public Failover(IClientClock time, IClientNetwork network, IEnumerable<NodeId> nodes, double slowdown)
    {
        (_time, _interval) = (time, GatewayChecks.Interval * slowdown);
        _backends = [.. nodes.Select(node => new Backend(node, network, GatewayChecks.FailoverDelay * slowdown))];
        _byId = _backends.ToDictionary(backend => backend.Node);
        if (network.ChecksReadiness)
            time.After(_interval, CheckAll);
    }

    /// <summary>Raised when the checks take a node out. The gateway then ends the connections to it.</summary>
    public event Action<NodeId>? WentOut;

    /// <summary>Returns a node, or another while it is out. If all are out, it is the node itself.</summary>
    public NodeId Choose(NodeId id)
    {
        Backend backend = _byId[id];
        for (int tried = 0; backend.IsOut && tried < _backends.Length; tried++)
        {
            _turn = (_turn + 1) % _backends.Length;
            backend = _backends[_turn].IsOut ? backend : _backends[_turn];
        }
        return backend.Node;
    }

    private void CheckAll()
    {
        foreach (Backend backend in _backends)
        {
            bool wasOut = backend.IsOut;
            backend.Check();
            if (backend.IsOut && !wasOut)
                WentOut?.Invoke(backend.Node);
        }
        _time.After(_interval, CheckAll);
    }

    private sealed class Backend(NodeId node, IClientNetwork network, Duration crashDelay)
    {
        private bool _hasFailed;

        // Checks in a row whose result differs from that.
        private int _contrary;

        public NodeId Node => node;

        public bool IsOut => _hasFailed || network.DownFor(node) >= crashDelay;

        public void Check()
        {
            if (network.IsReady(node) is not { } isReady)
            {
                (_hasFailed, _contrary) = (IsOut, 0);
                return;
            }
            _contrary = isReady == _hasFailed ? _contrary + 1 : 0;
            if (_contrary >= (_hasFailed ? GatewayChecks.Passes : GatewayChecks.Failures))
                (_hasFailed, _contrary) = (!isReady, 0);
        }
    }
}
