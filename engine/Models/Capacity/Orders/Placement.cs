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

/// <summary>Gives a host to each container that has none, and a volume to each archive that shares its host.</summary>
internal static class Placement
{
    private const int ThreadsMax = 1_024;

    /// <summary>Adds hosts and volumes that limit nothing, until their types are chosen. Containers share a host only within an
    /// organisation, a zone and a region.</summary>
    /// <param name="design">The design.</param>
    /// <param name="space">Says which hosts the user has; they get no volumes.</param>
    public static Design Of(Design design, DesignSpace space)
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
            hosts.Add(Open(id) with { Organisation = sharers[0].Organisation, Region = sharers[0].Region, Zone = sharers[0].Zone });
            Array.ForEach(sharers, c => hostOf[c.Id] = id);
        }
        return WithVolumes(design.With(e => e with { Deployment = deployment with { Hosts = hosts } })
            .WithContainers(c => c.Host is null ? c with { Host = hostOf[c.Id], DiskSize = null } : c), space);
    }

    /// <summary>Numbered names that no host or place of a deployment has.</summary>
    public static IEnumerable<string> FreeNames(Deployment deployment, string stem) => Enumerable.Range(1, int.MaxValue)
        .Select(number => $"{stem}-{number}").Except(deployment.Places.Concat(deployment.Hosts.Select(h => h.Id)), StringComparer.Ordinal);

    /// <summary>A list without volumes cannot give an archive one, so containers that the scenario has put together share a disk.</summary>
    private static Design WithVolumes(Design placed, DesignSpace space)
    {
        HashSet<string?> forSale = [.. placed.Hosts.Where((_, index) => !space.OwnsHost(index)).Select(host => host.Id)];
        HashSet<string?> stated = [.. space.Now.Hosts.Select(host => host.Id)];
        ILookup<string?, Container> onHost = placed.Experiment.Deployment.Containers.ToLookup(c => c.Host);
        bool NeedsVolume(Container c) => DiskFootprint.Archives(c) && onHost[c.Host].Any(other => other.Role != NodeRole.Slim)
            && (space.Rules.Machines!.Volumes.Count > 0 || !stated.Contains(c.Host));
        HostDisk boundless = PriceTable.Boundless.Disks[0].Speed.OnHost(size: null);
        return placed.WithContainers(c => !forSale.Contains(c.Host) ? c
            : NeedsVolume(c) ? c with { Volume = boundless, DiskSize = null } : c with { Volume = null, DataPath = null });
    }

    private static Host Open(string id) =>
        new() { Id = id, Machine = "open", Cores = ThreadsMax, Memory = new ByteCount(long.MaxValue), Nic = Bandwidth.Unlimited };

    private static NodeRole Lane(NodeRole role, Sharing sharing) => (role, sharing) switch
    {
        (_, Sharing.All) or (NodeRole.Validator, Sharing.ValidatorAndBusiness) or (NodeRole.Slim, Sharing.BusinessAndSlim) =>
            NodeRole.Business,
        _ => role,
    };
}
