using System.Runtime.CompilerServices;
using Aurigraph.Experiment;
using Aurigraph.NetworkModels;
using Aurigraph.Units;

namespace Aurigraph.Live.Network.Shaping;

/// <summary>The network of a scenario, as routes for real connections. Nodes on one host, or in one container without a host, use the local
/// link. Others use both NICs and the link between their places.</summary>
internal sealed class EmulatedNetwork
{
    private static readonly ConditionalWeakTable<Deployment, EmulatedNetwork> OfProcess = [];

    private readonly NetworkModel _model;
    private readonly Deployment _deployment;

    /// <summary>Nodes and regions, in the same order in every process. A link has a line for each direction between two of them.</summary>
    private readonly List<string> _places;

    /// <summary>Each has three lines: out, in and local.</summary>
    private readonly List<string> _hosts;

    private readonly LineTable _lines;

    private EmulatedNetwork(ExperimentDefinition experiment, string? file)
    {
        (_model, _deployment) = (experiment.Network, experiment.Deployment);
        _places = [.. _deployment.AllNodes.Select(n => n.ToString()), .. _deployment.Places];
        _hosts = [.. _deployment.Containers.Select(HostOf).Distinct()];
        _lines = new LineTable(SharedLine.Cells * ((3L * _hosts.Count) + ((long)_places.Count * _places.Count)), file);
    }

    /// <summary>Returns the network for the nodes of an experiment in this process; null unless it is to be emulated.</summary>
    /// <param name="experiment">The experiment.</param>
    /// <param name="file">Through this file, processes share bandwidths; null if only the nodes of this process do.</param>
    public static EmulatedNetwork? Of(ExperimentDefinition experiment, string? file) => experiment.Live.EmulateNetwork
        ? OfProcess.GetValue(experiment.Deployment, _ => new EmulatedNetwork(experiment, file))
        : null;

    /// <summary>The link from one node to another; null if their traffic is local.</summary>
    public static LinkModel? LinkBetween(NetworkModel model, Deployment deployment, NodeId from, NodeId to)
    {
        (Container sender, Container receiver) = (deployment.ContainerOf(from), deployment.ContainerOf(to));
        return HostOf(sender) == HostOf(receiver) ? null : model.Between(from.ToString(), sender.Region, to.ToString(), receiver.Region);
    }

    /// <summary>The route from one node to another.</summary>
    public Route RouteOf(NodeId from, NodeId to)
    {
        (Container sender, Container receiver) = (_deployment.ContainerOf(from), _deployment.ContainerOf(to));
        if (LinkBetween(_model, _deployment, from, to) is not { } link)
            return new Route(_model.Local.Latency, _model.Local.Latency.Mean, 0, Lines((FirstLineOf(sender) + 2, _model.Local.Bandwidth)));
        (_, string fromPlace, string toPlace) = _model.EndsOf(link, from.ToString(), sender.Region, to.ToString(), receiver.Region);
        long linkLine = (3L * _hosts.Count) + ((long)_places.IndexOf(fromPlace) * _places.Count) + _places.IndexOf(toPlace);
        return new Route(link.Latency, LinkBetween(_model, _deployment, to, from)!.Latency.Mean, link.Loss,
            Lines((FirstLineOf(sender), NicOf(sender)), (linkLine, link.Bandwidth), (FirstLineOf(receiver) + 1, NicOf(receiver))));
    }

    private static string HostOf(Container container) => container.HostOnNetwork ?? container.Id;

    private long FirstLineOf(Container container) => 3L * _hosts.IndexOf(HostOf(container));

    private Bandwidth NicOf(Container container) =>
        _deployment.Hosts.FirstOrDefault(h => h.Id == container.HostOnNetwork)?.Nic ?? _model.Nic;

    private SharedLine[] Lines(params (long Number, Bandwidth Bandwidth)[] lines) =>
        [.. lines.Where(l => !l.Bandwidth.IsUnlimited).Select(l => new SharedLine(_lines, l.Number, l.Bandwidth))];
}
