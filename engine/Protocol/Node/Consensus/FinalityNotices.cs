using Akka.Actor;
using Aurigraph.Node.Dissemination;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Wire;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Node.Consensus;

/// <summary>Tells the origins of batches what is final. Remembers when the leader held and committed each entry, until it has applied the
/// entry.</summary>
internal sealed class FinalityNotices(NodeId self, IOrderingCore core, NodeLink link)
{
    // Both in log order.
    private readonly Queue<(LogIndex Index, VirtualTime At)> _held = new();
    private readonly Queue<(LogIndex Index, FinalityStamp Stamp)> _committed = new();

    /// <summary>The leader appended a batch whose body it has.</summary>
    public void Held(LogIndex index, VirtualTime now) => _held.Enqueue((index, now));

    /// <summary>The leader committed an entry.</summary>
    public void Committed(LogIndex index, VirtualTime now) => _committed.Enqueue((index, new FinalityStamp(Take(_held, index, now), now)));

    /// <summary>An entry is applied. The leader tells its origin, and any validator tells the business node that runs on it.</summary>
    public void Applied(EntryApplied applied)
    {
        FinalityStamp stamp = Take(_committed, applied.Entry.Index, new FinalityStamp(applied.CommittedAt, applied.CommittedAt));
        if (applied.Entry.Payload is not BatchPayload { Reference.Id: var id })
            return;
        if (core.IsLeading)
            link.Send(id.Origin, new FinalNotice(id, stamp), TrafficClass.Control);
        else if (id.Origin == self)
            link.Origin.Tell(new AppliedLocally(id, applied.CommittedAt));
    }

    /// <summary>Forgets all times, because the leader changed.</summary>
    public void Clear()
    {
        _held.Clear();
        _committed.Clear();
    }

    /// <summary>Removes the values up to an index, and returns the one at that index.</summary>
    private static T Take<T>(Queue<(LogIndex Index, T Value)> queue, LogIndex index, T otherwise)
    {
        while (queue.TryPeek(out (LogIndex Index, T Value) first) && first.Index <= index)
        {
            queue.Dequeue();
            if (first.Index == index)
                return first.Value;
        }
        return otherwise;
    }
}
