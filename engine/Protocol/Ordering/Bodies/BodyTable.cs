using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Ordering.Bodies;

/// <summary>Tracks the bodies of a validator: those in memory and those that are durable. It has a reference to the
/// bytes of each body in memory.</summary>
internal sealed class BodyTable(IBodyMemory memory)
{
    [KeptAtRest]
    private readonly Dictionary<BatchId, HeldBody> _held = [];

    // Held bodies by arrival, oldest first. May contain released ones.
    [KeptAtRest]
    private readonly Queue<HeldBody> _arrivals = new();

    // The next body that each origin may still push.
    private readonly NodeMap<(long Incarnation, long Sequence)> _nextPush = new();

    // The last run of bodies that each origin skipped.
    private readonly Dictionary<NodeId, (long Incarnation, long First, long Last)> _skipped = [];
    private readonly DurableSequences _durable = new();

    // Bodies found on disk at the start that may have no reference.
    [KeptAtRest]
    private readonly HashSet<BatchId> _recovered = [];

    private VirtualTime _recoveredAt;

    /// <summary>How many bodies are in memory.</summary>
    public int HeldCount => _held.Count;

    /// <summary>Bytes of the bodies in memory.</summary>
    public long HeldBytes { get; private set; }

    /// <summary>Bytes of the deferred bodies in memory.</summary>
    public long DeferredBytes { get; private set; }

    /// <summary>How many bodies were dropped that may still be needed: invalid ones, ones without a reference, and ones that a restored
    /// state replaced.</summary>
    public long Losses { get; private set; }

    /// <summary>How many arrivals are remembered, including bodies that have left memory since.</summary>
    internal int ArrivalCount => _arrivals.Count;

    /// <summary>Takes a body into memory. Returns null when it is already here or there is no memory for it.</summary>
    public HeldBody? Take(BatchBody body, bool pulled, VirtualTime now)
    {
        BatchId id = body.Reference.Id;
        if (!pulled)
            MarkPushed(id);
        if (HasBody(id))
            return null;
        // Pushed bodies can fill the memory, and none of them is freed before the entry that waits for a pulled one is committed.
        HeldBody? held = Hold(body, pulled, now);
        while (held is null && pulled && TryLeaveOneToDisk(now))
            held = Hold(body, pulled, now);
        return held;
    }

    /// <summary>Frees the memory of a durable body. It is then like one that a start has found on disk.</summary>
    public void LeaveToDisk(BatchId id, VirtualTime now)
    {
        Release(id);
        Recovered(id, now);
    }

    /// <summary>The same for the newest durable body; false if there is none.</summary>
    private bool TryLeaveOneToDisk(VirtualTime now)
    {
        if (_arrivals.LastOrDefault(held => held is { IsReleased: false, Deferral: Deferral.None } && IsDurable(held.Reference.Id))
            is not { Reference.Id: var id })
            return false;
        LeaveToDisk(id, now);
        return true;
    }

    private HeldBody? Hold(BatchBody body, bool pulled, VirtualTime now)
    {
        if (!memory.TryTake(body.Reference.Bytes))
            return null;
        var held = new HeldBody(body.Shared(), pulled, now);
        _held.Add(body.Reference.Id, held);
        HeldBytes += body.Reference.Bytes;
        _arrivals.Enqueue(held);
        return held;
    }

    /// <summary>Takes a durable body back into memory after it was read from disk. Returns false when there is no memory for it.</summary>
    public bool Restore(BatchBody body, VirtualTime now)
    {
        BatchId id = body.Reference.Id;
        if (_held.ContainsKey(id))
            return true;
        return Hold(body, pulled: true, now) is { } held && (held.IsReady = true);
    }

    /// <summary>Returns the body if it is in memory, else null.</summary>
    public HeldBody? Find(BatchId id) => _held.TryGetValue(id, out HeldBody? held) ? held : null;

    /// <summary>Whether a body is durable on this node.</summary>
    public bool IsDurable(BatchId id) => _durable.Contains(id);

    /// <summary>Whether a body is in memory or durable.</summary>
    public bool HasBody(BatchId id) => _durable.Contains(id) || _held.ContainsKey(id);

    /// <summary>Whether an entry that refers to the body may enter the log: the body is durable, or it was checked and is written together
    /// with its entry.</summary>
    public bool IsReady(BatchId id) => _durable.Contains(id) || _held.GetValueOrDefault(id) is { IsReady: true };

    /// <summary>Begins, advances or ends the deferral of a body.</summary>
    public void SetDeferral(HeldBody held, Deferral deferral)
    {
        if (held.Deferral != Deferral.None)
            DeferredBytes -= held.Reference.Bytes;
        held.Deferral = deferral;
        if (deferral != Deferral.None)
            DeferredBytes += held.Reference.Bytes;
    }

