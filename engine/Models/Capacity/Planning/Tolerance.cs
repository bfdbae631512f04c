using Aurigraph.Capacity.Ceilings;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Planning;

/// <summary>What fails as a whole.</summary>
public enum LossUnit
{
    /// <summary>A node.</summary>
    Node,

    /// <summary>A container with its nodes.</summary>
    Container,

    /// <summary>A host with its containers. A container without a host counts as one.</summary>
    Host,

    /// <summary>A region with its containers. Containers without a region count as one region.</summary>
    Region,

    /// <summary>A zone with its containers. Containers without a zone count as one zone.</summary>
    Zone,

    /// <summary>An organisation with its containers. Containers without one count as one organisation.</summary>
    Organisation,
}

/// <summary>Which losses a deployment tolerates, from its placement alone.</summary>
public static class Tolerance
{
    /// <summary>How many units may fail, whichever they are, while the other validators are a quorum.</summary>
    public static int OfQuorum(ExperimentDefinition experiment, LossUnit unit)
    {
        HashSet<NodeId> voters = [.. experiment.FirstVoters];
        int spare = voters.Count - experiment.Consensus.Quorum.Size(voters.Count);
        return Units(experiment, unit).Select(u => u.Count(voters.Contains)).Where(n => n > 0).OrderDescending()
            .TakeWhile(n => (spare -= n) >= 0).Count();
    }

    /// <summary>How many units hold nodes of a role.</summary>
    public static int Holding(ExperimentDefinition experiment, LossUnit unit, NodeRole role) =>
        Units(experiment, unit).Count(u => u.Any(n => n.Role == role));

    /// <summary>Why commits stop with the loss of one unit, as a clause; null if they go on whichever is lost.</summary>
    public static string? SinglePoint(ExperimentDefinition experiment, LossUnit unit)
    {
        IGrouping<string, NodeId>[] units = [.. Units(experiment, unit)];
        if (units.Where(u => u.Any(n => n.Role == experiment.Workload.SubmitTo)).ToList() is [var only])
            return $"{only.Key} is the only {Word(unit)} that admits transactions";
        HashSet<NodeId> voters = [.. experiment.FirstVoters];
        return OfQuorum(experiment, unit) > 0 ? null
            : $"the validators have no quorum without {units.MaxBy(u => u.Count(voters.Contains))!.Key}";
    }

    /// <summary>The units without any one of which commits stop, by name. Clients cannot do without the last gateway.</summary>
    public static IEnumerable<string> Indispensable(ExperimentDefinition experiment, LossUnit unit)
    {
        NodeId[] voters = [.. experiment.FirstVoters];
        string[] withGateways = [.. experiment.Deployment.SitedGatewayHosts().Select(host => NameOf(host, unit)).Distinct()];
        return Units(experiment, unit).Where(lost => voters.Except(lost).Count() < experiment.Consensus.Quorum.Size(voters.Length)
            || !experiment.Deployment.Nodes(experiment.Workload.SubmitTo).Except(lost).Any()).Select(lost => lost.Key)
            .Union(withGateways is [{ Length: > 0 }] ? withGateways : []);
    }

    /// <summary>The organisations, zones, regions and machines without any one of which commits stop, in that order.</summary>
    public static IEnumerable<string> Indispensable(ExperimentDefinition experiment) =>
        Stated(experiment).Where(unit => unit >= LossUnit.Host).OrderDescending().SelectMany(unit => Indispensable(experiment, unit))
            .Where(name => name.Length > 0).Distinct();

    /// <summary>The kinds of units of which a scenario names at least one.</summary>
    public static IEnumerable<LossUnit> Stated(ExperimentDefinition experiment) =>
        Enum.GetValues<LossUnit>().Where(unit => Units(experiment, unit).Any(named => named.Key.Length > 0));

    /// <summary>The name of a unit in sentences and options.</summary>
    public static string Word(LossUnit unit) => unit.ToString().ToLowerInvariant();

    /// <summary>The nodes of each unit, under the name that faults use for it.</summary>
    internal static IEnumerable<IGrouping<string, NodeId>> Units(ExperimentDefinition experiment, LossUnit unit) =>
        from container in experiment.Deployment.Containers
        from node in container.Nodes
        group node by NameOf(container, node, unit);

    /// <summary>The name of the unit that holds a node of a container; empty if the scenario names none.</summary>
    internal static string NameOf(Container container, NodeId node, LossUnit unit) => unit switch
    {
        LossUnit.Node => node.ToString(),
        LossUnit.Container => container.Id,
        LossUnit.Host => container.HostOnNetwork ?? container.Id,
        LossUnit.Zone => container.Zone ?? "",
        LossUnit.Organisation => container.Organisation ?? "",
        _ => container.Region ?? "",
    };

    /// <summary>The name of the unit that holds a host; empty if the scenario names none, or the unit is smaller than a host.</summary>
    internal static string NameOf(Host host, LossUnit unit) => unit switch
    {
        LossUnit.Host => host.Id,
        LossUnit.Zone => host.Zone ?? "",
        LossUnit.Organisation => host.Organisation ?? "",
        LossUnit.Region => host.Region ?? "",
        _ => "",
    };

    /// <summary>One unit of each kind that votes or admits transactions. The others hold the same and are in the same place, so their
    /// loss has the same effect.</summary>
    internal static IEnumerable<IGrouping<string, NodeId>> Kinds(ExperimentDefinition experiment, LossUnit unit)
    {
        Func<string?, string?> kindOf = Layout.HostKinds(experiment.Deployment);
        return from nodes in Units(experiment, unit)
               let voting = nodes.Count(n => n.Role == NodeRole.Validator)
               let admitting = nodes.Count(n => n.Role == experiment.Workload.SubmitTo)
               where voting + admitting > 0
               let c = experiment.Deployment.ContainerOf(nodes.First())
               group nodes by (voting, admitting, c.Nodes.Count, c.Cores, c.Memory, kindOf(c.HostOnNetwork), c.Region) into kind
               select kind.First();
    }

    /// <summary>The experiment without some nodes, for closed forms. The nodes must not be a single point of failure.</summary>
    internal static ExperimentDefinition Without(ExperimentDefinition experiment, IEnumerable<NodeId> nodes)
    {
        HashSet<NodeId> lost = [.. nodes];
        IEnumerable<Container> left =
            from container in experiment.Deployment.Containers
            let running = container.Nodes.Where(n => !lost.Contains(n)).ToList()
            where running.Count > 0
            select container with { Nodes = running, Processes = Math.Min(container.Processes, running.Count) };
        return experiment with { Deployment = experiment.Deployment with { Containers = [.. left] } };
    }
}
