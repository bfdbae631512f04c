using Aurigraph.Node.Ports;
using Aurigraph.Simulation.Time;

namespace Aurigraph.Node.Tests.Harness;

/// <summary>Records sent messages and delivers none: the test plays the peers. Refuses sends for which the test has filled the
/// buffer.</summary>
internal sealed class RecordedNetwork(NodeId self, Kernel kernel) : INetworkPort
{
    /// <summary>The accepted messages, in order.</summary>
    public List<(VirtualTime At, NodeId To, NetworkMessage Message, TrafficClass Class)> Sent { get; } = [];

    /// <summary>Peers and traffic classes whose buffer is full.</summary>
    public HashSet<(NodeId Peer, TrafficClass Class)> Full { get; } = [];

    /// <summary>For each peer whose link is slow: how many of the bulk messages in <see cref="Sent"/> have reached it.</summary>
    public Dictionary<NodeId, int> Delivered { get; } = [];

    public long UndeliveredTo(NodeId peer) => Delivered.TryGetValue(peer, out int delivered)
        ? Sent.Where(s => s.To == peer && s.Class == TrafficClass.Bulk).Skip(delivered).Sum(s => s.Message.WireSize)
        : 0;

    public SendResult Send(NodeId to, NetworkMessage message, TrafficClass trafficClass)
    {
        Assert.NotEqual(self, to);
        if (Full.Contains((to, trafficClass)))
            return SendResult.Full;
        Sent.Add((kernel.Now, to, message, trafficClass));
        return SendResult.Accepted;
    }
}
