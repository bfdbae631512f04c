using Akka.Actor;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Wire;
using Aurigraph.Ordering.Snapshots;
using Aurigraph.Units;

namespace Aurigraph.Node.Snapshots;

/// <summary>Takes in the chunks of a snapshot and confirms each one when the disk has taken it. A sender leaves only a window of
/// chunks unconfirmed, so it goes at the pace of this node's disk, and no more than those wait in memory.</summary>
/// <param name="snapshot">Assembles the chunks.</param>
/// <param name="store">The store that stages them; null on a node that keeps no accounts, and so drops them.</param>
/// <param name="link">Sends the answers.</param>
/// <param name="owner">The actor that this runs on.</param>
internal sealed class SnapshotReceiver(IncomingSnapshot snapshot, IStateStore? store, NodeLink link, IActorRef owner)
{
    /// <summary>A sender that is silent for so many checks has given up.</summary>
    private const int SilentChecksMax = 20;

    [KeptAtRest(0)]
    private long _waitingBytes;

    private int _silentChecks;

    /// <summary>The most bytes that a sender leaves unconfirmed.</summary>
    public long WindowBytes { get; init; } = SnapshotPart.WindowBytes;

    /// <summary>Checks that a snapshot fits onto the disk; null if this node stores none of it.</summary>
    public SnapshotRoom? Room { get; init; }

    /// <summary>One sender stays below this. Senders that give up on a hanging disk and start over would not.</summary>
    private long WaitingBytesMax => 2 * WindowBytes;

    /// <summary>Takes in a chunk. Returns the state to restore if it was the last one, otherwise null.</summary>
    /// <exception cref="FormatException">The chunks do not form a valid state.</exception>
    public RestoreState? Take(NodeId from, SnapshotChunk chunk)
    {
        _silentChecks = 0;
        long before = snapshot.ReceivedOf(chunk.Mark);
        // Without an answer, the sender gives up, and tries again later.
        if (before == 0 && Room?.MayBegin(chunk) == false)
            return null;
        long received = _waitingBytes < WaitingBytesMax ? snapshot.Take(chunk).Received : before;
        if (received >= chunk.Total)
        {
            // Nothing follows, and restoring waits for the disk by itself.
            Confirm(from, chunk.Mark, received);
            return snapshot.Complete(chunk);
        }
        long fresh = received - before;
        if (fresh > 0 && Room?.HoldsRest(chunk, snapshot.RecordsAt) == false)
        {
            snapshot.Abandon();
            return null;
        }
        var staged = new Continuation(() => OnStaged(from, chunk.Mark, received, fresh));
        if (fresh > 0 && store is not null && store.AwaitStaged(fresh, owner, staged))
            _waitingBytes += fresh;
        else
            Confirm(from, chunk.Mark, Math.Max(0, received - _waitingBytes)); // For a repeated chunk, this is a sign of life.
        return null;
    }

    /// <summary>Frees the memory of an unfinished snapshot that the node no longer needs. Call it about twice a second.</summary>
    /// <param name="applied">The last entry that the node has applied.</param>
    public void Check(LogIndex applied)
    {
        if (snapshot.Index <= applied && ++_silentChecks >= SilentChecksMax)
            snapshot.Clear();
    }

    private void OnStaged(NodeId from, SnapshotMark mark, long received, long fresh)
    {
        _waitingBytes -= fresh;
        if (snapshot.ReceivedOf(mark) >= received)
            Confirm(from, mark, received);
    }

    private void Confirm(NodeId to, SnapshotMark mark, long received) =>
        link.Send(to, new SnapshotProgress(mark.Index, mark.Term, received), TrafficClass.Control);
}
