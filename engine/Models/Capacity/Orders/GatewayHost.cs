using Aurigraph.Capacity.Ceilings;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Orders;

/// <summary>The machine for the gateway and the monitoring that a rollout starts.</summary>
internal static class GatewayHost
{
    /// <summary>What to reserve on a new host; nothing if the scenario places the gateway, or has all its containers on hosts.</summary>
    /// <param name="experiment">The scenario.</param>
    /// <param name="tps">The load. The gateway gets cores for twice as much, because its costs are guesses.</param>
    public static IReadOnlyList<Reservation> Missing(ExperimentDefinition experiment, double tps)
    {
        Deployment deployment = experiment.Deployment;
        if (deployment.Containers.All(c => c.Host is not null) || deployment.Infrastructure.Any(r => r.Name == ClientTraffic.GatewayName))
            return [];
        string host = Placement.FreeNames(deployment, "gateway").First();
        double cores = Math.Max(1, Math.Ceiling(2 * (ClientTraffic.Of(experiment)?.GatewayLoad(tps) ?? 0)));
        // The cores of monitoring are guesses for some tens of nodes.
        Reservation[] all =
        [
            new(ClientTraffic.GatewayName, host, cores, new ByteCount(512_000_000)),
            new("prometheus", host, 0.4, new ByteCount(1_000_000_000)), new("grafana", host, 0.1, new ByteCount(512_000_000)),
        ];
        return [.. all.ExceptBy(deployment.Infrastructure.Select(r => r.Name), r => r.Name, StringComparer.Ordinal)];
    }

    /// <summary>What its NIC carries in each direction: requests and replies both enter and leave it.</summary>
    public static double BytesPerSecond(ExperimentDefinition experiment, double tps) => ClientTraffic.Of(experiment) is { } traffic
        ? traffic.BytesIn(tps) + traffic.BytesOut(tps) : tps * OriginLoad.BytesPerTransaction(experiment);
}
