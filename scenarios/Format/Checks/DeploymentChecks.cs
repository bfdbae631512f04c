using Aurigraph.Experiment;
using Aurigraph.Scenarios.Building;
using Aurigraph.Scenarios.Keys;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Checks;

/// <summary>Checks the roles, regions and size of a deployment.</summary>
internal static class DeploymentChecks
{
    // A live node reads the whole scenario in a small container, and simulates nothing.
    private const double AlwaysAllowedBytes = 500e6;

    /// <summary>Checks the number of nodes before any of them is built. Adds an error if they cannot fit into memory.</summary>
    public static bool Fits(KeyValues root, ReadContext context)
    {
        if (!root.TryGet(ScenarioKeys.Deployment, out KeyValues? values)
            || !values.TryGet(DeploymentKeys.Containers, out IReadOnlyList<ListItem<KeyValues>>? groups))
            return true;
        static double NodesOf(ListItem<KeyValues> g) => (double)g.Value.Get(DeploymentKeys.Count) * g.Value.Get(DeploymentKeys.Nodes);
        double nodes = groups.Sum(NodesOf);
        double needed = SimulationMemory.Idle(groups.Sum(g => (double)g.Value.Get(DeploymentKeys.Count)), nodes,
            groups.Where(g => g.Value.Get(DeploymentKeys.Role) == NodeRole.Validator).Sum(NodesOf));
        long available = GC.GetGCMemoryInfo().TotalAvailableMemoryBytes;
        bool lacksMemory = needed > Math.Max(available, AlwaysAllowedBytes);
        if (!lacksMemory && nodes <= DeploymentKeys.MaxNodes)
            return true;
        string cause = lacksMemory
            ? $"even idle they need about {needed / 1e9:N1} GB to simulate, and this machine allows {available / 1e9:N1} GB"
            : $"node numbers end at {DeploymentKeys.MaxNodes:N0}";
        context.Errors.Add(values.At(DeploymentKeys.Containers), values.PathOf(DeploymentKeys.Containers),
            $"the deployment has {nodes:N0} nodes; {cause}: lower `count` or `nodes`");
        return false;
    }

    /// <summary>Adds an error for each problem.</summary>
    public static void Run(KeyValues root, Deployment deployment, ReadContext context)
    {
        KeyValues values = root.Get(ScenarioKeys.Deployment);
        string path = values.PathOf(DeploymentKeys.Containers);
        if (!deployment.Nodes(NodeRole.Validator).Any())
            context.Errors.Add(values.At(DeploymentKeys.Containers), path,
                "the deployment has no validators; it needs at least 1, and 3 to survive a failure: " +
                "add a container with `role: validator`");
        HostChecks.Run(values, deployment, root.GetOr(ScenarioKeys.Workload, null)?.GetOr(WorkloadKeys.Client, null), context);
        SiteChecks.Run(values, deployment, context);
        VolumeChecks.Run(values, context);
        foreach (ListItem<KeyValues> group in values.Get(DeploymentKeys.Containers))
        {
            if (group.Value.IsWritten(DeploymentKeys.Follow) && group.Value.Get(DeploymentKeys.Role) != NodeRole.Slim)
                context.Errors.Add(group.Value.At(DeploymentKeys.Follow), group.Value.PathOf(DeploymentKeys.Follow),
                    "`follow` is only for slim nodes; remove it");
            CheckRegion(group.Value, DeploymentKeys.Region, context);
        }
        foreach (ListItem<KeyValues> host in values.Readable(DeploymentKeys.Hosts))
            CheckRegion(host.Value, HostKeys.Region, context);
        if (!root.TryGet(ScenarioKeys.Workload, out KeyValues? workload) || !workload.TryGet(WorkloadKeys.SubmitTo, out SubmitTarget target)
            || deployment.Nodes(target.Role).Any())
            return;
        List<string> roles = [.. deployment.Containers.Select(c => c.Role).Distinct().Order().Select(DeploymentBuilder.RoleName)];
        string remedy = roles is ["validator"]
            ? "; write `submitTo: leader` if clients talk to the leader, or `submitTo: validator` if they talk to any validator" : "";
        context.Errors.Add(workload.At(WorkloadKeys.SubmitTo), workload.PathOf(WorkloadKeys.SubmitTo),
            $"no node has the role `{DeploymentBuilder.RoleName(target.Role)}`, which admits transactions; " +
            $"the deployment has {NearestName.List(roles)}{remedy}");
    }

    private static void CheckRegion(KeyValues group, Key<string> key, ReadContext context)
    {
        if (group.TryGet(key, out string? region) && region is "rest" or "leader")
            context.Errors.Add(group.At(key), group.PathOf(key), $"`{region}` is reserved for faults; choose another name for the region");
        else if (region is not null && NodeId.TryParse(region, out _))
            context.Errors.Add(group.At(key), group.PathOf(key), $"`{region}` is the name of a node; choose another name for the region");
    }
}
