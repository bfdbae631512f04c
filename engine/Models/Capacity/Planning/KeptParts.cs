using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Planning;

/// <summary>What of a scenario every design has: the fixed keys, what they imply, and the <see cref="Safeguard"/>s.</summary>
/// <param name="now">The scenario.</param>
/// <param name="rules">The rules.</param>
internal sealed class KeptParts(Design now, PlanRules rules)
{
    private readonly Dictionary<(string, NodeRole), int> _owned = Owned(now.Experiment, rules);

    /// <summary>The keys among some that keep their values.</summary>
    public IEnumerable<DesignKey> Among(IReadOnlyList<DesignKey> keys)
    {
        HashSet<string> items = [.. keys.Select(key => key.Path).Where(IsKept).Select(DesignKey.ItemOf)];
        // A host takes the figures that it does not state from the network and the cost table.
        foreach ((int index, Host host) in now.Hosts.Index())
        {
            if (host.Nic is null && items.Contains($"deployment.hosts[{index}].nic"))
                items.Add("network.nic");
            if (host.Disk is not { Bandwidth: not null, SyncLatency: not null, ReadIops: not null, ReadLatency: not null }
                && items.Contains($"deployment.hosts[{index}].disk"))
                items.Add("costs.disk");
        }
        return keys.Where(key => items.Contains(DesignKey.ItemOf(key.Path)));
    }

    /// <summary>Whether each organisation has as many nodes of the kept roles as in the scenario, and the same share of the
    /// votes.</summary>
    public bool AreIn(ExperimentDefinition design)
    {
        if (_owned.Count == 0)
            return true;
        (NodeRole Role, double Factor)[] grown =
            [.. Owned(design, rules).Select(own => (own.Key.Item2, (double)own.Value / _owned[own.Key]))];
        bool shiftsVotes = grown.Where(own => own.Role == NodeRole.Validator).Distinct().Count() > 1;
        return grown.All(own => own.Factor >= 1) && !(shiftsVotes && design.Deployment.Containers.Any(c => c.Organisation is not null));
    }

    private static Dictionary<(string, NodeRole), int> Owned(ExperimentDefinition experiment, PlanRules rules) => (
        from container in experiment.Deployment.Containers
        let owner = container.Organisation ?? container.Region
        where owner is not null && (container.Role == NodeRole.Validator ? rules.Kept.Contains(Safeguard.Validators)
            : DiskFootprint.Archives(container) && rules.Kept.Contains(Safeguard.Archives))
        group container.Nodes.Count by (owner, container.Role)).ToDictionary(nodes => nodes.Key, nodes => nodes.Sum());

    private bool IsKept(string path) => rules.Fixes(path)
        || (path == "crypto.verify" && rules.Kept.Contains(Safeguard.Signatures))
        || (path.EndsWith(".follow", StringComparison.Ordinal) && rules.Kept.Contains(Safeguard.Archives))
        || (rules.Machines is not null && Enumerable.Range(0, now.Hosts.Count)
            .Any(host => PlanRules.Covers($"deployment.hosts[{host}]", path) && rules.OwnsHost(host)));
}
