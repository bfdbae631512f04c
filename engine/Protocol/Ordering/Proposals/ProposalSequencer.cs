using Aurigraph.Consensus;
using Aurigraph.Ordering.Batches;
using Aurigraph.Ordering.Bodies;
using Aurigraph.Units;

namespace Aurigraph.Ordering.Proposals;

/// <summary>Orders batches as the leader. Proposes the batches of each origin in sequence without gaps, continuing from the leader's own
/// log. References that arrive early or lack their body wait, without delaying other origins. While the limit on transactions in flight is
/// reached, ready references wait in the same bounded place.</summary>
internal sealed class ProposalSequencer(
    OrderingSettings settings, IOrderingCore core, BodyTable bodies, BodyExchange exchange, LogTails tails, AppliedBatches applied,
    Action<OrderingOutput> output)
{
    /// <summary>The maximum number of references that wait per origin.</summary>
    internal const int MaxPendingPerOrigin = 4096;

    private readonly int _pendingMax = settings.Constants.Of(NodeConstant.PendingReferences, MaxPendingPerOrigin);

    private readonly Dictionary<NodeId, PendingReferences> _pending =
        settings.Origins.ToDictionary(o => o, _ => new PendingReferences(settings.Constants));

    private readonly InFlightLimit _flight = new(settings.MaxInFlight, settings.Origins.Count, output);

    // Bodies that are being read from disk.
    private readonly HashSet<BatchId> _fetching = [];

    /// <summary>How many references the searches for missing bodies have looked at.</summary>
    public long Searched => _pending.Values.Sum(pending => pending.Pace.Searched);

    private bool IsIdle => core.LastIndex == applied.Index;

    /// <summary>Whether batches of an origin are ordered here.</summary>
    public bool Serves(NodeId origin) => _pending.ContainsKey(origin);

    /// <summary>Takes in references of one origin, in sequence order.</summary>
    public void Receive(IReadOnlyList<BatchReference> references, VirtualTime now)
    {
        NodeId origin = references[0].Id.Origin;
        PendingReferences pending = _pending[origin];
        for (int i = 0; i < references.Count; i++)
        {
            if (!Consider(pending, references[i], now))
                break;
        }
        ProposeReady(pending);
        ReportGap(pending, now);
        Pull(origin, pending, now);
    }

    /// <summary>Continues after a body became ready.</summary>
    public void BodyReady(HeldBody held, VirtualTime now)
    {
        BatchId id = held.Reference.Id;
        if (!_pending.TryGetValue(id.Origin, out PendingReferences? pending)
            || !pending.TryGetValue(id.Sequence, out PendingReference? waiting))
            return;
        exchange.Awaited(held, waiting.Arrived);
        ProposeReady(pending);
        Pull(id.Origin, pending, now);
    }

    /// <summary>Continues with a body that was read from disk.</summary>
    /// <param name="reference">The batch.</param>
    /// <param name="body">The body; null if the disk no longer has it.</param>
    /// <param name="now">The current time.</param>
    public void Fetched(BatchReference reference, BatchBody? body, VirtualTime now)
    {
        _fetching.Remove(reference.Id);
        // If there is no memory for it now, the next check requests it again.
        if (core.IsLeading && Waits(reference.Id) && body is not null && bodies.Restore(body, now))
            ProposeReady(_pending[reference.Id.Origin]);
    }

    /// <summary>Proposes every batch that is ready.</summary>
    public void ProposeAllReady()
    {
        foreach (NodeId origin in settings.Origins)
            ProposeReady(_pending[origin]);
    }

    /// <summary>Requests the missing bodies of one origin that are due.</summary>
    public void Pull(NodeId origin, VirtualTime now)
    {
        if (_pending.TryGetValue(origin, out PendingReferences? pending))
            Pull(origin, pending, now);
    }

    /// <summary>Requests the missing bodies of all origins that are due.</summary>
    public void PullAll(VirtualTime now)
    {
        for (int i = 0; i < settings.Origins.Count; i++)
            Pull(settings.Origins[i], now);
    }

    /// <summary>Does the same as <see cref="PullAll"/> for the timer, however long the last searches were.</summary>
    public void Check(VirtualTime now)
    {
        foreach (PendingReferences pending in _pending.Values)
            pending.Pace.Reset();
        PullAll(now);
    }

    /// <summary>Frees the place of an applied batch among those in flight. Origins with waiting references take turns to use it.</summary>
    public void Applied(BatchReference reference)
    {
        if (_flight.Leave(reference.Count) is not { } turn)
            return;
        for (int k = 0; k < settings.Origins.Count; k++)
            ProposeReady(_pending[settings.Origins[(turn + k) % settings.Origins.Count]]);
    }

    /// <summary>Begins to lead: the batches in the log that are not applied are in flight.</summary>
    public void Begin()
    {
        if (settings.MaxInFlight == 0)
            return;
        long count = 0;
        for (var i = LogIndex.Max(applied.Index.Next, core.FirstIndex); i <= core.LastIndex; i = i.Next)
            count += core.Entry(i).Payload is BatchPayload batch ? batch.Reference.Count : 0;
        _flight.Begin(count);
    }

    /// <summary>Ceases to lead: drops all waiting references. Their origins propose them to the next leader.</summary>
    public void End()
    {
        foreach (PendingReferences pending in _pending.Values)
            pending.Clear();
        _flight.End();
    }

    /// <summary>Whether a reference waits here.</summary>
    public bool Waits(BatchId id) => _pending.TryGetValue(id.Origin, out PendingReferences? pending) && pending.ContainsKey(id.Sequence);

    /// <summary>Decides about one reference. Returns false if it was rejected; the origin then sends all later ones again.</summary>
    private bool Consider(PendingReferences pending, BatchReference reference, VirtualTime now)
    {
        BatchId id = reference.Id;
        (long incarnation, long sequence) = tails.Of(id.Origin);
        if (id.Incarnation < incarnation)
            return RejectOvertaken(id);
        if (id.Incarnation == incarnation && id.Sequence <= sequence)
        {
            if (applied.Contains(id))
                output(new ConfirmFinal(id));
            return true;
        }
        if (pending.Count > 0)
        {
            long held = pending.First().Value.Reference.Id.Incarnation;
            if (held > id.Incarnation)
                return RejectOvertaken(id);
            if (held < id.Incarnation)
                pending.Clear();
        }
        if (pending.Count >= _pendingMax && !pending.ContainsKey(id.Sequence))
        {
            if (id.Sequence > pending.Keys[^1])
                return Reject(id, ProposalRejection.TooManyParked);
            // The later references wait for this one, so they must not keep it out. The origin repeats the one that makes room.
            pending.RemoveAt(pending.Count - 1);
        }
        pending.Add(new PendingReference(reference, now), bodies.HasBody(id));
        return true;
    }

    private void ProposeReady(PendingReferences pending)
    {
        while (pending.Count > 0)
        {
            BatchReference next = pending.First().Value.Reference;
            BatchId id = next.Id;
            if (id != Due(id) || !bodies.IsReady(id) || !_flight.Admits(next.Count))
                return;
            BatchBody? body = null;
            if (!settings.WritesBodies && (body = bodies.Find(id)?.Body) is null)
            {
                Fetch(next);
                return;
            }
            ProposeResult result = core.Propose(new BatchPayload(next, body));
            if (!result.IsAccepted)
            {
                Reject(id, result.Outcome == ProposeOutcome.UncommittedQuotaExceeded
                    ? ProposalRejection.UncommittedQuota
                    : ProposalRejection.NotLeader);
                pending.Clear();
                return;
            }
            body?.Shared(); // For the entry.
            pending.Remove(id.Sequence);
            _flight.Enter(next.Count);
            tails.Note(core.Entry(result.Index));
            output(new BatchProposed(result));
        }
    }

    /// <summary>The batch that must follow the last one of the same origin in the log.</summary>
    /// <param name="next">A later batch of the origin.</param>
    private BatchId Due(BatchId next)
    {
        (long incarnation, long sequence) = tails.Of(next.Origin);
        return next with { Sequence = next.Incarnation == incarnation ? sequence + 1 : 1 };
    }

    /// <summary>Reads a durable body back into memory before it is proposed. Needed when entries carry their bodies and the entry was
    /// truncated or written before a restart.</summary>
    private void Fetch(BatchReference reference)
    {
        if (_fetching.Add(reference.Id))
            output(new FetchBody(reference));
    }

    /// <summary>Tells the origin which batch is missing when later references have arrived: its reference may have been lost.</summary>
    private void ReportGap(PendingReferences pending, VirtualTime now)
    {
        if (pending.Count == 0)
            return;
        BatchId first = pending.First().Value.Reference.Id;
        BatchId due = Due(first);
        if (first.Sequence > due.Sequence && pending.ShouldReportGap(due, now, settings.Heartbeat))
            Reject(due, ProposalRejection.Gap);
    }

    /// <summary>Requests missing bodies. Rejects the references if no node sent the body of the first.</summary>
    private void Pull(NodeId origin, PendingReferences pending, VirtualTime now)
    {
        if (exchange.PullFor(origin, pending, IsIdle, now) is not { } lost)
            return;
        Reject(lost, ProposalRejection.BodyUnavailable);
        pending.Clear();
    }

    /// <summary>An origin sends a stale batch again under another ID. So a batch is stale only once the later incarnation is applied:
    /// until then, another leader may still commit it.</summary>
    private bool RejectOvertaken(BatchId id) =>
        Reject(id, applied.IsPast(id) && !applied.Contains(id) ? ProposalRejection.StaleIncarnation : ProposalRejection.TooManyParked);

    private bool Reject(BatchId first, ProposalRejection reason)
    {
        output(new RejectProposal(first, reason));
        return false;
    }
}
