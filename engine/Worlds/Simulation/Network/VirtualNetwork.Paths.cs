using Aurigraph.NetworkModels;

namespace Aurigraph.Simulation.Network;

/// <summary>Paths between nodes.</summary>
public sealed partial class VirtualNetwork
{
    /// <summary>The path from one node to another. On first use it is created together with the opposite direction.</summary>
    internal NetworkPath PathBetween(NetworkNode from, NetworkNode to)
    {
        if (from.Paths[to.Id] is { } known)
            return known;
        NetworkPath path = MakePath(from, to);
        NetworkPath back = MakePath(to, from);
        from.Paths.At(to.Id) = path;
        to.Paths.At(from.Id) = back;
        foreach (Func<NetworkNode, NetworkNode, bool> isCut in _cuts)
        {
            path.Cuts += isCut(from, to) ? 1 : 0;
            back.Cuts += isCut(to, from) ? 1 : 0;
        }
        path.MeasureRoundTrip(back);
        back.MeasureRoundTrip(path);
        return path;
    }

    private NetworkPath MakePath(NetworkNode from, NetworkNode to)
    {
        if (from.Container.Host == to.Container.Host)
            return new NetworkPath(from, to, _model.Local.Latency, 0, null, _generator) { Retransmission = _model.Retransmission };
        LinkModel link = _model.Between(from.Name, from.Region, to.Name, to.Region);
        return new NetworkPath(from, to, link.Latency, link.Loss, LaneOf(link, from, to), _generator)
        {
            Retransmission = _model.Retransmission,
        };
    }

    /// <summary>The lane that all traffic of a link shares in one direction.</summary>
    private Lane? LaneOf(LinkModel link, NetworkNode from, NetworkNode to)
    {
        if (link.Bandwidth.IsUnlimited)
            return null;
        (int rule, string fromPlace, string toPlace) = _model.EndsOf(link, from.Name, from.Region, to.Name, to.Region);
        if (!_linkLanes.TryGetValue((rule, fromPlace, toPlace), out Lane? lane))
        {
            _linkLanes.Add((rule, fromPlace, toPlace), lane = new Lane(Kernel, link.Bandwidth, _model.Retransmission, Resolution));
            _links.Add(new SharedLink(fromPlace, toPlace, lane));
        }
        return lane;
    }
}
