using Aurigraph.Units;

namespace Aurigraph.Simulation.Network;

/// <summary>Conservation: every message handed to the network is delivered, refused, lost or still here.</summary>
public sealed partial class VirtualNetwork
{
    /// <summary>Checks that all messages and their bytes are accounted for: in all connections together, in each connection, and in the
    /// lanes that they pass.</summary>
    /// <exception cref="InvariantException">Messages or bytes are missing or counted twice.</exception>
    public void CheckConservation()
    {
        MessageCounts total = default;
        (long egress, long ingress) = (0, 0);
        foreach (NetworkNode node in _nodes)
        {
            total.Add(node.Counts);
            egress += node.EgressBytes;
            ingress += node.IngressBytes;
        }
        int gathered = 0;
        (long messages, long bytes) = (0, 0);
        foreach (Connection connection in Connections())
        {
            connection.CheckConservation();
            gathered += connection.Buffer.Gathered;
            messages += connection.InTransit.Messages;
            bytes += connection.InTransit.Bytes;
        }
        Conservation.Require("messages offered by nodes", entered: total.OfferedMessages,
            done: total.SentMessages + total.BundledMessages, waiting: gathered, inService: 0,
            dropped: total.RefusedMessages + total.DroppedMessages);
        Conservation.Require("messages", entered: total.SentMessages, done: total.ReceivedMessages, waiting: 0,
            inService: messages, dropped: total.LostMessages);
        Conservation.Require("bytes of messages", entered: total.SentBytes, done: total.ReceivedBytes, waiting: 0,
            inService: bytes, dropped: total.LostBytes);
        Conservation.RequireEqual("bytes sent through NICs", egress, _hosts.Sum(h => h.Egress.Bytes));
        Conservation.RequireEqual("bytes received through NICs", ingress, _hosts.Sum(h => h.Ingress.Bytes));
        Conservation.RequireEqual("bytes sent through local lanes", total.LocalBytes, _hosts.Sum(h => h.Local.Bytes));
        Conservation.RequireEqual("bytes sent through shared links", total.LinkBytes, _links.Sum(l => l.Usage.Bytes));
    }

    /// <summary>Counts the messages, and their bytes, that were sent and neither delivered nor lost.</summary>
    internal (long Messages, long Bytes) CountOnTheirWay() =>
        (Connections().Sum(c => c.InTransit.Messages), Connections().Sum(c => c.InTransit.Bytes));

    private IEnumerable<Connection> Connections() => _nodes.SelectMany(n => n.Incarnation?.Connections ?? []);
}
