using Akka.Actor;
using Aurigraph.Node.Ledger;

namespace Aurigraph.Node.Ports;

/// <summary>Checkpoints that each hold all accounts, for a node that keeps them in memory. No call blocks on the disk; results arrive as
/// messages. After a crash, the store has either the old checkpoint or the new one.</summary>
public interface IWholeCheckpoints : IAccountStaging
{
    /// <summary>Whether there is a checkpoint that <see cref="Amend"/> can change.</summary>
    bool CanAmend => false;

    /// <summary>Moves the checkpoint on to a later state in the background, and writes only the accounts that have changed. Sends
    /// <paramref name="completion"/> once that is durable. Only if <see cref="CanAmend"/>.</summary>
    /// <param name="state">The state to restart from; immutable.</param>
    /// <param name="accounts">All changes since the last checkpoint.</param>
    /// <param name="replyTo">Receives the completion.</param>
    /// <param name="completion">The message to send.</param>
    void Amend(LedgerState state, AccountAmendment accounts, IActorRef replyTo, object completion) =>
        throw new NotSupportedException("This store writes only whole checkpoints.");

    /// <summary>Replaces the checkpoint in the background. Sends <paramref name="completion"/> once the new one is durable.</summary>
    /// <param name="state">The state to restart from; immutable.</param>
    /// <param name="accounts">The accounts of that state. The store reads them to their end.</param>
    /// <param name="replyTo">Receives the completion.</param>
    /// <param name="completion">The message to send.</param>
    void Checkpoint(LedgerState state, FrozenAccounts accounts, IActorRef replyTo, object completion);

    /// <summary>Replaces the checkpoint with a state and the staged accounts, after all earlier requests, and loads them into a book.
    /// Sends <paramref name="completion"/> once they are durable and loaded.</summary>
    /// <param name="state">The state to restart from; immutable.</param>
    /// <param name="accounts">Receives the accounts. The caller must not touch it before the completion.</param>
    /// <param name="replyTo">Receives the completion.</param>
    /// <param name="completion">The message to send.</param>
    void Restore(LedgerState state, AccountBook accounts, IActorRef replyTo, object completion);

    /// <summary>Opens an image of the last durable checkpoint. Sends the message that <paramref name="completion"/> makes of the image, or
    /// of null if there is no checkpoint yet.</summary>
    void TakeImage(IActorRef replyTo, Func<IStateImage?, object> completion);
}
