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

    /// <summary>Whether transactions may be submitted to the node. If not, they have been rejected as overloaded.</summary>
    public bool Admits(TransactionGroup group)
    {
        lock (_gate)
        {
            if (limit.TryTake(group.Count, MonotonicClock.Instance.Now))
                return true;
        }
        probe.On(new Rejected(node, RejectionReason.Overloaded, group, group.Count));
        return false;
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
