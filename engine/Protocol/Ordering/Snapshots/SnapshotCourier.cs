using Aurigraph.Consensus.Snapshots;
using Aurigraph.Units;

namespace Aurigraph.Ordering.Snapshots;

/// <summary>Decides which parts of which state go to which node, and when. Sends at most one snapshot to a node at a time.</summary>
/// <typeparam name="TState">The state that a snapshot is read from; disposed of when its delivery ends.</typeparam>
/// <param name="rate">The maximum rate of one delivery, in bytes per second.</param>
/// <param name="send">Sends a part of a state to a node. If the part must be read from disk first, <see cref="PartRead"/> follows, which
/// calls this again.</param>
/// <param name="ended">Learns that a delivery to a node ended, and whether everything arrived.</param>
/// <param name="slowdown">The factor of a scale model, which stretches the time-outs.</param>
public sealed class SnapshotCourier<TState>(
    ByteCount rate, Func<NodeId, TState, SnapshotPart, PartOutcome> send, Action<NodeId, bool> ended, double slowdown = 1)
    where TState : class, IDisposable
{
    private readonly SortedDictionary<NodeId, Delivery> _deliveries = [];

    /// <summary>Whether a snapshot is on its way to a node.</summary>
    public bool IsSendingTo(NodeId node) => _deliveries.ContainsKey(node);

    /// <summary>Most bytes of a snapshot that a frame holds.</summary>
    public long FrameRoom { get; init; } = long.MaxValue;

    /// <summary>Size of the largest part in bytes; positive.</summary>
    public long PartBytesMax { get; init; } = SnapshotPart.BytesMax;

    /// <summary>The most bytes that a receiver takes without having answered. A few parts are always allowed.</summary>
    public Func<NodeId, long> WindowOf { get; init; } = _ => 0;

    /// <summary>The bytes that the windows of all receivers share equally.</summary>
    public long Budget { get; init; } = long.MaxValue;

    /// <summary>The states that are on their way.</summary>
    public IEnumerable<TState> States => _deliveries.Values.Select(d => d.State);

    /// <summary>Begins a delivery. It replaces an earlier one to the same node.</summary>
    /// <param name="node">The receiver.</param>
    /// <param name="mark">The position of the state in the log.</param>
    /// <param name="total">Size of the snapshot in bytes.</param>
    /// <param name="state">The state.</param>
    public void Begin(NodeId node, SnapshotMark mark, long total, TState state)
    {
        Cancel(node);
        _deliveries[node] = new Delivery(mark, state, new OutgoingSnapshot(total, rate.Bytes, slowdown, FrameRoom, PartBytesMax));
    }

    /// <summary>Ends a delivery, if there is one, without a report.</summary>
    public void Cancel(NodeId node)
    {
        if (_deliveries.Remove(node, out Delivery? delivery))
            delivery.State.Dispose();
    }

    /// <summary>Ends all deliveries without a report.</summary>
    public void CancelAll()
    {
        foreach (Delivery delivery in _deliveries.Values)
            delivery.State.Dispose();
        _deliveries.Clear();
    }

    /// <summary>A receiver reports how many bytes of a snapshot it has.</summary>
    public void Arrived(NodeId from, LogIndex index, Term term, long received, VirtualTime now)
    {
        if (!_deliveries.TryGetValue(from, out Delivery? delivery) || delivery.Mark.Index != index || delivery.Mark.Term != term)
            return;
        delivery.Bytes.Arrived(received, now);
        Send(now);
    }

    /// <summary>A part was read from disk, so it is sent now. If the network has no room, it is read again later.</summary>
    /// <param name="node">The receiver.</param>
    /// <param name="state">The state that it was read from.</param>
    /// <param name="part">The part.</param>
    /// <param name="now">The current time.</param>
    public void PartRead(NodeId node, TState state, SnapshotPart part, VirtualTime now)
    {
        if (!_deliveries.TryGetValue(node, out Delivery? delivery) || delivery.State != state || !delivery.Bytes.WasRead(part)
            || send(node, state, part) != PartOutcome.Sent)
            return;
        delivery.Bytes.Sent(part, now);
        Send(now);
    }

    /// <summary>Looks for parts that were lost, then sends what is due.</summary>
    public void CheckTimeouts(VirtualTime now)
    {
        foreach (Delivery delivery in _deliveries.Values)
            delivery.Bytes.Check(now);
        Send(now);
    }

    /// <summary>Sends what is due.</summary>
    public void Send(VirtualTime now)
    {
        foreach ((NodeId node, Delivery delivery) in _deliveries.ToArray())
        {
            if (delivery.Bytes.IsDone || delivery.Bytes.HasFailed)
            {
                Cancel(node);
                ended(node, delivery.Bytes.IsDone);
            }
            else
            {
                Send(node, delivery, now);
            }
        }
    }

    /// <summary>How long to wait before the next <see cref="CheckTimeouts"/>; null if nothing is on its way.</summary>
    public Duration? Wait(VirtualTime now) => _deliveries.Count == 0 ? null : _deliveries.Values.Min(d => d.Bytes.Wait(now));

    private void Send(NodeId node, Delivery delivery, VirtualTime now)
    {
        long window = Math.Min(WindowOf(node), Budget / Math.Max(1, _deliveries.Count));
        while (delivery.Bytes.Next(now, window) is { } part)
        {
            PartOutcome outcome = send(node, delivery.State, part);
            if (outcome == PartOutcome.Sent)
                delivery.Bytes.Sent(part, now);
            else if (outcome == PartOutcome.Reading)
                delivery.Bytes.Reading(part);
            if (outcome != PartOutcome.Sent)
                return;
        }
    }

    private sealed record Delivery(SnapshotMark Mark, TState State, OutgoingSnapshot Bytes);
}
