using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Ordering.Bodies;

/// <summary>Tracks requested bodies that have not arrived. Limits the requests, and decides whom to ask and when to ask again.
/// Pure.</summary>
/// <remarks>The leader is asked first. A node that lags by more than the limit, or for long, also asks the other voters. The leader's
/// disk cannot read the whole load while it writes it, and a single connection between continents may carry little more than the
/// load.</remarks>
/// <param name="limit">The most bytes that are requested from one validator at a time.</param>
/// <param name="countMax">The most bodies that are requested at a time.</param>
/// <param name="slowdown">The factor of a scale model.</param>
internal sealed class PullTracker(ByteCount limit, int countMax, double slowdown)
{
    private const int TimesMax = 3;

    /// <summary>A validator that has left a request unanswered is not asked for so long, unless it leads. The pause is short,
    /// because the validator may only have been late.</summary>
    private readonly Duration _pause = Duration.FromSeconds(3) * slowdown;

    /// <summary>If requests are outstanding for so long without a break, the leader alone is too slow.</summary>
    private readonly Duration _leaderAloneMax = Duration.FromSeconds(1) * slowdown;

    private readonly Dictionary<BatchId, PendingPull> _pending = [];
    private readonly NodeMap<(long Bytes, VirtualTime AnsweredAt, VirtualTime PausedUntil)> _sources = new();
    private VirtualTime _outstandingSince;

    /// <summary>Bytes requested and not yet received.</summary>
    [field: KeptAtRest(0)]
    public long Bytes { get; private set; }

    /// <summary>Whether no request is outstanding.</summary>
    public bool IsEmpty => Bytes == 0;

    /// <summary>Whether a body was requested and has not arrived.</summary>
    public bool Contains(BatchId id) => _pending.ContainsKey(id);

    /// <summary>Returns whom to ask for one more body; null if nobody has room. The leader always has when nothing is requested.</summary>
    /// <param name="reference">The batch.</param>
    /// <param name="leader">The leader.</param>
    /// <param name="others">The validators that may be asked too.</param>
    /// <param name="now">The current time.</param>
    public NodeId? SourceFor(BatchReference reference, NodeId leader, IEnumerable<NodeId> others, VirtualTime now)
    {
        if (_pending.Count >= countMax)
            return null;
        bool HasRoom(NodeId source) => _sources[source].Bytes + reference.Bytes <= limit.Bytes;
        if (Bytes == 0 || (HasRoom(leader) && now - _outstandingSince < _leaderAloneMax))
            return leader;
        // The fastest source has the fewest bytes outstanding, so it gets the most requests.
        return others.Where(other => now >= _sources[other].PausedUntil).Prepend(leader).Where(HasRoom)
            .OrderBy(source => _sources[source].Bytes).Cast<NodeId?>().FirstOrDefault();
    }

    /// <summary>Whether a requested body may still arrive. The wait starts anew whenever the same validator answers.</summary>
    public bool IsPending(BatchId id, VirtualTime now, PushDelay lateness) =>
        _pending.TryGetValue(id, out PendingPull asked)
            && now - VirtualTime.Max(asked.At, _sources[asked.Source].AnsweredAt) < lateness.PullTimeout(asked.Times);

    /// <summary>Whether a body was requested as often as makes sense, and the last request got no answer either.</summary>
    public bool IsInVain(BatchId id, VirtualTime now, PushDelay lateness) =>
        _pending.TryGetValue(id, out PendingPull asked) && asked.Times >= TimesMax && !IsPending(id, now, lateness);

    /// <summary>Records a request. It replaces an earlier one for the same body, which has got no answer.</summary>
    public void Request(BatchReference reference, NodeId source, VirtualTime now)
    {
        if (IsEmpty)
            _outstandingSince = now;
        if (_pending.TryGetValue(reference.Id, out PendingPull before))
            _sources.At(before.Source).PausedUntil = now + _pause;
        Forget(reference.Id);
        _pending[reference.Id] = new PendingPull(now, reference.Bytes, before.Times + 1, source);
        _sources.At(source).Bytes += reference.Bytes;
        Bytes += reference.Bytes;
    }

    /// <summary>Records that a body arrived.</summary>
    public void Complete(BatchId id, VirtualTime now)
    {
        if (_pending.TryGetValue(id, out PendingPull asked))
            _sources.At(asked.Source).AnsweredAt = now;
        Forget(id);
    }

    /// <summary>Forgets the request for a body, if there is one.</summary>
    public void Forget(BatchId id)
    {
        if (!_pending.Remove(id, out PendingPull asked))
            return;
        Bytes -= asked.Bytes;
        _sources.At(asked.Source).Bytes -= asked.Bytes;
    }

    /// <summary>Forgets all requests.</summary>
    public void Clear()
    {
        foreach (PendingPull asked in _pending.Values)
            _sources.At(asked.Source).Bytes = 0;
        _pending.Clear();
        Bytes = 0;
    }

    private readonly record struct PendingPull(VirtualTime At, long Bytes, int Times, NodeId Source);
}
