using Akka.Actor;
using Aurigraph.Node.Ports;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Node.Ledger;

/// <summary>Holds all balances in memory and writes them to checkpoints: the pages that changed, or all accounts if the store takes
/// whole checkpoints.</summary>
/// <param name="self">The node.</param>
/// <param name="accounts">The balances.</param>
/// <param name="store">Receives the checkpoints.</param>
/// <param name="transactionSize">Size of a transaction in bytes.</param>
/// <param name="ledger">The actor that runs the ledger.</param>
internal sealed class BalancesInMemory(NodeId self, AccountBook accounts, IStateStore store, int transactionSize, IActorRef ledger)
    : ILedgerBalances
{
    /// <summary>The balances.</summary>
    public AccountBook Accounts => accounts;

    /// <inheritdoc/>
    public ulong Hash => accounts.Hash;

    /// <inheritdoc/>
    public bool CanCaptureWhileApplying => store.Whole is not null || store.Records is not null;

    /// <inheritdoc/>
    public bool Fetch(ReadOnlySpan<BacklogEntry> entries, LookupGroup group) => true;

    /// <inheritdoc/>
    public void Apply(Execution execution)
    {
        if (accounts.Settings.HasNonces)
            execution.SkipUsedNonces(accounts);
        if (execution.Executor is { } executor)
            executor.Run(execution, accounts);
        else if (execution.Repeated == 0)
            accounts.Apply(execution.Heads.All, execution.Failed);
        else
            accounts.Apply(execution.Content.Span, transactionSize, execution.Failed);
    }

    /// <inheritdoc/>
    public void Read(ReadAccount request, LogIndex applied) => request.Answer(Array.ConvertAll(request.Accounts, account =>
    {
        AccountValue found = accounts.Read(account);
        return new AccountReading(found.Balance, found.LastNonce, applied);
    }));

    /// <inheritdoc/>
    public void CompleteEntry(LogIndex index)
    {
    }

    /// <inheritdoc/>
    public void Checkpoint(LedgerState state, long bytes)
    {
        if (store.Whole is { } whole)
        {
            whole.Checkpoint(state, accounts.Freeze(), ledger, new CheckpointDurable(state));
            return;
        }
        if (!accounts.IsConserved)
            throw new InvariantException(self,
                $"transfers did not conserve money: at entry {state.Applied}, the balances add up to {accounts.Total}");
        store.Checkpoint(state, accounts.TakeChanges(), bytes, ledger, new CheckpointDurable(state));
    }

    /// <inheritdoc/>
    public bool TryAmend(LedgerState state)
    {
        if (store.Whole is not { CanAmend: true } whole || accounts.TakeAmendment() is not { } amendment)
            return false;
        whole.Amend(state, amendment, ledger, new CheckpointDurable(state));
        return true;
    }

    /// <inheritdoc/>
    public void OnCheckpointDurable(BalanceChanges changes)
    {
    }

    /// <summary>With whole checkpoints or records, sends the last checkpoint instead of a copy of the current state. The log still has
    /// all entries after it.</summary>
    public void Capture(LedgerState state, NodeId taker)
    {
        if (store.Whole is { } whole)
            whole.TakeImage(ledger, image => StateCaptured.Of(image, taker));
        else if (store.Records is { } records)
            records.TakeImage(ledger, image => StateCaptured.Of(image, taker));
        else
            ledger.Tell(new StateCaptured(state, taker) { Content = LedgerStateCodec.Write(state, accounts) });
    }
}
