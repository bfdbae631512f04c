using Aurigraph.Node.Admission;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Events;
using Aurigraph.Node.Intake;
using Aurigraph.Node.Ports;
using Aurigraph.Units;
using Aurigraph.Worlds.Load;

namespace Aurigraph.Worlds.Intake;

/// <summary>The way into a node that the transactions of all protocols share. It keeps their order of arrival. Thread-safe.
/// <para>Everything that can refuse a client's transaction for the moment is asked in <see cref="Reserve"/>, before the client's next one
/// is read. The node never drops a reserved transaction for such a reason, because later ones would already have overtaken it.</para>
/// </summary>
/// <param name="node">The node.</param>
/// <param name="gate">Limits its open transactions.</param>
/// <param name="submit">Passes transactions to its actors.</param>
/// <param name="isServing">Whether its ledger is known to be that of the network.</param>
/// <param name="clock">The node's clock.</param>
public sealed class NodeEntrance(NodeId node, AdmissionGate gate, Action<TransactionGroup> submit, Func<bool> isServing, IClock clock)
{
    /// <summary>The memory of the calls that bring transactions.</summary>
    public CallMemory Calls { get; init; } = CallMemory.Unlimited();

    /// <summary>The memory of the node's connections to clients.</summary>
    public ConnectionMemory Connections { get; init; } = ConnectionMemory.Unlimited();

    /// <summary>Lends the memory for batches of transactions; null if the node has no pool.</summary>
    internal BodyPool? Bodies { get; init; }

    /// <summary>Whether the node has not heard from a leader for longer than an election takes. The endpoints then refuse clients, which
    /// are better off at another node. A load driver is not refused, so that it measures an outage as a simulation does.</summary>
    public Func<bool> IsCutOff { get; init; } = () => false;

    /// <summary>The room in the node's mempool and memory; null if only the gate limits what is submitted.</summary>
    public IAdmissionRoom? Room { get; init; }

    /// <summary>Holds the single transactions that have arrived and wait for others; null if there can be none.</summary>
    internal ArrivalOrder<TrackedTransaction>? Order { get; set; }

    /// <summary>The time by the node's clock.</summary>
    internal VirtualTime Now => clock.Now;

    /// <summary>Takes room for as many of some transactions as fit, and rejects nothing. A node that does not serve has none.</summary>
    /// <param name="starts">Where each transaction begins, in bytes, and then where the last one ends.</param>
    /// <param name="obstacle">If none fits, the reason.</param>
    /// <returns>How many of the first transactions fit.</returns>
    public int Reserve(ReadOnlySpan<int> starts, out RejectionReason obstacle)
    {
        bool serves = isServing();
        obstacle = serves ? RejectionReason.Overloaded : RejectionReason.Unreachable;
        int count = serves ? gate.Reserve(starts.Length - 1, Now, Calls.DisplacedTransactions + Connections.DisplacedTransactions) : 0;
        if (count == 0 || Room?.TryTake(count, starts[count] - starts[0]) is not { } lack)
            return count;
        gate.Release(count);
        obstacle = lack;
        return 0;
    }

    /// <summary>Takes room for one transaction of so many bytes before it costs any work.</summary>
    /// <returns>Why it is rejected instead; null if it has room.</returns>
    public RejectionReason? ReserveOne(int bytes)
    {
        if (Reserve([0, bytes], out RejectionReason reason) == 1)
            return null;
        Refuse(1, reason);
        return reason;
    }

    /// <summary>Counts at least one transaction as rejected that has taken no room.</summary>
    public void Refuse(int count, RejectionReason reason) => gate.Refuse(count, reason, Now);

    /// <summary>Gives back the room of one transaction of so many bytes that is not submitted after all.</summary>
    public void ReleaseOne(int bytes)
    {
        Room?.Free(1, bytes);
        gate.Release(1);
    }

    /// <summary>Submits the transactions of a load driver, which keeps no order. Their submitter hears of those that are rejected,
    /// before this returns or later.</summary>
    public void Submit(TransactionGroup group)
    {
        if (gate.Admit(group, Now) is { } admitted)
            SubmitReserved(admitted);
    }

    /// <summary>The same for transactions that already have their room.</summary>
    public void SubmitReserved(TransactionGroup group)
    {
        if (Order is { } order)
            order.Submit(group);
        else
            SubmitInTurn(group);
    }

    /// <summary>The same for transactions whose turn has come.</summary>
    internal void SubmitInTurn(TransactionGroup group)
    {
        if (group.HasRoom || isServing())
            submit(group);
        else
            gate.On(new Rejected(node, RejectionReason.Unreachable, group, group.Count));
    }
}
