using Aurigraph.Experiment;
using Aurigraph.Rollout.Gateway;
using Aurigraph.Rollout.Services;
using Aurigraph.Units;

namespace Aurigraph.Rollout.Addresses;

/// <summary>Assigns an address to every node of a deployment, with ports in deployment order.</summary>
public static class AddressPlan
{
    /// <summary>The first port of the first node.</summary>
    public static int BasePort => LiveSettings.Default.BasePort;

    private const int PortMax = 65_535;
    private const int UsualGrpcPort = 9_500;

    /// <summary>Addresses of all nodes, container by container.</summary>
    /// <exception cref="RolloutException">There are more nodes than ports.</exception>
    public static IReadOnlyList<PlannedAddress> Of(Deployment deployment)
    {
        ArgumentNullException.ThrowIfNull(deployment);
        List<(Container Container, NodeId Node)> nodes = [.. deployment.Containers.SelectMany(c => c.Nodes.Select(n => (c, n)))];
        int most = (PortMax + 1 - BasePort) / PlannedAddress.PortsPerNode;
        if (nodes.Count > most)
            throw new RolloutException(
                $"{nodes.Count} nodes need {nodes.Count * PlannedAddress.PortsPerNode} ports from {BasePort} on, " +
                $"but there are only enough ports for {most} nodes. Roll out a smaller deployment.");
        return [.. nodes.Select((n, i) => new PlannedAddress(n.Node, n.Container, BasePort + (i * PlannedAddress.PortsPerNode)))];
    }

    /// <summary>Whether other machines can reach a host of a deployment.</summary>
    internal static bool IsBeyondLoopback(Deployment deployment) =>
        deployment.Hosts.Any(h => h.Address is { } address && !NodeAddress.IsLoopback(address));

    /// <summary>Gives an experiment a first port for gRPC, unless it has one: the gateway must know it. An open network gets that port only
    /// if its clients need it.</summary>
    internal static ExperimentDefinition WithClientPorts(ExperimentDefinition experiment)
    {
        LiveSettings live = experiment.Live;
        if (!(experiment.Workload.Protocol.IsGrpc() || live.NeedsCredentials) || live.Services.GrpcPort is not null)
            return experiment;
        int first = Math.Max(UsualGrpcPort, Of(experiment.Deployment)[^1].HttpPort + 1);
        return experiment with { Live = live with { Services = live.Services with { GrpcPort = first } } };
    }

    /// <summary>Addresses of all nodes, with the gRPC ports of the admitting nodes if the experiment has gRPC.</summary>
    /// <exception cref="RolloutException">There are more nodes than ports, or the rollout needs a gRPC port for something else.</exception>
    internal static IReadOnlyList<PlannedAddress> WithGrpc(ExperimentDefinition experiment)
    {
        List<PlannedAddress> addresses = [.. Of(experiment.Deployment)];
        if (experiment.Live.Services.GrpcPort is not { } first)
            return addresses;
        int last = first - 1;
        for (int i = 0; i < addresses.Count; i++)
        {
            if (addresses[i].Node.Role == experiment.Workload.SubmitTo)
                addresses[i] = addresses[i] with { GrpcPort = ++last };
        }
        int taken = addresses[^1].HttpPort;
        bool hasJaeger = StartedService.Of(experiment.Deployment).Any(s => s.IsJaeger);
        string? problem = last > PortMax ? $"ports end at {PortMax}"
            : first <= taken && last >= GatewayPorts.Http ? $"a rollout keeps {GatewayPorts.Http} to {taken} for its gateway and nodes"
            : hasJaeger && JaegerSettings.Ports.FirstOrDefault(p => p >= first && p <= last) is > 0 and int port ? $"Jaeger uses {port}"
            : null;
        return problem is null ? addresses : throw new RolloutException(
            $"live.grpcPort: the admitting nodes need the ports {first} to {last}, but {problem}. Choose another first port.");
    }
}
