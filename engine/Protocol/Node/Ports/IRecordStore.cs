using Akka.Actor;
using Aurigraph.Node.Records;

namespace Aurigraph.Node.Ports;

/// <summary>The records of a ledger on disk. They have no checkpoints of their own: they change in the same atomic write as the ledger's
/// state, so records and accounts always recover to the same entry. No call blocks on the disk.</summary>
public interface IRecordStore
{
    /// <summary>Reads records. Sends <paramref name="completion"/> when done. The result includes every checkpoint that completed before
    /// the call, and possibly later ones.</summary>
    /// <param name="keys">Valid keys.</param>
    /// <param name="values">Receives the values in the same order, with null for a record that does not exist.</param>
    /// <param name="replyTo">Receives the completion.</param>
    /// <param name="completion">The message to send.</param>
    /// <param name="batches">How many batches name these keys; at least 1.</param>
    void Read(ReadOnlyMemory<string> keys, Memory<byte[]?> values, IActorRef replyTo, object completion, int batches);

    /// <summary>The same within a limit on memory. Records that do not fit get <see cref="LookupRoom.Unread"/> as their value.</summary>
    void Read(ReadOnlyMemory<string> keys, Memory<byte[]?> values, LookupRoom room, IActorRef replyTo, object completion, int batches) =>
        Read(keys, values, replyTo, completion, batches);

    /// <summary>Reads a record that a lookup has left unread; null if it does not exist. Only this call blocks on the disk, so only a
    /// compute job may make it. Thread-safe.</summary>
    byte[]? ReadNow(string key) => throw new NotSupportedException("This store leaves no record unread.");

    /// <summary>At least which share of their size records take on disk, from 0 to 1, if they are like some bytes of a snapshot.</summary>
    double StoredShare(ReadOnlySpan<byte> sample) => 1;

    /// <summary>Names the changes that the next checkpoint includes. The checkpoint before it must be durable.</summary>
    void Prepare(RecordChanges changes);

    /// <summary>Stages a part of the records of a snapshot, apart from the current ones. The next restore of the state switches to them,
    /// and a crash discards them. Sends no completion.</summary>
    /// <param name="offset">Byte offset within the records. Parts must be contiguous; offset 0 starts over.</param>
    /// <param name="records">The bytes; they may begin and end within a record.</param>
    void Stage(long offset, ReadOnlyMemory<byte> records);

    /// <summary>Opens an image of the last written state, for a store whose balances are in pages. Sends the message that
    /// <paramref name="completion"/> makes of the image, or of null if no state was written yet.</summary>
    void TakeImage(IActorRef replyTo, Func<IStateImage?, object> completion);
}
