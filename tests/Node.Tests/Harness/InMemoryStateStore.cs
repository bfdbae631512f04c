using Akka.Actor;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;

namespace Aurigraph.Node.Tests.Harness;

/// <summary>An in-memory state store whose checkpoints are durable at once.</summary>
internal sealed class InMemoryStateStore : IStateStore
{
    /// <summary>The last checkpoint.</summary>
    public LedgerState? Last { get; set; }

    /// <summary>Number of checkpoints written.</summary>
    public int Count { get; private set; }

    /// <summary>If set, collects the completions instead of sending them.</summary>
    public List<Action>? Held { get; set; }

    public bool IsDurable => true;

    public LedgerState? Recover() => Last;

    public void ReadAccounts(AccountBook accounts)
    {
    }

    public void Checkpoint(LedgerState state, AccountChanges? changes, long bytes, IActorRef replyTo, object completion)
    {
        Last = state;
        Count++;
        if (Held is null)
            replyTo.Tell(completion);
        else
            Held.Add(() => replyTo.Tell(completion));
    }

    public void Restore(LedgerState state, AccountBook? accounts, long bytes, IActorRef replyTo, object completion) =>
        Checkpoint(state, null, bytes, replyTo, completion);
}
