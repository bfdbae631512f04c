using Aurigraph.Measurement;
using Aurigraph.Simulation.World;
using Aurigraph.Units;
using Aurigraph.Worlds.Recording;

namespace Aurigraph.Simulation.Recording;

/// <summary>Records how far the slowest node of each role is behind the committed log. Finality does not show that: it waits neither for
/// business and slim nodes, nor for a minority of validators.</summary>
internal sealed class LagRecorder(SimulatedWorld world)
{
    private readonly Role[] _roles = [.. world.Nodes.Where(n => n.Follows).GroupBy(n => n.Id.Role).Select(g => new Role([.. g]))];

    /// <summary>Takes a sample at the end of a step.</summary>
    public void Sample()
    {
        CommitRecorder commits = world.Recorder.Commits;
        ByteCount size = world.Experiment.Workload.MeanSize + world.Experiment.Crypto.SignatureSize;
        long final = world.Recorder.Transactions.Final;
        // A slim node applies before it archives. With a slow disk, its backlog is in memory until its window is full.
        double entriesPerByte = final == 0 ? 0 : commits.Batches / ((double)final * size.Bytes);
        foreach (Role role in _roles)
        {
            double most = 0;
            for (int i = 0; i < role.Nodes.Length; i++)
            {
                SimulatedNode node = role.Nodes[i];
                // A node that a fault keeps down is lost, not slow. Without faults, the load has killed it.
                if (!world.Recorder.Members.Counts(node.Id) || (!node.IsUp && world.Experiment.Faults.Count > 0))
                    continue;
                double behind = commits.Committed - commits.AppliedBy(node.Id).Index + (node.UnarchivedBytes * entriesPerByte);
                role.Sums[i] += behind;
                most = Math.Max(most, behind);
            }
            role.Entries.Add(most);
        }
    }

    /// <summary>One series for each role with nodes that follow the log.</summary>
    public IReadOnlyList<LagSeries> Series() => [.. _roles.Select(SeriesOf)];

    private LagSeries SeriesOf(Role role)
    {
        var series = new LagSeries(role.Nodes[Array.IndexOf(role.Sums, role.Sums.Max())].Id, role.Entries);
        (NodeId node, VirtualTime at) = role.Nodes.Select(n => (n.Id, At: world.Recorder.Commits.FirstRestore(n.Id) ?? VirtualTime.Never))
            .MinBy(n => n.At.Nanoseconds);
        return at == VirtualTime.Never ? series : series with { Restored = node, RestoredAtSeconds = at.Seconds };
    }

    private sealed class Role(SimulatedNode[] nodes)
    {
        public SimulatedNode[] Nodes { get; } = nodes;

        /// <summary>For each node, the sum of its samples.</summary>
        public double[] Sums { get; } = new double[nodes.Length];

        public List<double> Entries { get; } = [];
    }
}
