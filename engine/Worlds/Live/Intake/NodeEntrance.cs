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

    /// <summary>Returns how many of some transactions would find room now, from 0 to <paramref name="count"/>.</summary>
    public int RoomFor(int count) => gate.Allow(count, promised: 0, Now);

    /// <summary>Decides about one transaction before it costs any work.</summary>
    /// <param name="promised">Transactions that got a yes here, and are not submitted yet.</param>
    /// <returns>Why it is rejected; null if it may be submitted.</returns>
    public RejectionReason? Decide(long promised)
    {
        if (isServing())
            return gate.Grant(1, promised, Now) == 0 ? RejectionReason.Overloaded : null;
        gate.Refuse(1, RejectionReason.Unreachable, Now);
        return RejectionReason.Unreachable;
    }

    /// <summary>Submits transactions. Their submitter hears of those that are rejected, perhaps before this returns.</summary>
    public void Submit(TransactionGroup group)
    {
        if (gate.Admit(group, Now) is not { } admitted)
            return;
        if (isServing())
            submit(admitted);
        else
            gate.On(new Rejected(node, RejectionReason.Unreachable, admitted, admitted.Count));
    }
}
