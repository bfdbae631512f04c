using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Load;

/// <summary>The gateways that a scenario places, and how clients are spread over them. Without any, clients always reach their nodes.
/// <para>Model. The submissions for each node take the gateways in turn. Those of a lost gateway are rejected. Clients that fail over give
/// it up after <see cref="GatewayChecks.SwitchDelay"/>, and return as soon as it is back. Clients that send again must keep their
/// transfers in order, so all those of one node depend on the same gateway.</para>
/// <para>Not modelled: the latency to a gateway, its NIC, and the loss of requests and answers that are inside it when it
/// stops.</para></summary>
internal sealed class SimulatedGateways
{
    private readonly SimulatedGateway[] _all;
    private readonly NodeMap<long> _turns = new();
    private readonly bool _keepsOrder;
    private readonly Duration? _switchDelay;

    public SimulatedGateways(Kernel kernel, ExperimentDefinition experiment)
    {
        var traffic = ClientTraffic.Of(experiment);
        _all = [.. experiment.Deployment.GatewayHosts.Select(host => new SimulatedGateway(kernel, host, traffic?.GatewayCoresOn(host)))];
        _keepsOrder = experiment.Workload.Resends;
        _switchDelay = experiment.Workload.FailsOver ? GatewayChecks.SwitchDelay * experiment.Live.Slowdown : null;
    }

    /// <summary>All gateways, in the order of the scenario.</summary>
    public IReadOnlyList<SimulatedGateway> All => _all;

    /// <summary>The gateways that were ever lost, the earliest first.</summary>
    public IReadOnlyList<LostGateway> Lost => [.. _all.Select(gateway => gateway.Loss).OfType<LostGateway>().OrderBy(loss => loss.Seconds)];

    private bool AreAllUp => Array.TrueForAll(_all, gateway => gateway.IsUp);

    /// <summary>The gateways on some hosts.</summary>
    public SimulatedGateway[] On(IReadOnlyList<string> hosts) => [.. _all.Where(gateway => hosts.Contains(gateway.Host))];

    /// <summary>Takes the turn of a submission to a node. Returns the lost gateway at which it fails; null if it gets through.</summary>
    public SimulatedGateway? FailingSubmission(NodeId node) =>
        _keepsOrder ? FailingStream(node) : AreAllUp ? null : Failing(_turns.At(node)++);

    /// <summary>Whether queries fail at a lost gateway.</summary>
    /// <param name="turn">Counts the groups of queries to one node.</param>
    public bool FailsQueries(long turn) => !AreAllUp && Failing(turn) is not null;

    /// <summary>The lost gateway that keeps clients who send again from a node; null if there is none, and for other clients.</summary>
    public SimulatedGateway? FailingStream(NodeId node) => _keepsOrder && !AreAllUp ? Failing(node.Number - 1) : null;

    /// <summary>The gateway that does the work for a submission that got through. There must be at least one.</summary>
    /// <param name="turn">Counts the submissions to one node.</param>
    public SimulatedGateway Serving(long turn)
    {
        SimulatedGateway[] up = AreAllUp ? _all : Array.FindAll(_all, gateway => gateway.IsUp);
        // The last gateway may have stopped while the submission was still in the load driver.
        return up.Length > 0 ? up[turn % up.Length] : _all[0];
    }

    private SimulatedGateway? Failing(long turn)
    {
        SimulatedGateway chosen = _all[turn % _all.Length];
        if (IsGivenUp(chosen) && Array.FindAll(_all, gateway => !IsGivenUp(gateway)) is { Length: > 0 } left)
            chosen = left[turn / _all.Length % left.Length];
        return chosen.IsUp ? null : chosen;
    }

    private bool IsGivenUp(SimulatedGateway gateway) => gateway.DownFor >= _switchDelay;
}
