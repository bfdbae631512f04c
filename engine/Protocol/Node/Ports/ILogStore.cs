using Akka.Actor;
using Aurigraph.Node.Membership;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Node.Ports;

/// <summary>The durable log of one node: hard state, entries, batch bodies and the incarnation number. Each write is confirmed by a
/// message, in the order of the calls. Confirmed writes survive a crash; unconfirmed ones may be lost.</summary>
public interface ILogStore
{
    /// <summary>The disk generation of this log, and the founders of its cluster if they are known.</summary>
    DiskGeneration DiskGeneration { get; }

    /// <summary>Free room on the disk of this log, in bytes; <see cref="long.MaxValue"/> if it never fills.</summary>
    long FreeBytes => long.MaxValue;

    /// <summary>Keeps compacted entries for archives; null if this store cannot.</summary>
    IUnarchivedLog? Unarchived => null;

    /// <summary>Replaces <see cref="DiskGeneration"/> with another disk generation or with newly learned founders. Sends
    /// <paramref name="completion"/> to <paramref name="replyTo"/> once it is durable.</summary>
    void SaveDiskGeneration(DiskGeneration diskGeneration, IActorRef replyTo, object completion);

    /// <summary>Returns what this node and its earlier incarnations have stored.</summary>
    RecoveredLog Recover();

    /// <summary>Returns the durable bodies that no entry names. Unlike <see cref="Recover"/>, it does not copy the log.</summary>
    IReadOnlyCollection<BatchReference> UnnamedBodies();

    /// <summary>Stores a higher incarnation number. Sends <paramref name="completion"/> to <paramref name="replyTo"/> once it is
    /// durable.</summary>
    void RaiseIncarnation(long incarnation, IActorRef replyTo, object completion);

    /// <summary>Writes what the consensus core requests: hard state, a snapshot that replaces all entries, and entries, which truncate the
    /// log from the first of them on. Bodies inside the entries are written with them.</summary>
    /// <param name="write">The write.</param>
    /// <param name="replyTo">Receives the completion.</param>
    /// <param name="completion">Sent once all of it is durable.</param>
    /// <param name="bodies">Further bodies that share its sync. A crash never leaves the write without them.</param>
    void Append(DurableWrite write, IActorRef replyTo, object completion, params BatchBody[] bodies);

    /// <summary>Deletes the entries up to a mark, and the bodies they refer to; the state store already holds their effect. Sends no
    /// completion: until the space is reclaimed, a restart may still find them.</summary>
    void Compact(SnapshotMark upTo);

    /// <summary>Writes a body.</summary>
    void AppendBody(BatchBody body, IActorRef replyTo, object completion);

    /// <summary>Reads durable bodies. This is the only way to get a body that is no longer in memory.</summary>
    /// <param name="references">The bodies to read. They are still read if they are compacted or dropped after this call.</param>
    /// <param name="replyTo">Receives the result.</param>
    /// <param name="completion">Makes the result message from the bodies, in the order of <paramref name="references"/>. Bodies that the
    /// log did not hold at the time of the call are left out.</param>
    void ReadBodies(IReadOnlyList<BatchReference> references, IActorRef replyTo, Func<IReadOnlyList<BatchBody>, object> completion);

    /// <summary>Deletes a body that no entry refers to.</summary>
    void DropBody(BatchId id);
}

/// <summary>What earlier incarnations made durable.</summary>
/// <param name="Incarnation">The last durable incarnation number; 0 for a node that never ran.</param>
/// <param name="State">Hard state and entries, without their bodies; null when none was ever written.</param>
/// <param name="Bodies">The durable bodies that no entry names.</param>
public sealed record RecoveredLog(long Incarnation, RestoredState? State, IReadOnlyCollection<BatchReference> Bodies);
