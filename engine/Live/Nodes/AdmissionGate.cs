using Aurigraph.Experiment;
using Aurigraph.Live.Time;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Live.Nodes;

/// <summary>Applies an <see cref="AdmissionLimit"/> before transactions reach the mailboxes of a node. It stands between the node and its
/// probe, from whose events it learns which transactions are still open. Thread-safe.</summary>
/// <param name="node">The node.</param>
/// <param name="limit">The limit.</param>
/// <param name="probe">Gets all events of the node, and the rejections of the gate.</param>
internal sealed class AdmissionGate(NodeId node, AdmissionLimit limit, INodeProbe probe) : INodeProbe
{
    private static readonly Duration HorizonMin = Duration.FromSeconds(2);

    private readonly Lock _gate = new();

    /// <inheritdoc/>
    public bool WantsMessages => probe.WantsMessages;

    /// <summary>How long a transaction may wait under overload: well above what the settings of the scenario make it wait.</summary>
    public static Duration HorizonOf(ExperimentDefinition experiment) => Duration.Max(
        Duration.Max(HorizonMin * experiment.Live.Slowdown, experiment.Consensus.ElectionTimeoutMin),
        (experiment.Batching.MaxDelay + experiment.Consensus.AppendDelay) * 4);

    /// <summary>Returns the first transactions of a submission that the node may get, or null for none. The others have been rejected as
    /// overloaded.</summary>
    public TransactionGroup? Admit(TransactionGroup group)
    {
        int taken;
        lock (_gate)
            taken = limit.Take(group.Count, MonotonicClock.Instance.Now);
        if (taken == group.Count)
            return group;
        probe.On(new Rejected(node, RejectionReason.Overloaded, group, group.Count - taken));
        if (taken == 0)
            return null;
        // A copy, because a part would keep the bytes of the whole submission in memory.
        TransactionGroup part = group.Take(taken);
        return new TransactionGroup(part.Scheduled.ToArray(), part.Content.ToArray(), group.Submitter);
    }

    /// <inheritdoc/>
    public void On(NodeEvent nodeEvent)
    {
        if (nodeEvent is BatchFinal final)
        {
            lock (_gate)
                limit.OnFinal(final.Batch.Count);
        }
        else if (nodeEvent is Rejected rejected)
        {
            lock (_gate)
                limit.OnRejected(rejected.Transactions);
        }
        probe.On(nodeEvent);
    }
}
