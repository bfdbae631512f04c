using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Planning;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Orders;

/// <summary>Places the gateways of an order, and the monitoring that a rollout starts beside the first. A design that must survive a loss
/// has two, in different sites, and each can take the whole load.</summary>
internal static class Gateways
{
    private static readonly ByteCount SmallMemory = new(512_000_000);

    /// <summary>The services on the machine of a first gateway. The cores of monitoring are guesses for some tens of nodes.</summary>
    /// <param name="experiment">The design.</param>
    /// <param name="host">The ID of that machine.</param>
    /// <param name="tps">The load, transactions per second.</param>
    public static Reservation[] Services(ExperimentDefinition experiment, string host, double tps) =>
    [
        new(ClientTraffic.GatewayName, host, Math.Ceiling(CoresFor(experiment, tps)), SmallMemory),
        new("prometheus", host, 0.4, new ByteCount(1_000_000_000)), new("grafana", host, 0.1, SmallMemory),
    ];

    /// <summary>Adds the gateways that a design lacks. Each gets a machine of its own, unless the scenario has placed all containers:
    /// then it joins their hosts.</summary>
    /// <param name="design">The design.</param>
    /// <param name="space">The scenario and the rules.</param>
    /// <param name="tps">The load with the margin of the design, transactions per second.</param>
    public static Design AddTo(Design design, DesignSpace space, double tps)
    {
        int wanted = space.Rules.Fixes("deployment.infrastructure") ? 0 : space.Rules.Survive is null ? 1 : 2;
        bool joinsHosts = space.Now.Experiment.Deployment.Containers.All(c => c.Host is not null);
        for (int count = design.Experiment.Deployment.Gateways.Count; count < wanted; count++)
        {
            Container beside = FreeSite(design.Experiment, space.Rules.Survive ?? LossUnit.Host);
            design = design.With(e => joinsHosts ? Joining(e, beside.Host!, Unreserved(space, tps)) : WithMachine(e, beside, space, tps));
        }
        return design;
    }

    /// <summary>A design that has lost one of its gateways, if it has several.</summary>
    public static ExperimentDefinition WithoutOne(ExperimentDefinition design) => design.Deployment.Gateways is [_, .., var last]
        ? With(design, design.Deployment.Infrastructure.Where(service => service != last)) : design;

    /// <summary>What the NIC of a gateway carries in each direction: requests and replies both enter and leave it.</summary>
    public static double BytesPerSecond(ExperimentDefinition experiment, double tps)
    {
        double queries = tps * experiment.Workload.QueriesPerTransaction;
        return (ClientTraffic.Of(experiment) is { } sent ? sent.BytesIn(tps) + sent.BytesOut(tps) : tps * experiment.TransactionBytes)
            + (QueryTraffic.Of(experiment) is { } asked ? asked.BytesIn(queries) + asked.BytesOut(queries) : 0);
    }

    /// <summary>The cores that a host needs for a service. A gateway's cores already include its reserve.</summary>
    public static double CoresOfHost(Reservation service, PlanRules rules) =>
        service.Name == ClientTraffic.GatewayName ? service.Cores : service.Cores / rules.UtilisationMax;

    /// <summary>The load to which a gateway adds its reserve. That reserve takes the place of the design's margin, unless the margin is
    /// larger.</summary>
    private static double Unreserved(DesignSpace space, double tpsWithMargin) =>
        Math.Max(space.Target.Tps, tpsWithMargin / SearchConstants.GatewayReserve);

    /// <summary>In tenths of a core, and at least one tenth.</summary>
    private static double CoresFor(ExperimentDefinition experiment, double tps) =>
        Math.Max(1, Math.Ceiling(10 * SearchConstants.GatewayReserve * (ClientTraffic.Of(experiment)?.GatewayLoad(tps) ?? 0))) / 10;

    private static ExperimentDefinition With(ExperimentDefinition design, IEnumerable<Reservation> services) =>
        design with { Deployment = design.Deployment with { Infrastructure = [.. services] } };

    /// <summary>An admitting container that does not fail together with a gateway, and is as far from all gateways as one is.</summary>
    private static Container FreeSite(ExperimentDefinition design, LossUnit lost)
    {
        Host[] taken = [.. design.Deployment.SitedGatewayHosts()];
        bool Shares(Container container, LossUnit unit) =>
            taken.Any(host => Tolerance.NameOf(host, unit) == Tolerance.NameOf(container, container.Nodes[0], unit));
        return design.Deployment.Containers.Where(c => c.Role == design.Workload.SubmitTo)
            .MinBy(c => (Shares(c, lost), Enum.GetValues<LossUnit>().Count(unit => Shares(c, unit))))!;
    }

    private static ExperimentDefinition Joining(ExperimentDefinition design, string host, double tps) =>
        design.Deployment.Gateways.Any(gateway => gateway.Host == host) ? design
        : With(design, design.Deployment.Infrastructure.Append(new(ClientTraffic.GatewayName, host, CoresFor(design, tps), SmallMemory)));

    private static ExperimentDefinition WithMachine(ExperimentDefinition design, Container site, DesignSpace space, double tps)
    {
        Deployment deployment = design.Deployment;
        string id = Placement.FreeNames(deployment, "gateway").First();
        Reservation[] all = Services(design, id, Unreserved(space, tps));
        Reservation[] services = [all[0], .. all[1..].ExceptBy(deployment.Infrastructure.Select(r => r.Name), r => r.Name)];
        double passed = BytesPerSecond(design, tps);
        var host = new Host
        {
            Id = id,
            Organisation = site.Organisation,
            Region = site.Region,
            Zone = site.Zone,
            Cores = (int)Math.Ceiling(all.Sum(service => CoresOfHost(service, space.Rules))),
            Memory = ContainerSizes.Memory(all.Sum(service => service.Memory.Bytes)),
            Nic = space.Parts.Nics.Select(nic => nic.Bandwidth).FirstOrDefault(nic => nic.BytesPerSecond >= passed, new Bandwidth(passed)),
        };
        return With(design with { Deployment = deployment with { Hosts = [.. deployment.Hosts, host] } },
            deployment.Infrastructure.Concat(services));
    }
}
