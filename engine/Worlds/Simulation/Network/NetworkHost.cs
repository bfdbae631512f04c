using Aurigraph.NetworkModels;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Network;

/// <summary>A host on the network: a NIC and a local lane, shared by its containers. A container without a host in the scenario gets one of
/// its own.</summary>
public sealed class NetworkHost
{
    internal NetworkHost(string id, Kernel kernel, Bandwidth nic, Bandwidth local, RetransmissionModel tcp, Duration resolution)
    {
        Id = id;
        EgressLane = new Lane(kernel, nic, tcp, resolution);
        IngressLane = new Lane(kernel, nic, tcp, resolution);
        LocalLane = new Lane(kernel, local, tcp, resolution);
    }

    /// <summary>The host's name, for messages and reports.</summary>
    public string Id { get; }

    /// <summary>Traffic that leaves the host through its NIC, up to now.</summary>
    public LaneUsage Egress => EgressLane.Usage();

    /// <summary>Traffic that enters the host through its NIC, up to now.</summary>
    public LaneUsage Ingress => IngressLane.Usage();

    /// <summary>Traffic between nodes on the host, up to now. It does not use the NIC.</summary>
    public LaneUsage Local => LocalLane.Usage();

    internal Lane EgressLane { get; }

    internal Lane IngressLane { get; }

    internal Lane LocalLane { get; }

    /// <inheritdoc/>
    public override string ToString() => Id;
}
