using Aurigraph.Experiment;
using Aurigraph.Experiment.Faults;
using Aurigraph.Live.Network.Shaping;
using Aurigraph.Units;

namespace Aurigraph.Testbed.Faults;

/// <summary>The network faults that are in force in a live run. If several degrade the same link, the newest counts for each of its
/// properties, as in a simulation.</summary>
internal sealed class NetworkFaults(Deployment deployment)
{
    private readonly List<Func<NodeId, NodeId, bool>> _cuts = [];
    private readonly List<(LinkFault Fault, LinkPaths Paths, Duration End)> _links = [];

    /// <summary>Cuts all paths for which a condition on sender and receiver holds.</summary>
    /// <returns>Ends the cut.</returns>
    public Action Cut(Func<NodeId, NodeId, bool> isCut)
    {
        _cuts.Add(isCut);
        return () => _cuts.Remove(isCut);
    }

    /// <summary>Degrades a link.</summary>
    /// <param name="fault">The fault.</param>
    /// <param name="paths">The paths that it hits.</param>
    /// <param name="now">Time since the start of the run.</param>
    /// <returns>Ends the fault.</returns>
    public Action Degrade(LinkFault fault, LinkPaths paths, Duration now)
    {
        (LinkFault, LinkPaths, Duration) entry = (fault, paths, now + fault.For);
        _links.Add(entry);
        return () => _links.Remove(entry);
    }

    /// <summary>Returns what the faults do to the connections of a node.</summary>
    public IReadOnlyList<PathRule> RulesOf(NodeId node, Duration now) =>
        [.. deployment.AllNodes.Where(p => p != node).Select(p => RuleOf(node, p, now)).Where(r => r.HasEffect)];

    private PathRule RuleOf(NodeId node, NodeId peer, Duration now)
    {
        (Duration? latency, double? loss, Bandwidth bandwidth, Duration end) = LinkBetween(node, peer);
        return new PathRule(
            peer, IsCut(node, peer), IsCut(peer, node), latency, LinkBetween(peer, node).Latency, loss, bandwidth,
            Duration.Max(Duration.Zero, end - now));
    }

    private bool IsCut(NodeId from, NodeId to) => _cuts.Exists(c => c(from, to));

    private (Duration? Latency, double? Loss, Bandwidth Bandwidth, Duration End) LinkBetween(NodeId from, NodeId to)
    {
        (Duration? latency, double? loss, Bandwidth bandwidth, Duration end) = (null, null, Bandwidth.Unlimited, Duration.Zero);
        foreach ((LinkFault fault, _, Duration faultEnd) in _links.Where(l => l.Paths.Has(from, to)))
        {
            latency = fault.Latency ?? latency;
            loss = fault.Loss ?? loss;
            bandwidth = fault.Bandwidth ?? bandwidth;
            if (fault.Loss is not null || fault.Bandwidth is not null)
                end = faultEnd;
        }
        return (latency, loss, bandwidth, end);
    }
}
