using Aurigraph.Experiment;
using Aurigraph.Scenarios.Keys;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Checks;

/// <summary>Checks that the name of each zone and organisation means one set of nodes, because faults use it.</summary>
internal static class SiteChecks
{
    /// <summary>Adds an error for each problem.</summary>
    /// <param name="values">The deployment as written.</param>
    /// <param name="deployment">The deployment as built.</param>
    /// <param name="context">Receives the errors.</param>
    public static void Run(KeyValues values, Deployment deployment, ReadContext context)
    {
        foreach (KeyValues host in values.Readable(DeploymentKeys.Hosts).Select(item => item.Value))
        {
            Check(host, HostKeys.Zone, ZoneFault);
            Check(host, HostKeys.Organisation, OrganisationFault);
        }
        foreach (KeyValues group in values.Get(DeploymentKeys.Containers).Select(item => item.Value))
        {
            Check(group, DeploymentKeys.Zone, ZoneFault);
            Check(group, DeploymentKeys.Organisation, OrganisationFault);
        }

        string? ZoneFault(string zone) => Ambiguity(deployment, zone, c => c.Zone) ?? Misplacement(deployment, zone);

        string? OrganisationFault(string name) => Ambiguity(deployment, name, c => c.Organisation);

        void Check(KeyValues group, Key<string> key, Func<string, string?> faultOf)
        {
            if (group.TryGet(key, out string? name) && faultOf(name) is { } fault)
                context.Errors.Add(group.At(key), group.PathOf(key), fault);
        }
    }

    private static string? Ambiguity(Deployment deployment, string name, Func<Container, string?> siteOf)
    {
        if (name is "rest" or "leader" or "follower")
            return $"`{name}` is reserved for faults; choose another name";
        bool isTaken = NodeId.TryParse(name, out _) || deployment.Containers.Any(c => c.Id == name);
        Func<Container, string?>[] kinds = [c => c.HostOnNetwork, c => c.Region, c => c.Zone, c => c.Organisation];
        bool meansOthers = kinds.Where(kind => deployment.Containers.Any(c => kind(c) == name))
            .Any(kind => deployment.Containers.Any(c => (kind(c) == name) != (siteOf(c) == name)));
        return isTaken || meansOthers ? $"`{name}` also names other nodes, so a fault could mean either; choose another name" : null;
    }

    private static string? Misplacement(Deployment deployment, string zone)
    {
        Container[] within = [.. deployment.Containers.Where(c => c.Zone == zone)];
        IEnumerable<string?> ofHosts = deployment.Hosts.Where(h => h.Zone == zone && h.Region is not null).Select(h => h.Region);
        if (within.Select(c => c.Region).Concat(ofHosts).Distinct().Count() > 1)
            return $"the zone `{zone}` lies in several regions; give the zones of each region names of their own";
        return within.Select(deployment.HostOf).FirstOrDefault(h => h?.Zone is { } other && other != zone) is { } host
            ? $"a container of the zone `{zone}` is on `{host.Id}`, which is in `{host.Zone}`; state the zone only for the host" : null;
    }
}
