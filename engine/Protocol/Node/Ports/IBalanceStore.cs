using Akka.Actor;
using Aurigraph.Node.Ledger;

namespace Aurigraph.Node.Ports;

/// <summary>Account balances on disk, for a state larger than memory. No call blocks on the disk; results arrive as messages.
/// An account that was never written holds the initial balance, and has used no nonce.</summary>
public interface IBalanceStore : IAccountStaging
{
    /// <summary>Hash over all balances of the last durable state, computed like <see cref="AccountBook.Hash"/>. Changes when a
    /// <see cref="Checkpoint"/> or <see cref="Restore"/> completes.</summary>
    ulong Hash { get; }

    /// <summary>Reads the balances of accounts. Sends <paramref name="completion"/> when done. The result includes every checkpoint that
    /// completed before the call, and possibly later ones.</summary>
    /// <param name="accounts">Account numbers in ascending order, without duplicates.</param>
    /// <param name="balances">Receives the <see cref="AccountSettings.Width"/> numbers of each account, in the same order. The caller must
    /// not touch it before the completion.</param>
    /// <param name="replyTo">Receives the completion.</param>
    /// <param name="completion">The message to send.</param>
    /// <param name="batches">How many batches name these accounts; at least 1.</param>
    void Read(ReadOnlyMemory<long> accounts, Memory<long> balances, IActorRef replyTo, object completion, int batches = 1);

    /// <summary>Reads a few balances at once, if that needs no disk and is cheaper than waking a thread.</summary>
    /// <returns>Whether all are there, as from <see cref="Read"/>. If not, the balances hold nothing of use.</returns>
    bool TryReadCached(ReadOnlySpan<long> accounts, Span<long> balances) => false;

    /// <summary>Writes a state and the balances that changed since the previous one, atomically. A later checkpoint supersedes it. Sends
    /// <paramref name="completion"/> once it is durable.</summary>
    /// <param name="state">The state to restart from; immutable.</param>
    /// <param name="changes">The changed balances.</param>
    /// <param name="bytes">Bytes that count as pending until they are written.</param>
    /// <param name="replyTo">Receives the completion.</param>
    /// <param name="completion">The message to send.</param>
    void Checkpoint(LedgerState state, BalanceChanges changes, long bytes, IActorRef replyTo, object completion);

    /// <summary>Atomically replaces everything stored with a state and the staged balances, after all earlier requests. Sends
    /// <paramref name="completion"/> once it is durable.</summary>
    /// <param name="state">The state to restart from; immutable.</param>
    /// <param name="replyTo">Receives the completion.</param>
    /// <param name="completion">The message to send.</param>
    void Restore(LedgerState state, IActorRef replyTo, object completion);

    /// <summary>Opens an image of the last written state. Sends the message that <paramref name="completion"/> makes of the image, or of
    /// null if no state was written yet.</summary>
    void TakeImage(IActorRef replyTo, Func<IStateImage?, object> completion);
}
