using Aurigraph.Simulation.Cores;

namespace Aurigraph.Simulation.Network;

/// <summary>A container on the network: its host, with NIC and local lane, and the cores that process its nodes' messages.</summary>
public sealed class NetworkContainer
{
    internal NetworkContainer(string id, ICorePool cores, NetworkHost host) => (Id, Cores, Host) = (id, cores, host);

    /// <summary>The container's name, for messages and reports.</summary>
    public string Id { get; }

    /// <summary>Traffic that leaves the host through its NIC, up to now.</summary>
    public LaneUsage Egress => Host.Egress;

    /// <summary>Traffic that enters the host through its NIC, up to now.</summary>
    public LaneUsage Ingress => Host.Ingress;

    /// <summary>Traffic between nodes on the host, up to now. It does not use the NIC.</summary>
    public LaneUsage Local => Host.Local;

    /// <summary>The host: a shared one, or one of the container's own.</summary>
    public NetworkHost Host { get; }

    internal ICorePool Cores { get; }

    /// <inheritdoc/>
    public override string ToString() => Id;
}
