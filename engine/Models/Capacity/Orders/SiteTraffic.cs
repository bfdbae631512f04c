using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Planning;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Orders;

/// <summary>The traffic between zones and between regions, in closed form.</summary>
internal static class SiteTraffic
{
    /// <summary>Bytes per second by the sending container's ID and the border. The leader is where it causes the most, since it decides
    /// who sends the committed stream to whom.</summary>
    public static IReadOnlyDictionary<(string Sender, Border Border), double> Of(ExperimentDefinition experiment, double tps)
    {
        IReadOnlyList<Container> containers = experiment.Deployment.Containers;
        if (!experiment.Deployment.HasBorders())
            return new Dictionary<(string, Border), double>();
        return containers.Index().Where(c => c.Item.Role == NodeRole.Validator).DistinctBy(c => (c.Item.Zone, c.Item.Region))
            .Select(leader => Under(new Layout(experiment, leader.Index), tps)).MaxBy(flows => flows.Values.Sum())!;
    }

    /// <summary>Bytes per second by the ID of a gateway's host and the border. Each gateway takes an equal part of the clients, and
    /// spreads it over all admitting nodes.</summary>
    public static ILookup<(string Sender, Border Border), double> OfGateways(ExperimentDefinition experiment, double tps)
    {
        Host[] gateways = [.. experiment.Deployment.SitedGatewayHosts()];
        Container[] admitting = [.. experiment.Deployment.Containers.Where(c => c.Role == experiment.Workload.SubmitTo)];
        double toEachNode = Gateways.BytesPerSecond(experiment, tps) / gateways.Length / admitting.Sum(c => c.Nodes.Count);
        IEnumerable<(string Sender, Border Border, int Nodes)> flows =
            from gateway in gateways
            from container in admitting
            let border = container.BorderTo(container with { Region = gateway.Region, Zone = gateway.Zone })
            where border is not null
            select (gateway.Id, border.Value, container.Nodes.Count);
        return flows.ToLookup(flow => (flow.Sender, flow.Border), flow => flow.Nodes * toEachNode);
    }

    /// <summary>Null if such traffic has no price. Clouds count 2^30 bytes as a gigabyte of traffic.</summary>
    public static double? PricePerByte(PlanRules rules, Border border) => rules.Machines is { } list
        ? (border == Border.Zone ? list.BetweenZones : list.BetweenRegions) / (1 << 30) : rules.Prices.Traffic / 1e9;

    private static Dictionary<(string, Border), double> Under(Layout layout, double tps)
    {
        Dictionary<(string, Border), double> flows = [];
        void Count(Container from, Container to, double bytes)
        {
            if (from.BorderTo(to) is { } border)
                flows[(from.Id, border)] = flows.GetValueOrDefault((from.Id, border)) + bytes;
        }
        _ = new DemandModel(layout) { OnSent = Count }.At(tps);
        return flows;
    }
}
