using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Live.Network.Shaping;

/// <summary>Loses the messages that arrive over a path that is cut. They are credited, so that the connection continues when the cut has
/// healed.</summary>
internal sealed class CutArrivals(IArrivals arrivals, PathRules rules) : IArrivals
{
    /// <inheritdoc/>
    public void Arrived(in Arrival arrival)
    {
        if (rules.IsCutFrom(arrival.From))
            arrival.Delivered();
        else
            arrivals.Arrived(arrival);
    }

    /// <inheritdoc/>
    public void Drained(NodeId peer, TrafficClass trafficClass) => arrivals.Drained(peer, trafficClass);
}
