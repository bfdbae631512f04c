using Aurigraph.Capacity.Planning;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Orders;

/// <summary>Which roles share machines. A machine has at most one container of each role, so its loss costs no more of a role than that of
/// a container.</summary>
internal enum Sharing
{
    None,
    All,
    ValidatorAndBusiness,
    BusinessAndSlim,
}

/// <summary>Gives a host to each container that has none, and one to the gateway.</summary>
internal static class Placement
{
    private const int ThreadsMax = 1_024;

    /// <summary>Adds hosts that limit nothing, until their types are chosen. Containers share one only within an organisation, a zone and
    /// a region.</summary>
    /// <param name="design">The design.</param>
    /// <param name="tps">The load of the gateway, transactions per second.</param>
    public static Design Of(Design design, double tps)
    {
        Deployment deployment = design.Experiment.Deployment;
        IEnumerable<Container[]> machines = deployment.Containers.Where(c => c.Host is null)
            .GroupBy(c => (c.Organisation, c.Region, c.Zone, Lane(c.Role, design.Sharing)))
            .SelectMany(lane => lane.GroupBy(c => c.Role).SelectMany(role => role.Index()).GroupBy(c => c.Index, c => c.Item))
            .Select(sharers => sharers.ToArray());
        List<Host> hosts = [.. deployment.Hosts];
        Dictionary<string, string> hostOf = new(StringComparer.Ordinal);
        foreach ((Container[] sharers, string id) in machines.Zip(FreeNames(deployment, "machine")))
        {
            hosts.Add(Open(id) with { Organisation = sharers[0].Organisation, Zone = sharers[0].Zone });
            Array.ForEach(sharers, c => hostOf[c.Id] = id);
        }
        IReadOnlyList<Reservation> services = GatewayHost.Missing(design.Experiment, tps);
        hosts.AddRange(services.Take(1).Select(service => Open(service.Host)));
        Deployment placed = deployment with { Hosts = hosts, Infrastructure = [.. deployment.Infrastructure, .. services] };
        return design.With(e => e with { Deployment = placed })
            .WithContainers(c => c.Host is null ? c with { Host = hostOf[c.Id], DiskSize = null } : c);
    }

    /// <summary>Numbered names that no host or place of a deployment has.</summary>
    public static IEnumerable<string> FreeNames(Deployment deployment, string stem) => Enumerable.Range(1, int.MaxValue)
        .Select(number => $"{stem}-{number}").Except(deployment.Places.Concat(deployment.Hosts.Select(h => h.Id)), StringComparer.Ordinal);

    private static Host Open(string id) =>
        new() { Id = id, Machine = "open", Cores = ThreadsMax, Memory = new ByteCount(long.MaxValue), Nic = Bandwidth.Unlimited };

    private static NodeRole Lane(NodeRole role, Sharing sharing) => (role, sharing) switch
    {
        (_, Sharing.All) or (NodeRole.Validator, Sharing.ValidatorAndBusiness) or (NodeRole.Slim, Sharing.BusinessAndSlim) =>
            NodeRole.Business,
        _ => role,
    };
}
