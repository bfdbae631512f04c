using Aurigraph.Experiment;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Worlds.Load;

/// <summary>Applies an <see cref="AdmissionLimit"/> before transactions reach the mailboxes of a node. It stands between the node and its
/// probe, from whose events it learns which transactions are still open. Thread-safe.</summary>
/// <param name="node">The node.</param>
/// <param name="most">The transactions that fit into memory; positive.</param>
/// <param name="horizon">How long a transaction may wait under overload; positive.</param>
/// <param name="probe">Gets all events of the node, and the rejections of the gate.</param>
public sealed class AdmissionGate(NodeId node, long most, Duration horizon, INodeProbe probe) : INodeProbe
{
    private static readonly Duration HorizonMin = Duration.FromSeconds(2);

    private readonly AdmissionLimit _limit = new(most, horizon);
    private readonly Lock _gate = new();

    /// <inheritdoc/>
    public bool WantsMessages => probe.WantsMessages;

    /// <summary>How long a transaction may wait under overload: well above what the settings of the scenario make it wait.</summary>
    public static Duration HorizonOf(ExperimentDefinition experiment) => Duration.Max(
        Duration.Max(HorizonMin * experiment.Live.Slowdown, experiment.Consensus.ElectionTimeoutMin),
        (experiment.Batching.MaxDelay + experiment.Consensus.AppendDelay) * 4);

    /// <summary>Returns the first transactions of a submission that the node may get, or null for none. The others have been rejected as
    /// overloaded.</summary>
    public TransactionGroup? Admit(TransactionGroup group, VirtualTime now)
    {
        int taken;
        lock (_gate)
            taken = _limit.Take(group.Count, now);
        if (taken == group.Count)
            return group;
        probe.On(new Rejected(node, RejectionReason.Overloaded, group, group.Count - taken));
        if (taken == 0)
            return null;
        // A copy, because a part would keep the bytes of the whole submission in memory.
        TransactionGroup part = group.Take(taken);
        return new TransactionGroup(part.Scheduled.ToArray(), part.Content.ToArray(), group.Submitter) { Attempt = group.Attempt };
    }

    /// <inheritdoc/>
    public void On(NodeEvent nodeEvent)
    {
        if (nodeEvent is BatchFinal final)
        {
            lock (_gate)
                _limit.OnFinal(final.Batch.Count);
        }
        else if (nodeEvent is Rejected rejected)
        {
            lock (_gate)
                _limit.OnRejected(rejected.Transactions);
        }
        probe.On(nodeEvent);
    }
}
