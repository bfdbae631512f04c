using Aurigraph.Consensus.Log;
using Aurigraph.Consensus.Messages;
using Aurigraph.Ordering.Appends;
using Aurigraph.Ordering.Batches;
using Aurigraph.Ordering.Proposals;
using Aurigraph.Units;

namespace Aurigraph.Ordering.Bodies;

/// <summary>Decides how bodies reach and leave a validator: checks them, has them written, requests missing ones after a grace period,
/// serves requests of other nodes, credits origins, and drops bodies that nothing refers to.</summary>
internal sealed class BodyExchange(
    OrderingSettings settings, BodyTable bodies, BodyWrites writes, DeferredBodies deferred, VirtualTime startedAt,
    Action<OrderingOutput> output)
{
    private static readonly Duration UnreferencedRetention = Duration.FromSeconds(30);

    private readonly PushDelay _lateness =
        new(Duration.Max(settings.Heartbeat, Duration.FromMilliseconds(10) * settings.Slowdown), settings.Slowdown);
    private readonly CreditTracker _credits = new(settings.Origins, settings.Window);
    private readonly PullTracker _pulls = new(settings.Window, OrderingSettings.PullsMaxOf(settings.Constants), settings.Slowdown);
    private readonly SetTimer _creditLater = new(OrderingTimer.Credits, settings.CreditDelay);
    private readonly NodeMap<VirtualTime> _pushedAt = new();
    private VirtualTime _sweptAt = startedAt;

    /// <summary>Takes in a body, unless it is already here or there is no memory for it.</summary>
    public void Receive(BatchBody body, bool pulled, VirtualTime now)
    {
        if (!pulled)
            _pushedAt.At(body.Reference.Id.Origin) = now;
        if (bodies.Take(body, pulled, now) is { } held)
            output(new CheckDigest(held));
    }

    /// <summary>Continues with a body after a check. An invalid one counts as never received, so it is requested from another
    /// node.</summary>
    /// <returns>Whether entries that refer to the body may enter the log now.</returns>
    public bool Checked(HeldBody held, bool isValid, VirtualTime now)
    {
        if (held.IsReleased)
            return false;
        if (!isValid)
        {
            bodies.RemoveInvalid(held.Reference.Id);
        }
        else if (!held.IsVerified && IsVerifiedHere(held.Reference.Id))
        {
            held.IsVerified = true;
            output(new CheckSignatures(held));
        }
        else if (settings.WritesBodies && !deferred.TryDefer(held))
        {
            writes.Add(held, now);
        }
        else
        {
            held.IsReady = true;
            _pulls.Complete(held.Reference.Id, now);
        }
        return held.IsReady;
    }

    /// <summary>Records that a body is durable.</summary>
    public void Stored(HeldBody held, VirtualTime now)
    {
        held.IsReady = true;
        _pulls.Complete(held.Reference.Id, now);
        bodies.MarkDurable(held.Reference.Id);
        writes.OnStored(held, now);
        // Each origin may send one body that exceeds its window. Together these would take the memory of the other nodes in the container.
        bool isBeyondBudget = bodies.HeldBytes - held.Reference.Bytes > settings.BodyBudget.Bytes;
        if (isBeyondBudget && held is { IsReleased: false, Deferral: Deferral.None } && held.Reference.Bytes > settings.Window.Bytes)
            bodies.LeaveToDisk(held.Reference.Id, now);
    }

    /// <summary>Learns how late pushed bodies are, from one that something waited for.</summary>
    /// <param name="held">The body.</param>
    /// <param name="since">When the wait began.</param>
    public void Awaited(HeldBody held, VirtualTime since)
    {
        if (!held.IsPulled)
            _lateness.Observe(held.Arrived - since);
    }

    /// <summary>Whether the first missing body of an append was requested several times and never came.</summary>
    public bool IsInVain(EntryMessage append, VirtualTime now)
    {
        foreach (LogEntry entry in append.Entries)
        {
            if (entry.Payload is BatchPayload { Body: null, Reference.Id: var id } && !bodies.HasBody(id))
                return _pulls.IsInVain(id, now, _lateness);
        }
        return false;
    }

    /// <summary>Has missing bodies looked for again later.</summary>
    public void CheckLater() => output(new SetTimer(OrderingTimer.Pulls, _lateness.PullDelay / 2));

    /// <summary>Forgets the requests for the bodies of parked appends.</summary>
    public void ForgetPulls() => _pulls.Clear();

    /// <summary>Requests the missing bodies of parked appends, in log order, within the limits on requested bytes and on held
    /// bytes.</summary>
    /// <param name="appends">The parked appends.</param>
    /// <param name="voters">The voters, who can supply bodies beside the leader.</param>
    /// <param name="pace">Counts the entries that the search looks at.</param>
    /// <param name="applied">The last applied index.</param>
    /// <param name="isIdle">Whether everything in the log is applied. Applying then frees no memory, so one body may be requested beyond
    /// the budget.</param>
    /// <param name="now">The current time.</param>
    public void PullFor(
        Queue<ParkedAppend> appends, IReadOnlyList<NodeId> voters, SearchPace pace, LogIndex applied, bool isIdle, VirtualTime now)
    {
        if (appends.Count == 0)
            return;
        var missing = new List<(NodeId Source, BatchReference Reference)>();
        CollectMissing(appends, voters.Where(voter => voter != settings.Self), pace, applied, isIdle, now, missing);
        foreach (IGrouping<NodeId, BatchReference> ofSource in missing.GroupBy(pull => pull.Source, pull => pull.Reference))
            output(new PullBodies(ofSource.Key, [.. ofSource]));
    }

    private void CollectMissing(
        Queue<ParkedAppend> appends, IEnumerable<NodeId> others, SearchPace pace, LogIndex applied, bool isIdle, VirtualTime now,
        List<(NodeId Source, BatchReference Reference)> missing)
    {
        NodeId leader = appends.Peek().Append.From;
        Duration grace = _lateness.PullDelay;
        long room = settings.BodyBudget.Bytes - bodies.HeldBytes - _pulls.Bytes;
        foreach (ParkedAppend parked in appends)
        {
            // Bodies that travel in appends can leave memory before they are durable, which is not counted as a loss.
            if (parked.CompleteAtLosses == bodies.Losses && settings.WritesBodies)
                continue;
            parked.CompleteAtLosses = bodies.Losses;
            // Where bodies travel in appends, no origin pushes one that could be waited for.
            bool waited = !settings.WritesBodies || now - parked.Arrived >= grace;
            for (int i = 0; i < parked.Append.Entries.Count; i++)
            {
                pace.Count();
                if (parked.Append.Entries[i].Payload is not BatchPayload { Body: null, Reference: var reference }
                    || bodies.HasBody(reference.Id))
                    continue;
                // A repeated append may name an applied entry whose body is still being written. The answer to a request for that body
                // would be ignored, so the request would take up the window for good.
                if (!settings.WritesBodies && parked.Append.Entries[i].Index <= applied)
                    continue;
                parked.CompleteAtLosses = null;
                if ((!waited && !bodies.NeedsPull(reference.Id)) || _pulls.IsPending(reference.Id, now, _lateness))
                    continue;
                // The memory for a body that was requested before is already reserved. Only the leader is sure to have that body.
                NodeId? source = leader;
                if (!_pulls.Contains(reference.Id))
                {
                    // Nothing goes on without the very first body, so it waits for no other request: that may never be answered.
                    bool blocksAll = isIdle && i == 0 && parked == appends.Peek();
                    source = blocksAll ? leader : _pulls.SourceFor(reference, leader, others, now);
                    bool fits = source is not null && (room >= reference.Bytes || (isIdle && _pulls.IsEmpty));
                    if (!fits && !blocksAll)
                        return;
                    room -= reference.Bytes;
                }
                missing.Add((source ?? leader, reference));
                _pulls.Request(reference, source ?? leader, now);
            }
        }
    }

    /// <summary>Requests the missing bodies of an origin's pending references, up to one window. Asks the origin first, then one validator
    /// after the other.</summary>
    /// <param name="origin">The origin.</param>
    /// <param name="pending">Its references that wait at this leader.</param>
    /// <param name="isIdle">Whether everything in the log is applied.</param>
    /// <param name="now">The current time.</param>
    /// <returns>The first missing batch if no node sent its body; otherwise null.</returns>
    public BatchId? PullFor(NodeId origin, PendingReferences pending, bool isIdle, VirtualTime now)
    {
        if (pending.Count == 0)
            return null;
        CheckLater();
        if (pending.HasAllBodies(bodies.Losses) || !pending.Pace.TryBegin())
            return null;
        List<PendingReference> due = Due(pending, isIdle, now);
        if (due.Count == 0)
            return null;
        int asked = due[0].Pulls;
        foreach (PendingReference waiting in due)
            waiting.Pull(now);
        if (asked > settings.Validators.Count)
            return due[0].Reference.Id;
        NodeId source = asked == 0 ? origin : settings.Validators[(settings.Self.Number - 1 + asked) % settings.Validators.Count];
        if (source != settings.Self || asked == 0)
            output(new PullBodies(source, [.. due.Select(w => w.Reference)]));
        return null;
    }

    /// <summary>Returns the references whose bodies to request now, all from the same node.</summary>
    private List<PendingReference> Due(PendingReferences pending, bool isIdle, VirtualTime now)
    {
        long room = settings.BodyBudget.Bytes - bodies.HeldBytes;
        var due = new List<PendingReference>();
        long bytes = 0;
        bool allHere = true;
        foreach (PendingReference waiting in pending.Values)
        {
            pending.Pace.Count();
            if (bodies.HasBody(waiting.Reference.Id))
                continue;
            allHere = false;
            bytes += waiting.Reference.Bytes;
            if (due.Count > 0 && bytes > settings.Window.Bytes)
                break;
            if (bytes > room && !(isIdle && waiting == pending.First().Value))
                break;
            if (!IsPullDue(waiting, now))
                continue;
            if (due.Count > 0 && waiting.Pulls != due[0].Pulls)
                break;
            due.Add(waiting);
        }
        pending.RecordScan(allHere, bodies.Losses);
        return due;
    }

    private bool IsPullDue(PendingReference waiting, VirtualTime now)
    {
        BatchId id = waiting.Reference.Id;
        bool isPassed = bodies.NeedsPull(id);
        // While earlier bodies of its origin keep coming, it only queues on a full link, which a second copy would fill further.
        if (!isPassed && now - _pushedAt[id.Origin] < _lateness.PullDelay)
            return false;
        return waiting.Pulls > 0 ? now - waiting.PulledAt >= _lateness.PullDelay : isPassed || now - waiting.Arrived >= _lateness.PullDelay;
    }

    /// <summary>Answers a node that requests bodies.</summary>
    public void Answer(NodeId asker, IReadOnlyList<BatchReference> references)
    {
        List<BatchReference>? own = null;
        foreach (BatchReference reference in references)
        {
            if (bodies.Find(reference.Id) is { } held)
                output(new SendBody(asker, held.Body));
            else if (bodies.IsDurable(reference.Id))
                output(new SendStoredBody(asker, reference));
            else if (reference.Id.Origin == settings.Self)
                (own ??= []).Add(reference);
        }
        if (own is not null)
            output(new AskOwnOrigin(asker, own));
    }

    /// <summary>Credits the origin of an applied batch: at once when a quarter of its window is free again, otherwise soon.</summary>
    public void Credit(BatchReference reference)
    {
        // A requested body may have come inside an append instead.
        _pulls.Forget(reference.Id);
        if (_credits.Add(reference))
            SendCredit(reference.Id.Origin);
        else
            output(_creditLater);
    }

    /// <summary>Credits the batches that a snapshot or checkpoint covers. They are never applied here, so nothing else would, and their
    /// origins may wait for exactly these credits before they send another batch.</summary>
    /// <param name="marks">The last covered batch of each origin.</param>
    public void CreditCovered(IEnumerable<BatchId> marks)
    {
        foreach (BatchId last in marks)
        {
            if (_credits.Cover(last))
                output(new CreditOrigin(last));
        }
    }

    /// <summary>Sends the credits that are due.</summary>
    public void SendCredits()
    {
        foreach (NodeId origin in settings.Origins)
            SendCredit(origin);
    }

    /// <summary>Repeats the latest credits. A credit can be lost with its connection, and no other follows if the origin is blocked because
    /// of it.</summary>
    public void RepeatCredits()
    {
        foreach (NodeId origin in settings.Origins)
            RepeatCredit(origin);
    }

    /// <summary>Repeats the latest credit of one origin.</summary>
    public void RepeatCredit(NodeId origin)
    {
        if (_credits.Latest(origin) is { } latest)
            output(new CreditOrigin(latest));
    }

    /// <summary>Drops old bodies that nothing refers to: their origin is gone or has restarted.</summary>
    /// <param name="isNamed">Whether something refers to a batch.</param>
    /// <param name="strays">Lists bodies that are only on disk, and that no entry can need any more.</param>
    /// <param name="now">The current time.</param>
    public void DropUnreferencedBodies(Func<BatchId, bool> isNamed, Func<BatchId[]> strays, VirtualTime now)
    {
        Duration retention = settings.Constants.Of(NodeConstant.UnreferencedBodyMs, UnreferencedRetention) * settings.Slowdown;
        if (now - _sweptAt < retention)
            return;
        _sweptAt = now;
        BatchId[] dropped = strays();
        Array.ForEach(dropped, bodies.Forget);
        foreach (BatchId id in dropped.Concat(bodies.Expire(now - retention, isNamed)))
            output(new DropBody(id));
    }

    private void SendCredit(NodeId origin)
    {
        if (_credits.Take(origin) is { } owed)
            output(new CreditOrigin(owed));
    }

    /// <summary>Whether this validator checks the signatures of a body again. Either every validator does, or those of a container take
    /// turns.</summary>
    private bool IsVerifiedHere(BatchId id) => settings.Verify switch
    {
        VerifyAt.EveryValidator => true,
        VerifyAt.EveryContainer => id.Sequence % settings.ContainerSlots == settings.ContainerSlot,
        _ => false,
    };
}
