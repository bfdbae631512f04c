using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Rollout.Rehearsal;

/// <summary>The steps in which one network grows into another. Each step adds one voter and a proportional share of the other nodes. The
/// last step applies the settings of the other network.</summary>
/// <param name="From">Name of the first network.</param>
/// <param name="To">Name of the last network.</param>
/// <param name="Sizes">Sizes in order, starting with the current network.</param>
public sealed record GrowthPlan(string From, string To, IReadOnlyList<NetworkSize> Sizes)
{
    /// <summary>Most added voters in a plan. Each needs a run.</summary>
    public const int SizesMax = 100;

    /// <summary>Creates a plan, or returns the error if there is none.</summary>
    public static (GrowthPlan? Plan, string Fault) Between(ExperimentDefinition start, ExperimentDefinition to)
    {
        int begin = Voters(start), end = Voters(to);
        if (end <= begin)
            return (null, $"it has {end} voters and {start.Name} has {begin}; a network with more voters was expected. Swap the two, " +
                "or name a larger one.");
        if (end - begin > SizesMax)
            return (null, $"it has {end - begin} more voters than {start.Name}, and each needs a run; at most {SizesMax} are allowed. " +
                "Grow in two rehearsals.");
        List<NetworkSize> sizes = [new($"{begin} voters", start)];
        for (int voters = begin + 1; voters <= end; voters++)
        {
            Deployment before = sizes[^1].Experiment.Deployment;
            Deployment grown = voters == end
                ? to.Deployment : Mixed(start.Deployment, to.Deployment, (double)(voters - begin) / (end - begin));
            NodeId? joins = start.Workload.SubmitTo == NodeRole.Validator ? null : Newest(before, grown);
            sizes.Add(new NetworkSize($"{voters} voters", start with { Deployment = grown }) { Joins = joins });
        }
        sizes.Add(new NetworkSize($"{end} voters, settings of {to.Name}", to with { Seed = start.Seed, Workload = start.Workload }));
        return (new GrowthPlan(start.Name, to.Name, sizes), "");
    }

    /// <summary>Creates an intermediate deployment. Containers are filled in order, and a container that gains a node has its new
    /// shape.</summary>
    internal static Deployment Mixed(Deployment start, Deployment to, double share)
    {
        List<Container> containers = [];
        foreach (NodeRole role in Enum.GetValues<NodeRole>())
        {
            List<Container> old = [.. start.Containers.Where(c => c.Role == role)], grown = [.. to.Containers.Where(c => c.Role == role)];
            List<int> counts = Counts(old, grown, share);
            int node = 0;
            for (int i = 0; i < counts.Count; i++)
            {
                if (counts[i] == 0)
                    continue;
                Container shape = i < old.Count && (i >= grown.Count || counts[i] == old[i].Nodes.Count) ? old[i] : grown[i];
                int first = node + 1;
                containers.Add(shape with { Nodes = [.. Enumerable.Range(first, counts[i]).Select(k => new NodeId(role, k))],
                    Processes = shape.Processes == 1 ? 1 : counts[i] });
                node += counts[i];
            }
        }
        List<Host> hosts = [.. to.Hosts, .. start.Hosts.Where(h => to.Hosts.All(t => t.Id != h.Id))];
        List<Reservation> reserved = [.. to.Infrastructure, .. start.Infrastructure.Where(r => to.Hosts.All(t => t.Id != r.Host))];
        return start with { Name = $"{start.Name}-to-{to.Name}", Containers = containers, Hosts = hosts, Infrastructure = reserved };
    }

    /// <summary>Number of nodes in each container of a role.</summary>
    private static List<int> Counts(List<Container> old, List<Container> grown, double share)
    {
        int begin = old.Sum(c => c.Nodes.Count), end = grown.Sum(c => c.Nodes.Count);
        int total = begin + (int)Math.Round((end - begin) * share, MidpointRounding.AwayFromZero);
        List<int> counts = [.. Enumerable.Range(0, Math.Max(old.Count, grown.Count)).Select(i => i < old.Count ? old[i].Nodes.Count : 0)];
        List<int> goal = [.. Enumerable.Range(0, counts.Count).Select(i => i < grown.Count ? grown[i].Nodes.Count : 0)];
        while (counts.Sum() < total && counts.Index().Any(c => c.Item < goal[c.Index]))
            counts[counts.Index().First(c => c.Item < goal[c.Index]).Index]++;
        while (counts.Sum() > total && counts.Index().Any(c => c.Item > goal[c.Index]))
            counts[counts.Index().Last(c => c.Item > goal[c.Index]).Index]--;
        return counts;
    }

    /// <summary>The last validator of the container that gained one.</summary>
    private static NodeId? Newest(Deployment before, Deployment grown)
    {
        var had = before.Containers.ToDictionary(c => c.Id, c => c.Nodes.Count, StringComparer.Ordinal);
        return grown.Containers.FirstOrDefault(c => c.Role == NodeRole.Validator && c.Nodes.Count > had.GetValueOrDefault(c.Id))?.Nodes[^1];
    }

    private static int Voters(ExperimentDefinition experiment) => experiment.Deployment.Nodes(NodeRole.Validator).Count();
}

/// <summary>A size of a network.</summary>
/// <param name="Name">Name of the size, such as <c>21 voters</c>.</param>
/// <param name="Experiment">The network.</param>
public sealed record NetworkSize(string Name, ExperimentDefinition Experiment)
{
    /// <summary>The voter that joins under load. Null if no voter joins during the run, because none is added or validators admit
    /// transactions themselves.</summary>
    public NodeId? Joins { get; init; }
}
