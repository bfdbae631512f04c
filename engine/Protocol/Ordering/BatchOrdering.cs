using Aurigraph.Consensus;
using Aurigraph.Consensus.Log;
using Aurigraph.Consensus.Messages;
using Aurigraph.Ordering.Appends;
using Aurigraph.Ordering.Batches;
using Aurigraph.Ordering.Bodies;
using Aurigraph.Ordering.Proposals;
using Aurigraph.Units;

namespace Aurigraph.Ordering;

/// <summary>The rules by which one validator orders batches, around its consensus core.</summary>
/// <remarks>
/// <para>Way in: a method for each input, with the current time. Way out: <see cref="OrderingOutput"/>, passed to one delegate. There is no
/// clock, disk, network, thread or randomness in between.</para>
/// <para>Parts: the exchange moves bodies, the gate admits entries to a follower's log, and the sequencer proposes batches as the
/// leader.</para>
/// <para>Invariant: an entry enters the log only when the body that it refers to is durable here or is written with the entry. The
/// batches of an origin enter a leader's log in sequence, without gaps or repetitions.</para>
/// </remarks>
public sealed class BatchOrdering
{
    // Credits are repeated at every fourth call of CheckTimeouts.
    private const int CreditRepeatChecks = 4;

    private readonly OrderingSettings _settings;
    private readonly IOrderingCore _core;
    private readonly Action<OrderingOutput> _output;
    private readonly AppliedBatches _applied = new();
    private readonly LogTails _tails;
    private readonly BodyTable _bodies;
    private readonly BodyWrites _writes;
    private readonly DeferredBodies _deferred;
    private readonly BodyExchange _exchange;
    private readonly AppendGate _gate;
    private readonly ProposalSequencer _sequencer;
    private readonly CarriedBodies? _carried;
    private long _checks;

    /// <summary>Creates the rules of a validator that has just started.</summary>
    /// <param name="settings">The settings.</param>
    /// <param name="core">The consensus core. Besides these rules, only the caller passes it inputs.</param>
    /// <param name="memory">The memory for bodies.</param>
    /// <param name="now">The current time.</param>
    /// <param name="output">Carries out an output at once.</param>
    public BatchOrdering(OrderingSettings settings, IOrderingCore core, IBodyMemory memory, VirtualTime now, Action<OrderingOutput> output)
    {
        (_settings, _core, _output) = (settings, core, output);
        _tails = new LogTails(core.Entry);
        _bodies = new BodyTable(memory);
        _writes = new BodyWrites(settings, () => !core.Leader.IsNone, output);
        _deferred = new DeferredBodies(settings, _bodies);
        _exchange = new BodyExchange(settings, _bodies, _writes, _deferred, now, output);
        _gate = new AppendGate(settings, core, _bodies, _exchange, _applied);
        _sequencer = new ProposalSequencer(settings, core, _bodies, _exchange, _tails, _applied, output);
        _carried = settings.WritesBodies ? null : new CarriedBodies(core, settings.CarriedBytes);
    }

    /// <summary>The last applied index.</summary>
    public LogIndex AppliedIndex => _applied.Index;

    /// <summary>How many entries and references the searches for missing bodies have looked at.</summary>
    internal long Searched => _gate.Searched + _sequencer.Searched;

    private bool Leads => _core.IsLeading;

    /// <summary>Continues from what earlier incarnations stored. Call this once, before any other input.</summary>
    /// <param name="applied">The last applied index.</param>
    /// <param name="marks">The last applied batch of each origin.</param>
    /// <param name="unnamed">Bodies on disk that may have no entry yet.</param>
    /// <param name="now">The current time.</param>
    public void Recover(LogIndex applied, IEnumerable<BatchId> marks, IEnumerable<BatchReference> unnamed, VirtualTime now)
    {
        _applied.Restore(applied, marks);
        _tails.BeginAt(_applied.Marks, applied, Term.Zero);
        for (LogIndex i = _core.FirstIndex; i <= _core.LastIndex; i = i.Next)
        {
            LogEntry entry = _core.Entry(i);
            _tails.Note(entry);
            if (entry.Payload is BatchPayload batch)
                _bodies.MarkDurable(batch.Reference.Id);
        }
        foreach (BatchReference reference in unnamed)
            _bodies.Recovered(reference.Id, now);
        _exchange.CreditCovered(_applied.Marks);
    }

    /// <summary>Takes in an append of the current term or a later one. It reaches the core once its bodies are here.</summary>
    public void AppendReceived(EntryMessage append, VirtualTime now)
    {
        _gate.Receive(append, now);
        _writes.Continue(now);
    }

