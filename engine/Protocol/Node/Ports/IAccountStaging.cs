using Akka.Actor;

namespace Aurigraph.Node.Ports;

/// <summary>Takes the accounts of an incoming snapshot to disk, so that a node need not hold them in memory.</summary>
public interface IAccountStaging
{
    /// <summary>Stages a part of the accounts for a later restore, apart from the current ones. A crash discards staged parts. Sends no
    /// completion.</summary>
    /// <param name="offset">Byte offset within the accounts. Parts must be contiguous; offset 0 starts over.</param>
    /// <param name="balances">Consecutive numbers of <see cref="Ledger.AccountSettings.Words"/>, eight bytes each, little-endian. A part
    /// may begin and end within a number.</param>
    void Stage(long offset, ReadOnlyMemory<byte> balances);

    /// <summary>Sends <paramref name="completion"/> once the parts that were staged so far no longer wait for the disk.</summary>
    void WhenStaged(IActorRef replyTo, object completion) => replyTo.Tell(completion);
}
