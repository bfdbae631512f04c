using Aurigraph.Experiment;
using Aurigraph.Scenarios.Building;
using Aurigraph.Scenarios.Keys;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Checks;

/// <summary>Checks the roles, regions and size of a deployment.</summary>
internal static class DeploymentChecks
{
    /// <summary>Adds an error for each problem.</summary>
    public static void Run(KeyValues root, Deployment deployment, ReadContext context)
    {
        KeyValues values = root.Get(ScenarioKeys.Deployment);
        string path = values.PathOf(DeploymentKeys.Containers);
        int nodes = deployment.Containers.Sum(c => c.Nodes.Count);
        if (nodes > DeploymentKeys.MaxNodes)
            context.Errors.Add(values.At(DeploymentKeys.Containers), path,
                $"the deployment has {nodes} nodes; at most {DeploymentKeys.MaxNodes} are allowed");
        if (!deployment.Nodes(NodeRole.Validator).Any())
            context.Errors.Add(values.At(DeploymentKeys.Containers), path,
                "the deployment has no validators; it needs at least 1, and 3 to survive a failure: " +
                "add a container with `role: validator`");
        HostChecks.Run(values, deployment, context);
        foreach (ListItem<KeyValues> group in values.Get(DeploymentKeys.Containers))
        {
            if (group.Value.IsWritten(DeploymentKeys.Follow) && group.Value.Get(DeploymentKeys.Role) != NodeRole.Slim)
                context.Errors.Add(group.Value.At(DeploymentKeys.Follow), group.Value.PathOf(DeploymentKeys.Follow),
                    "`follow` is only for slim nodes; remove it");
            if (group.Value.TryGet(DeploymentKeys.Region, out string? region) && region is "rest" or "leader")
                context.Errors.Add(group.Value.At(DeploymentKeys.Region), group.Value.PathOf(DeploymentKeys.Region),
                    $"`{region}` is reserved for faults; choose another name for the region");
            else if (region is not null && NodeId.TryParse(region, out _))
                context.Errors.Add(group.Value.At(DeploymentKeys.Region), group.Value.PathOf(DeploymentKeys.Region),
                    $"`{region}` is the name of a node; choose another name for the region");
        }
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
}