    /// <summary>Takes in references to order. A validator that does not lead passes them on to the leader and tells the origin.</summary>
    /// <param name="from">The sender: the origin, or a validator that passes them on.</param>
    /// <param name="references">Batches of one origin, in sequence order; at least one.</param>
    /// <param name="body">The body of the only batch, if it comes with its reference.</param>
    /// <param name="now">The current time.</param>
    public void ProposalReceived(NodeId from, IReadOnlyList<BatchReference> references, BatchBody? body, VirtualTime now)
    {
        BatchId first = references[0].Id;
        // An origin that proposes an applied batch has missed messages, perhaps also its credit.
        if (from == first.Origin && _applied.Contains(first))
            _exchange.RepeatCredit(from);
        if (Leads)
        {
            if (!_sequencer.Serves(first.Origin))
                return;
            if (body is not null && !_applied.IsPast(first))
                _exchange.Receive(body, pulled: true, now);
            _sequencer.Receive(references, now);
            _writes.Continue(now);
        }
        else if (from == first.Origin)
        {
            if (!_core.Leader.IsNone)
                _output(new ForwardProposal(_core.Leader, references));
            _output(new RejectProposal(first, ProposalRejection.NotLeader));
        }
    }

    /// <summary>Takes in a body.</summary>
    /// <param name="body">The body.</param>
    /// <param name="pulled">Whether this validator requested it.</param>
    /// <param name="now">The current time.</param>
    public void BodyReceived(BatchBody body, bool pulled, VirtualTime now)
    {
        // A body that travels inside its entry can be applied before it is durable. Nothing would release a second copy of it.
        BatchId id = body.Reference.Id;
        if (_settings.WritesBodies || !_applied.IsPast(id) || _gate.Names(id))
            _exchange.Receive(body, pulled, now);
    }

    /// <summary>An origin does not send a body, so it must be requested.</summary>
    public void BodySkipped(BatchId id, VirtualTime now)
    {
        _bodies.Skipped(id);
        if (Leads)
            _sequencer.Pull(id.Origin, now);
        else
            _gate.Pull(now);
    }

    /// <summary>Another node requests bodies.</summary>
    public void BodiesRequested(NodeId asker, IReadOnlyList<BatchReference> references) => _exchange.Answer(asker, references);

    /// <summary>The answer to <see cref="CheckDigest"/> or <see cref="CheckSignatures"/>.</summary>
    public void BodyChecked(HeldBody held, bool isValid, VirtualTime now)
    {
        if (_exchange.Checked(held, isValid, now))
            BodyReady(held, now);
    }

    /// <summary>The answer to <see cref="StoreBody"/>: the body is durable.</summary>
    public void BodyStored(HeldBody held, VirtualTime now)
    {
        _exchange.Stored(held, now);
        BodyReady(held, now);
    }

    /// <summary>The answer to <see cref="FetchBody"/>.</summary>
    /// <param name="reference">The batch.</param>
    /// <param name="body">The body; null if the disk no longer has it.</param>
    /// <param name="now">The current time.</param>
    public void BodyFetched(BatchReference reference, BatchBody? body, VirtualTime now) => _sequencer.Fetched(reference, body, now);

    /// <summary>The core has entries to write, which may replace others.</summary>
    /// <returns>The bodies that must become durable in the same write, ahead of the entries.</returns>
    public HeldBody[] EntriesAppended(EntrySlice entries)
    {
        _tails.Appended(entries, _applied.Marks, _applied.Index);
        return _deferred.TakeFor(entries);
    }

    /// <summary>Entries are durable, and so are the bodies inside them and those that <see cref="EntriesAppended"/> returned.</summary>
    public void EntriesStored(EntrySlice entries, ReadOnlySpan<HeldBody> bodies)
    {
        foreach (HeldBody held in bodies)
            _deferred.OnStored(held);
        foreach (LogEntry entry in entries)
        {
            if (entry.Payload is BatchPayload { Body: not null } batch)
                _bodies.MarkDurable(batch.Reference.Id);
        }
    }

    /// <summary>All messages that the core has made so far are sent. Needed only if bodies are a <see cref="BodyLoan"/>.</summary>
    public void OutputSent() => _carried?.OutputSent();