    /// <summary>Whether a body will not arrive unless it is pulled: its origin has already sent or skipped it.</summary>
    public bool NeedsPull(BatchId id) =>
        (id.Incarnation, id.Sequence).CompareTo(_nextPush[id.Origin]) < 0 ||
        (_skipped.TryGetValue(id.Origin, out (long Incarnation, long First, long Last) run) && id.Incarnation == run.Incarnation
            && id.Sequence >= run.First && id.Sequence <= run.Last);

    /// <summary>Records that an origin does not send a body. This notice can overtake bodies in flight, so it says nothing about earlier
    /// ones. Only the last run of skipped bodies is kept; the next pushed body covers earlier runs.</summary>
    public void Skipped(BatchId id)
    {
        bool goesOn = _skipped.TryGetValue(id.Origin, out (long Incarnation, long First, long Last) run)
            && run.Incarnation == id.Incarnation && run.Last + 1 == id.Sequence;
        _skipped[id.Origin] = (id.Incarnation, goesOn ? run.First : id.Sequence, id.Sequence);
    }

    /// <summary>Records that an origin sent a body. Each origin pushes its bodies in order.</summary>
    public void MarkPushed(BatchId id)
    {
        (long, long) next = (id.Incarnation, id.Sequence + 1);
        ref (long, long) known = ref _nextPush.At(id.Origin);
        if (next.CompareTo(known) > 0)
            known = next;
    }

    /// <summary>Records that a body is durable.</summary>
    public void MarkDurable(BatchId id) => _durable.Add(id);

    /// <summary>Records a body found on disk at the start that no entry refers to yet.</summary>
    public void Recovered(BatchId id, VirtualTime now)
    {
        _durable.Add(id);
        _recovered.Add(id);
        _recoveredAt = now;
    }

    /// <summary>The entry of a body was applied. The log keeps the body for as long as that entry, for nodes that lag.</summary>
    public void Applied(BatchId id)
    {
        if (_recovered.Count > 0)
            _recovered.Remove(id);
        Release(id);
    }

    /// <summary>Removes a body from memory, usually because it is durable and applied.</summary>
    public void Release(BatchId id)
    {
        if (!_held.Remove(id, out HeldBody? held))
            return;
        held.IsReleased = true;
        SetDeferral(held, Deferral.None);
        HeldBytes -= held.Reference.Bytes;
        memory.Release(held.Reference.Bytes);
        held.Body.Return();
        while (_arrivals.TryPeek(out HeldBody? oldest) && oldest.IsReleased)
            _arrivals.Dequeue();
        if (_arrivals.Count > (2 * _held.Count) + 64)
            ForgetReleased();
    }

    /// <summary>Removes an invalid body as if it had never arrived.</summary>
    public void RemoveInvalid(BatchId id)
    {
        Losses++;
        Release(id);
    }

    /// <summary>Removes the bodies that a restored state already covers.</summary>
    /// <param name="isPast">Whether no later entry can apply a batch.</param>
    public void ReleasePast(Func<BatchId, bool> isPast)
    {
        BatchId[] past = [.. _arrivals.Where(h => !h.IsReleased).Select(h => h.Reference.Id).Where(isPast)];
        Losses += past.Length;
        foreach (BatchId id in past)
            Release(id);
    }

    /// <summary>A body that is not in memory is dropped from the disk.</summary>
    public void Forget(BatchId id)
    {
        _durable.Remove(id);
        Losses++;
    }

    /// <summary>Whether <see cref="Expire"/> looks after a body.</summary>
    public bool WillExpire(BatchId id) => _held.ContainsKey(id) || _recovered.Contains(id);

    /// <summary>Drops bodies that arrived before a time and have no reference. Returns their IDs.</summary>
    public IReadOnlyList<BatchId> Expire(VirtualTime before, Func<BatchId, bool> isNamed)
    {
        List<BatchId>? dropped = null;
        foreach (HeldBody held in _arrivals)
        {
            if (held.Arrived >= before)
                break;
            bool isAtRest = held.IsReady && held.Deferral != Deferral.AwaitsSync;
            if (held.IsReleased || !isAtRest || isNamed(held.Reference.Id))
                continue;
            (dropped ??= []).Add(held.Reference.Id);
        }
        if (_recovered.Count > 0 && _recoveredAt < before)
        {
            foreach (BatchId id in _recovered)
            {
                if (!isNamed(id))
                    (dropped ??= []).Add(id);
            }
            _recovered.Clear();
        }
        if (dropped is null)
            return [];
        Losses += dropped.Count;
        foreach (BatchId id in dropped)
        {
            _durable.Remove(id);
            Release(id);
        }
        return dropped;
    }

    /// <summary>Removes released bodies from the arrival queue. Bodies leave memory out of order, so one old body would otherwise keep all
    /// later ones in the queue.</summary>
    private void ForgetReleased()
    {
        for (int count = _arrivals.Count; count > 0; count--)
        {
            HeldBody held = _arrivals.Dequeue();
            if (!held.IsReleased)
                _arrivals.Enqueue(held);
        }
    }
}
