using Aurigraph.Consensus;
using Aurigraph.Consensus.Log;
using Aurigraph.Consensus.Messages;
using Aurigraph.Ordering.Batches;
using Aurigraph.Ordering.Bodies;
using Aurigraph.Units;

namespace Aurigraph.Ordering.Appends;

/// <summary>Lets an entry into a follower's log only once the body that it refers to is durable here, or will be written with it.
/// Appends that lack bodies wait, in order and limited in number. Only appends wait, so heartbeats and votes must not pass through
/// here.</summary>
internal sealed class AppendGate(
    OrderingSettings settings, IOrderingCore core, BodyTable bodies, BodyExchange exchange, AppliedBatches applied)
{
    private readonly Queue<ParkedAppend> _parked = new();
    private readonly SearchPace _pace = new(settings.Constants);

    /// <summary>Whether any append waits.</summary>
    public bool IsWaiting => _parked.Count > 0;

    /// <summary>How many entries the searches for missing bodies have looked at.</summary>
    public long Searched => _pace.Searched;

    /// <summary>Whether all committed entries are applied. Applying then frees no memory, so the node must accept one more body. Later
    /// entries do not count: only the append that waits here may tell that they are committed, or replace them.</summary>
    private bool IsIdle => core.CommitIndex <= applied.Index;

    /// <summary>Takes in an append of the current term or a later one.</summary>
    public void Receive(EntryMessage append, VirtualTime now)
    {
        if (_parked.TryPeek(out ParkedAppend? first) && first.Append.Term < append.Term)
            Clear();
        if (_parked.Count > 0)
            Park(append, now);
        else if (LeavesGap(append))
            core.Step(append);
        else if (CanAppend(append) == append.Entries.Count)
            Admit(append, now);
        else
            Park(append, now);
    }

    /// <summary>Continues after a body became ready.</summary>
    public void BodyReady(HeldBody held, VirtualTime now)
    {
        if (!_parked.TryPeek(out ParkedAppend? first))
            return;
        if (first.Names(held.Reference.Id))
            exchange.Awaited(held, first.Arrived);
        Retry(now);
    }

    /// <summary>Admits what can be admitted now, and requests missing bodies.</summary>
    public void Retry(VirtualTime now)
    {
        Unpark(now);
        Pull(now);
    }

    /// <summary>Does the same as <see cref="Retry"/> for the timer, however long the last search was.</summary>
    public void Check(VirtualTime now)
    {
        _pace.Reset();
        Retry(now);
    }

    /// <summary>Requests the missing bodies that are due. After a long search, that may wait for later calls.</summary>
    public void Pull(VirtualTime now)
    {
        if (!_pace.TryBegin())
            return;
        // A leader that has compacted its log no longer has these bodies. It sends a snapshot instead, but only once it learns where this
        // log ends: from the answer to its next append, which now leaves a gap.
        if (_parked.TryPeek(out ParkedAppend? first) && exchange.IsInVain(first.Append, now))
            Clear();
        else
            exchange.PullFor(_parked, core.Configuration.AllVoters, _pace, applied.Index, IsIdle, now);
    }

    /// <summary>Drops all waiting appends; their leader sends the entries again.</summary>
    public void Clear()
    {
        _parked.Clear();
        ForgetSearches();
    }

    /// <summary>Whether a waiting append refers to a batch.</summary>
    public bool Names(BatchId id)
    {
        foreach (ParkedAppend parked in _parked)
        {
            if (parked.Names(id))
                return true;
        }
        return false;
    }

    private void ForgetSearches()
    {
        exchange.ForgetPulls();
        _pace.Reset();
    }

    private void Park(EntryMessage append, VirtualTime now)
    {
        // The leader has at most this many unanswered appends, so it resends any beyond that. An empty append only asks for an answer; the
        // appends already parked will answer it.
        if (_parked.Count >= settings.MaxParkedAppends || (_parked.Count > 0 && append.Entries.IsEmpty))
            return;
        _parked.Enqueue(new ParkedAppend(append, now));
        Retry(now);
        exchange.CheckLater();
    }

    /// <summary>Passes parked appends to the core as far as their bodies allow. May split an append and pass only its first
    /// entries.</summary>
    private void Unpark(VirtualTime now)
    {
        while (_parked.TryPeek(out ParkedAppend? first))
        {
            EntryMessage append = first.Append;
            if (LeavesGap(append))
            {
                // The core rejects the append, and the leader resends everything from the end of this log.
                Clear();
                core.Step(append);
                return;
            }
            int count = append.Term < core.Term ? append.Entries.Count : CanAppend(append);
            if (count == append.Entries.Count)
            {
                _parked.Dequeue();
                // An outdated append passes without its bodies. Their requests would take up the window for good.
                if (_parked.Count == 0)
                    ForgetSearches();
                Admit(append, now);
                continue;
            }
            if (count > 0)
            {
                Admit(append.Take(count), now);
                first.Append = append.Skip(count);
            }
            return;
        }
    }

    /// <summary>Whether an append starts beyond the end of the log. An earlier one was lost, so it is pointless to wait for the
    /// bodies.</summary>
    private bool LeavesGap(EntryMessage append) => append.PreviousIndex > core.LastIndex;

    /// <summary>Returns how many of the append's first entries may enter the log now. Their bodies are durable here or deferred, or
    /// come with the append and fit in memory.</summary>
    private int CanAppend(EntryMessage append)
    {
        long held = bodies.HeldBytes;
        for (int i = 0; i < append.Entries.Count; i++)
        {
            if (append.Entries[i].Payload is not BatchPayload batch || bodies.IsReady(batch.Reference.Id))
                continue;
            // The body of an applied entry may have left memory while its write is still in progress.
            if (!settings.WritesBodies && batch.Body is null && append.Entries[i].Index <= applied.Index)
                continue;
            if (batch.Body is null || (held + batch.Reference.Bytes > settings.BodyBudget.Bytes && !(IsIdle && i == 0)))
                return i;
            held += batch.Reference.Bytes;
        }
        return append.Entries.Count;
    }

    private void Admit(EntryMessage append, VirtualTime now)
    {
        if (settings.WritesBodies)
            core.Step(append);
        else if (HoldCarriedBodies(append, now))
            core.Step(WithPulledBodies(append));
    }

    /// <summary>A pulled body is only in memory, so it must join its entry to become durable with it.</summary>
    private EntryMessage WithPulledBodies(EntryMessage append)
    {
        LogEntry[]? entries = null;
        for (int i = 0; i < append.Entries.Count; i++)
        {
            if (append.Entries[i].Payload is BatchPayload { Body: null, Reference.Id: var id } && bodies.Find(id) is { IsReady: true } held)
                (entries ??= [.. append.Entries])[i] = BatchPayload.Carrying(append.Entries[i], held.Body.Shared());
        }
        return entries is null ? append : append with { Entries = EntrySlice.Of(entries) };
    }

    /// <summary>Holds bodies that came inside an append until they are durable and applied. Returns false when a body is wrong or there is
    /// no memory for it; the append then counts as lost.</summary>
    private bool HoldCarriedBodies(EntryMessage append, VirtualTime now)
    {
        for (int i = 0; i < append.Entries.Count; i++)
        {
            // A repeated append may bring the body of an entry that was applied before this disk had it. Nothing would release it again.
            if (append.Entries[i].Payload is not BatchPayload { Body: { } body } || bodies.HasBody(body.Reference.Id)
                || applied.IsPast(body.Reference.Id))
                continue;
            if (!body.IsIntact)
                return false;
            if (bodies.Take(body, pulled: true, now) is not { } held)
                return false;
            held.IsReady = true;
        }
        return true;
    }
}