    /// <summary>Returns a committed entry as it is to be applied, with its body if that is in memory.</summary>
    /// <returns>Null until a deferred body is durable. Applying frees the body and credits its origin, which would let bodies pile up in
    /// front of a slow disk.</returns>
    public LogEntry? ToApply(LogEntry entry)
    {
        if (entry.Payload is not BatchPayload { Body: null } batch || _bodies.Find(batch.Reference.Id) is not { } held)
            return entry;
        bool waits = held.Deferral != Deferral.None && entry.Index > _applied.Index; // A snapshot may have overtaken the entry.
        return waits ? null : BatchPayload.Carrying(entry, held.Body);
    }

    /// <summary>The next entry is applied. Its body leaves memory, which makes room for others.</summary>
    public void EntryApplied(LogEntry entry, VirtualTime now)
    {
        _applied.Advance(entry);
        if (entry.Payload is not BatchPayload { Reference: var reference })
            return;
        _bodies.Applied(reference.Id);
        _carried?.Applied(entry);
        if (_gate.IsWaiting)
            _gate.Retry(now);
        else if (Leads)
            _sequencer.PullAll(now);
        if (Leads)
            _sequencer.Applied(reference);
        _exchange.Credit(reference);
    }

    /// <summary>A snapshot replaced the state and the log.</summary>
    /// <param name="index">The last index of the snapshot.</param>
    /// <param name="term">The term of this index.</param>
    /// <param name="marks">The last batch of each origin in the snapshot.</param>
    public void StateReplaced(LogIndex index, Term term, IEnumerable<BatchId> marks)
    {
        _gate.Clear();
        _applied.Restore(index, marks);
        _bodies.ReleasePast(_applied.IsPast);
        _tails.BeginAt(_applied.Marks, index, term);
        _exchange.CreditCovered(_applied.Marks);
    }

    /// <summary>This validator now leads.</summary>
    public void LeadershipGained()
    {
        _gate.Clear();
        _sequencer.Begin();
    }

    /// <summary>This validator no longer leads.</summary>
    public void LeadershipLost() => _sequencer.End();

    /// <summary>A timer set with <see cref="SetTimer"/> has elapsed.</summary>
    public void TimerElapsed(OrderingTimer timer, VirtualTime now)
    {
        if (timer == OrderingTimer.Credits)
        {
            _exchange.SendCredits();
        }
        else if (Leads)
        {
            if (!_settings.WritesBodies)
                _sequencer.ProposeAllReady();
            _sequencer.Check(now);
        }
        else if (_gate.IsWaiting)
        {
            _gate.Check(now);
            if (_gate.IsWaiting)
                _exchange.CheckLater();
        }
    }

    /// <summary>Like the other overload, for a caller that keeps no bodies on disk.</summary>
    public void CheckTimeouts(VirtualTime now) => CheckTimeouts(now, () => []);

    /// <summary>Does what is due from time to time. Call this about twice a second.</summary>
    /// <param name="now">The current time.</param>
    /// <param name="unnamed">Lists the bodies on disk that no stored entry names. Called about every 30 s.</param>
    public void CheckTimeouts(VirtualTime now, Func<IEnumerable<BatchReference>> unnamed)
    {
        _writes.Continue(now);
        _exchange.DropUnreferencedBodies(IsNamed, () => StraysAmong(unnamed()), now);
        if (++_checks % CreditRepeatChecks == 0)
            _exchange.RepeatCredits();
    }

    private void BodyReady(HeldBody held, VirtualTime now)
    {
        if (Leads)
            _sequencer.BodyReady(held, now);
        else
            _gate.BodyReady(held, now);
    }

    /// <summary>A snapshot or a new leader replaces entries, but leaves their bodies on disk. The log deletes its files in their order, so
    /// one such body would keep all later files.</summary>
    private BatchId[] StraysAmong(IEnumerable<BatchReference> unnamed)
    {
        BatchId[] unused = [.. unnamed.Select(body => body.Id).Where(id => !IsNamed(id) && !_bodies.WillExpire(id))];
        // An entry may be applied before it is stored.
        HashSet<BatchId> logged = [];
        for (LogIndex index = _core.FirstIndex; unused.Length > 0 && index <= _core.LastIndex; index = index.Next)
        {
            if (_core.Entry(index).Payload is BatchPayload batch)
                logged.Add(batch.Reference.Id);
        }
        return [.. unused.Where(id => !logged.Contains(id))];
    }

    /// <summary>A body can arrive after a snapshot has covered its batch. Nothing will apply it, so it must expire.</summary>
    private bool IsNamed(BatchId id) => (_tails.Names(id) && !_applied.IsPast(id)) || _gate.Names(id) || _sequencer.Waits(id);
}
