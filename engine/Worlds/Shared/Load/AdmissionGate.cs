using Aurigraph.Experiment;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Worlds.Load;

/// <summary>Applies an <see cref="AdmissionLimit"/> and the size of the mempool before transactions cost a node any work. It stands between
/// the node and its probe, from whose events it learns which transactions are still open. Thread-safe.</summary>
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

    /// <summary>The transactions that fit into the node's mempool.</summary>
    public long MempoolCapacity { get; init; } = long.MaxValue;

    /// <summary>How many more transactions the node would get now.</summary>
    public long Room
    {
        get
        {
            lock (_gate)
                return Math.Clamp(_limit.Limit - _limit.Open, 0, MempoolRoom);
        }
    }

    private long MempoolRoom => Math.Max(0, MempoolCapacity - _limit.Open);

    /// <summary>How long a transaction may wait under overload: well above what the settings of the scenario make it wait.</summary>
    public static Duration HorizonOf(ExperimentDefinition experiment) => Duration.Max(
        Duration.Max(HorizonMin * experiment.Live.Slowdown, experiment.Consensus.ElectionTimeoutMin),
        (experiment.Batching.MaxDelay + experiment.Consensus.AppendDelay) * 4);

    /// <summary>Decides about transactions before they are received or checked, and rejects as overloaded those that find no room. It
    /// reserves nothing, so the others must still pass <see cref="Admit"/>.</summary>
    /// <param name="count">The number of transactions; not negative.</param>
    /// <param name="promised">Transactions that were granted to the same client before and have not arrived yet.</param>
    /// <param name="now">The current time.</param>
    /// <returns>How many are worth the work, from 0 to <paramref name="count"/>.</returns>
    public int Grant(int count, long promised, VirtualTime now)
    {
        int granted = Allow(count, promised, now);
        if (granted < count)
            Refuse(count - granted, RejectionReason.Overloaded, now);
        return granted;
    }

    /// <summary>Like <see cref="Grant"/>, for a client that is made to wait with the others. It rejects nothing.</summary>
    public int Allow(int count, long promised, VirtualTime now)
    {
        lock (_gate)
            return (int)Math.Max(0, _limit.Allow(Math.Min(promised + count, MempoolRoom), now) - promised);
    }

    /// <summary>Takes room for as many of some transactions as fit, and rejects nothing. The caller gives those to the node without
    /// <see cref="Admit"/>, or calls <see cref="Release"/>.</summary>
    /// <param name="count">The number of transactions.</param>
    /// <param name="now">The current time.</param>
    /// <param name="displaced">So many fewer fit into memory at the moment, because something else has their room.</param>
    /// <returns>How many fit, from 0 to <paramref name="count"/>.</returns>
    public int Reserve(int count, VirtualTime now, long displaced = 0)
    {
        lock (_gate)
            return _limit.Take((int)Math.Min(count, MempoolRoom), now, displaced);
    }

    /// <summary>Gives back the room of transactions that will not become final.</summary>
    public void Release(int count)
    {
        lock (_gate)
            _limit.OnRejected(count);
    }

    /// <summary>Rejects at least one transaction that has taken no room.</summary>
    public void Refuse(int count, RejectionReason reason, VirtualTime now) => probe.On(Rejected.Due(node, reason, count, now));

    /// <summary>Returns the first transactions of a submission that the node may get, or null for none. The others have been rejected as
    /// overloaded.</summary>
    public TransactionGroup? Admit(TransactionGroup group, VirtualTime now)
    {
        int taken = Reserve(group.Count, now);
        if (taken == group.Count)
            return group;
        probe.On(new Rejected(node, RejectionReason.Overloaded, group, group.Count - taken));
        return taken == 0 ? null : group.Take(taken).Detached();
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
            Release(rejected.Transactions);
        }
        probe.On(nodeEvent);
    }
}
