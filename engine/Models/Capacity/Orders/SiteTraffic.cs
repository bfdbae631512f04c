using Aurigraph.Capacity.Ceilings;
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
