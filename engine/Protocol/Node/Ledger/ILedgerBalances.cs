using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Node.Ledger;

/// <summary>The balances of accounts, in memory or on disk, as the ledger uses them. The ledger actor makes all calls except
/// <see cref="Apply"/>, which runs in a compute job. Meanwhile the actor calls only <see cref="OnCheckpointDurable"/>.</summary>
internal interface ILedgerBalances
{
    /// <summary>The <see cref="BalanceHash"/> of all balances.</summary>
    ulong Hash { get; }

    /// <summary>Whether <see cref="Capture"/> may be called while a batch is being applied.</summary>
    bool CanCaptureWhileApplying { get; }

    /// <summary>Loads the balances that the batches of some entries refer to.</summary>
    /// <param name="entries">Consecutive entries with their bodies. Calls must follow the order of the log.</param>
    /// <param name="group">Stands for these entries.</param>
    /// <returns>Whether the balances are available now. If not, the ledger receives the group once they are.</returns>
    bool Fetch(ReadOnlySpan<BacklogEntry> entries, LookupGroup group);

    /// <summary>Executes the transfers of the next batch. Its balances must be available. Ordered nonces are part of the accounts, so this
    /// also leaves out the transfers whose nonces are not new.</summary>
    void Apply(Execution execution);

    /// <summary>Answers a request at once, or has an <see cref="AccountFetched"/> sent to the ledger.</summary>
    void Read(ReadAccount request, LogIndex applied);

    /// <summary>The ledger has finished with an entry, whether or not it had an effect.</summary>
    void CompleteEntry(LogIndex index);

    /// <summary>Writes a state with the changed balances. The ledger receives a <see cref="CheckpointDurable"/>.</summary>
    /// <exception cref="InvariantException">Transfers did not conserve money.</exception>
    void Checkpoint(LedgerState state, long bytes);

    /// <summary>Like <see cref="Checkpoint"/>, but amends the last whole checkpoint with the accounts that have changed. Returns false,
    /// and does nothing, if that is not possible.</summary>
    bool TryAmend(LedgerState state) => false;

    /// <summary>The checkpoint with these changes is durable.</summary>
    void OnCheckpointDurable(BalanceChanges changes);

    /// <summary>Sends the state to the owner of the ledger, as a <see cref="StateCaptured"/>.</summary>
    /// <param name="state">The current state.</param>
    /// <param name="taker">The node that requested it.</param>
    void Capture(LedgerState state, NodeId taker);
}

/// <summary>A checkpoint is durable.</summary>
/// <param name="State">The state in the checkpoint.</param>
internal sealed record CheckpointDurable(LedgerState State)
{
    /// <summary>The changed balances in the checkpoint; null if balances are not kept on disk.</summary>
    public BalanceChanges? Changes { get; init; }

    /// <summary>The balances that the changes belong to.</summary>
    public ILedgerBalances? Balances { get; init; }
}
