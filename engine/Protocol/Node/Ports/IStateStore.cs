using Akka.Actor;
using Aurigraph.Node.Ledger;
using Aurigraph.Units;

namespace Aurigraph.Node.Ports;

/// <summary>The state of one node on disk. Nodes apply entries in memory and write checkpoints in the background; log and checkpoint
/// together are durable.</summary>
public interface IStateStore
{
    /// <summary>Whether checkpoints survive a crash. If not, a restarted node applies the whole log again.</summary>
    bool IsDurable { get; }

    /// <summary>Returns the last durable checkpoint, or null if there is none.</summary>
    LedgerState? Recover();

    /// <summary>Balances on disk. Null if the ledger holds balances in memory, or if the run keeps none.</summary>
    IBalanceStore? Balances => null;

    /// <summary>Whole checkpoints of accounts in memory. Null if checkpoints hold only changes, or if the run keeps no accounts.</summary>
    IWholeCheckpoints? Whole => null;

    /// <summary>The records of the ledger; null if its application has none.</summary>
    IRecordStore? Records => null;

    /// <summary>Where the accounts of an incoming snapshot go; null if they stay in memory until it is complete.</summary>
    IAccountStaging? Staging => (IAccountStaging?)Balances ?? Whole;

    /// <summary>About how many bytes of free disk space the store needs for the rest of a snapshot.</summary>
    /// <param name="accountBytes">The bytes of the snapshot that come before its records and have yet to arrive.</param>
    /// <param name="recordBytes">The size on disk of the records that have yet to arrive.</param>
    long RoomFor(long accountBytes, long recordBytes) => 0;

    /// <summary>Asks to be told when the disk has taken the parts of a snapshot that have arrived so far.</summary>
    /// <param name="bytes">Size of the latest part. A store that only models accounts writes so many bytes.</param>
    /// <param name="replyTo">Receives the completion.</param>
    /// <param name="completion">The message to send.</param>
    /// <returns>False if this store writes nothing before a snapshot is complete. No completion follows then.</returns>
    bool AwaitStaged(long bytes, IActorRef replyTo, object completion)
    {
        Staging?.WhenStaged(replyTo, completion);
        return Staging is not null;
    }

    /// <summary>Looks up the accounts of batches that will be applied soon, in a store that only models accounts. Where accounts are real,
    /// the ledger reads them from <see cref="Balances"/>.</summary>
    /// <param name="transactions">Number of transactions in the batches.</param>
    /// <param name="batches">Number of batches; at least 1.</param>
    /// <param name="replyTo">Receives the completion.</param>
    /// <param name="completion">Sent once the accounts are at hand, unless they are already.</param>
    /// <returns>Whether they are at hand already.</returns>
    bool LookUp(long transactions, int batches, IActorRef replyTo, object completion) => true;

    /// <summary>Replaces the initial balances with those of the last durable checkpoint. Called only if the run keeps accounts, and before
    /// any write.</summary>
    void ReadAccounts(AccountBook accounts);

    /// <summary>Writes a checkpoint in the background. A later checkpoint supersedes it. Sends <paramref name="completion"/> once it is
    /// durable.</summary>
    /// <param name="state">The state to restart from; immutable.</param>
    /// <param name="changes">Balances that changed since the last checkpoint; null if the run keeps no accounts.</param>
    /// <param name="bytes">Number of bytes that changed since the last checkpoint.</param>
    /// <param name="replyTo">Receives the completion.</param>
    /// <param name="completion">The message to send.</param>
    void Checkpoint(LedgerState state, AccountChanges? changes, long bytes, IActorRef replyTo, object completion);

    /// <summary>Replaces the whole state in the background, after all earlier requests. Sends <paramref name="completion"/> once it is
    /// durable.</summary>
    /// <param name="state">The state to restart from; immutable.</param>
    /// <param name="accounts">All balances, read before this call returns; null if the run keeps no accounts.</param>
    /// <param name="bytes">Size of the whole state in bytes.</param>
    /// <param name="replyTo">Receives the completion.</param>
    /// <param name="completion">The message to send.</param>
    void Restore(LedgerState state, AccountBook? accounts, long bytes, IActorRef replyTo, object completion);
}
