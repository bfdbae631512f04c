using Akka.Actor;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;

namespace Aurigraph.Storage.States;

/// <summary>Keeps no state on disk: after a restart the node applies the whole log again.</summary>
internal sealed class MemoryStateStore : IStateStore
{
    /// <inheritdoc/>
    public bool IsDurable => false;

    /// <inheritdoc/>
    public LedgerState? Recover() => null;

    /// <summary>Does nothing: without stored state, accounts have their initial balances.</summary>
    public void ReadAccounts(AccountBook accounts)
    {
    }

    /// <inheritdoc/>
    public void Checkpoint(LedgerState state, AccountChanges? changes, long bytes, IActorRef replyTo, object completion) =>
        replyTo.Tell(completion, ActorRefs.NoSender);

    /// <inheritdoc/>
    public void Restore(LedgerState state, AccountBook? accounts, long bytes, IActorRef replyTo, object completion) =>
        replyTo.Tell(completion, ActorRefs.NoSender);
}
