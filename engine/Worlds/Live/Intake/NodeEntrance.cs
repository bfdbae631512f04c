using Aurigraph.Live.Time;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ports;
using Aurigraph.Units;
using Aurigraph.Worlds.Load;

namespace Aurigraph.Live.Intake;

/// <summary>The way into a node that the transactions of all protocols share. Thread-safe.</summary>
/// <param name="node">The node.</param>
/// <param name="gate">Limits its open transactions.</param>
/// <param name="submit">Passes transactions to its actors.</param>
/// <param name="isServing">Whether its ledger is known to be that of the network.</param>
public sealed class NodeEntrance(NodeId node, AdmissionGate gate, Action<TransactionGroup> submit, Func<bool> isServing)
{
    private static VirtualTime Now => MonotonicClock.Instance.Now;

    /// <inheritdoc cref="AdmissionGate.Reserve"/>
    public int Reserve(int count) => gate.Reserve(count, Now);

    /// <summary>Takes room for one transaction before it costs any work.</summary>
    /// <returns>Why it is rejected instead; null if it has room.</returns>
    public RejectionReason? ReserveOne()
    {
        RejectionReason reason = isServing() ? RejectionReason.Overloaded : RejectionReason.Unreachable;
        if (reason == RejectionReason.Overloaded && Reserve(1) == 1)
            return null;
        gate.Refuse(1, reason, Now);
        return reason;
    }

    /// <summary>Gives back the room of one transaction that is not submitted after all.</summary>
    public void ReleaseOne() => gate.Release(1);

    /// <summary>Submits transactions. Their submitter hears of those that are rejected, perhaps before this returns.</summary>
    public void Submit(TransactionGroup group)
    {
        if (gate.Admit(group, Now) is { } admitted)
            SubmitReserved(admitted);
    }

    /// <summary>The same for transactions that already have their room.</summary>
    public void SubmitReserved(TransactionGroup group)
    {
        if (isServing())
            submit(group);
        else
            gate.On(new Rejected(node, RejectionReason.Unreachable, group, group.Count));
    }
}
