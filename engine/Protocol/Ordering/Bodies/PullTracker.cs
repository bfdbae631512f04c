using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Ordering.Bodies;

/// <summary>Tracks requested bodies that have not arrived. Limits the requests and decides when a body may be requested again.
/// Pure.</summary>
/// <param name="limit">The most bytes that are requested at a time.</param>
/// <param name="countMax">The most bodies that are requested at a time.</param>
internal sealed class PullTracker(ByteCount limit, int countMax)
{
    private const int TimesMax = 3;

    private readonly Dictionary<BatchId, PendingPull> _pending = [];
    private VirtualTime _lastArrivalAt;

    /// <summary>Bytes requested and not yet received.</summary>
    [field: KeptAtRest(0)]
    public long Bytes { get; private set; }

    /// <summary>Whether no request is outstanding.</summary>
    public bool IsEmpty => Bytes == 0;

    /// <summary>Whether a body was requested and has not arrived.</summary>
    public bool Contains(BatchId id) => _pending.ContainsKey(id);

    /// <summary>Whether one more body may be requested: there is room, or nothing else is requested.</summary>
    public bool CanRequest(BatchReference reference) => Bytes == 0 || (Bytes + reference.Bytes <= limit.Bytes && _pending.Count < countMax);

    /// <summary>Whether a requested body may still arrive. The wait starts anew whenever any requested body arrives.</summary>
    public bool IsPending(BatchId id, VirtualTime now, PushDelay lateness) =>
        _pending.TryGetValue(id, out PendingPull asked)
            && now - VirtualTime.Max(asked.At, _lastArrivalAt) < lateness.PullTimeout(asked.Times);

    /// <summary>Whether a body was requested as often as makes sense, and the last request got no answer either.</summary>
    public bool IsInVain(BatchId id, VirtualTime now, PushDelay lateness) =>
        _pending.TryGetValue(id, out PendingPull asked) && asked.Times >= TimesMax && !IsPending(id, now, lateness);

    /// <summary>Records a request.</summary>
    public void Request(BatchReference reference, VirtualTime now)
    {
        int times = _pending.TryGetValue(reference.Id, out PendingPull before) ? before.Times + 1 : 1;
        if (times == 1)
            Bytes += reference.Bytes;
        _pending[reference.Id] = new PendingPull(now, reference.Bytes, times);
    }

    /// <summary>Records that a body arrived.</summary>
    public void Complete(BatchId id, VirtualTime now)
    {
        if (Forget(id))
            _lastArrivalAt = now;
    }

    /// <summary>Forgets the request for a body. Returns false if there is none.</summary>
    public bool Forget(BatchId id)
    {
        if (!_pending.Remove(id, out PendingPull asked))
            return false;
        Bytes -= asked.Bytes;
        return true;
    }

    /// <summary>Forgets all requests.</summary>
    public void Clear()
    {
        _pending.Clear();
        Bytes = 0;
    }

    private readonly record struct PendingPull(VirtualTime At, long Bytes, int Times);
}
