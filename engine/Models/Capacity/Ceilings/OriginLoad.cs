using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Ceilings;

/// <summary>The load of one admitting node and the batches that it creates, at a given rate of the whole network. A batch closes at the
/// first of three limits; when it closes by age, it holds 1 + r d transactions on average (renewal argument;
/// see tests/Laws/README.md).</summary>
/// <param name="Node">The node.</param>
/// <param name="Container">Index of its container.</param>
/// <param name="Rate">Its transactions per second.</param>
/// <param name="BatchTransactions">Mean number of transactions in a batch.</param>
/// <param name="Groups">Groups of arrivals per second. Each group is one job of signature checks.</param>
internal readonly record struct OriginLoad(NodeId Node, int Container, double Rate, double BatchTransactions, double Groups)
{
    /// <summary>Whether batches close at their largest size, and so are all equal.</summary>
    public bool IsFull { get; init; }

    public double Batches => Rate / BatchTransactions;

    /// <summary>Computes the load of each admitting node.</summary>
    /// <param name="experiment">The experiment.</param>
    /// <param name="origins">Admitting nodes with their shares.</param>
    /// <param name="tps">Transactions per second of the whole network.</param>
    /// <param name="round">Seconds from closing a batch until it is final. Used only by <see cref="BatchingPolicy.Waiting"/>, where a batch
    /// holds what arrived while the allowed number of batches was in progress.</param>
    public static OriginLoad[] Of(
        ExperimentDefinition experiment, (NodeId Node, int Container, double Share)[] origins, double tps, double round)
    {
        double full = Math.Min(experiment.Batching.MaxTransactions,
            Math.Max(1, ProcessBudget.BatchBytes(experiment).Bytes / experiment.TransactionBytes));
        if (experiment.Mempool.MaxInFlight > 0)
            full = Math.Min(full, experiment.Mempool.MaxInFlight);
        double delay = experiment.Batching.Policy == BatchingPolicy.Waiting ? round / experiment.Batching.UnderWay
            : experiment.Batching.MaxDelay.Seconds;
        double span = Granularity.GroupSpan(experiment).Seconds;
        double pause = Granularity.SubmissionPause.Seconds;
        var loads = new OriginLoad[origins.Length];
        for (int i = 0; i < origins.Length; i++)
        {
            double rate = tps * origins[i].Share;
            double group = rate > Granularity.GroupAbovePerSecond ? 1 + (rate * span) : 1;
            if (experiment.Costs.Node.IsStated)
                group = (rate * pause) + Math.Exp(-rate * pause); // The driver pauses, then waits for a transaction if none is due.
            double batch = experiment.Batching.Policy == BatchingPolicy.Waiting ? Math.Max(1, rate * delay) : 1 + (rate * delay);
            loads[i] = new OriginLoad(origins[i].Node, origins[i].Container, rate, Math.Min(batch, full), rate / group)
            {
                IsFull = batch >= full,
            };
        }
        return loads;
    }

    /// <summary>The admitting nodes and their shares of the load. The k-th node gets a share proportional to k^-s, where s is the
    /// imbalance. If clients submit to the leader, it gets the whole load.</summary>
    public static (NodeId Node, int Container, double Share)[] Shares(ExperimentDefinition experiment, int leader)
    {
        if (experiment.Workload.ToLeader)
            return [(experiment.Deployment.Containers[leader].Nodes[0], leader, 1)];
        (NodeId Node, int Container)[] origins = [.. experiment.Deployment.Containers
            .SelectMany((c, i) => c.Nodes.Select(n => (Node: n, Container: i)))
            .Where(o => o.Node.Role == experiment.Workload.SubmitTo).OrderBy(o => o.Node)];
        double[] weights = [.. origins.Select((_, k) => Math.Pow(k + 1, -experiment.Workload.Imbalance))];
        double sum = weights.Sum();
        return [.. origins.Select((o, k) => (o.Node, o.Container, weights[k] / sum))];
    }
}
