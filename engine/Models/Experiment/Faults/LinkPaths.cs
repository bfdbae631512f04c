using Aurigraph.Units;

namespace Aurigraph.Experiment.Faults;

/// <summary>The paths between the two ends of a fault: from each node of one end to each node of the other. The ends may overlap, as for
/// the network within a region. Two nodes that are in both ends and share a container or host do not use that network, and are left
/// out.</summary>
public sealed class LinkPaths
{
    private readonly NodeList _from;
    private readonly NodeList _to;
    private readonly bool _isOneWay;
    private readonly Dictionary<NodeId, string> _machines = [];

    /// <summary>Finds the paths.</summary>
    /// <param name="deployment">The nodes.</param>
    /// <param name="from">The nodes at one end, each once.</param>
    /// <param name="to">The nodes at the other end, each once.</param>
    /// <param name="isOneWay">Whether the paths back are left out.</param>
    public LinkPaths(Deployment deployment, IReadOnlyList<NodeId> from, IReadOnlyList<NodeId> to, bool isOneWay)
    {
        (_from, _to, _isOneWay) = (NodeList.Of([.. from]), NodeList.Of([.. to]), isOneWay);
        foreach (Container container in deployment.Containers)
        {
            foreach (NodeId node in container.Nodes.Where(n => _from.Contains(n) && _to.Contains(n)))
                _machines[node] = container.HostOnNetwork ?? container.Id;
        }
    }

    /// <summary>Each path once, as sender and receiver.</summary>
    public IEnumerable<(NodeId From, NodeId To)> All
    {
        get
        {
            foreach (NodeId from in _from)
            {
                foreach (NodeId to in _to.Where(n => Leads(from, n)))
                {
                    yield return (from, to);
                    if (!_isOneWay && !Leads(to, from))
                        yield return (to, from);
                }
            }
        }
    }

    /// <summary>Whether the path from a sender to a receiver is one of them.</summary>
    public bool Has(NodeId from, NodeId to) => Leads(from, to) || (!_isOneWay && Leads(to, from));

    private bool Leads(NodeId from, NodeId to) => from != to && _from.Contains(from) && _to.Contains(to)
        && !(_machines.TryGetValue(from, out string? machine) && machine == _machines.GetValueOrDefault(to));
}
