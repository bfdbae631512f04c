using Aurigraph.Consensus;
using Aurigraph.Consensus.Driving;
using Aurigraph.Consensus.Durability;
using Aurigraph.Consensus.Log;
using Aurigraph.Consensus.Membership;
using Aurigraph.Consensus.Messages;
using Aurigraph.Consensus.Snapshots;
using Aurigraph.Ordering.Batches;
using Aurigraph.Ordering.Bodies;
using Aurigraph.Units;

namespace Aurigraph.Ordering.Tests.Harness;

/// <summary>A validator without actors: a consensus core and its ordering rules. The test decides when its disk and CPU answer.</summary>
internal sealed class Member : ICoreEnvironment
{
    private readonly IOrderingCore _core;
    private readonly CoreDriver _driver;
    private readonly BatchOrdering _ordering;
    private readonly Action<NodeId, object> _send;
    private readonly List<Action> _answers = [];
    private readonly Queue<(DurableWrite Write, HeldBody[] Bodies)> _writes = new();
    private readonly Queue<LogEntry> _committed = new();
    private readonly SortedDictionary<OrderingTimer, VirtualTime> _timers = [];
    private readonly HashSet<BatchId> _stored = [];
    private readonly Dictionary<NodeId, long> _applied = [];
    private VirtualTime _now;
    private bool _led;

    /// <summary>Creates a validator that has just started with an empty disk.</summary>
    /// <param name="settings">Its settings.</param>
    /// <param name="send">Sends a message to a node.</param>
    public Member(OrderingSettings settings, Action<NodeId, object> send)
    {
        _send = send;
        _core = OrderingProtocols.Default.Start(
            new CoreOptions
            {
                Self = settings.Self,
                Configuration = new MemberConfiguration(settings.Validators),
                DrawElectionTimeout = () => Duration.FromMilliseconds(200 + (100 * settings.Self.Number)),
                ElectionTimeoutMin = Duration.FromMilliseconds(300),
                Heartbeat = settings.Heartbeat,
                MaxInflightAppends = settings.MaxParkedAppends,
                MaxAppendEntries = 3,
            },
            RestoredState.None);
        _driver = new CoreDriver(_core, this);
        _ordering = new BatchOrdering(settings, _core, Memory, _now, CarryOut);
        _driver.ProcessOutput();
    }

    public CountedMemory Memory { get; } = new();

    public bool Leads => _core.IsLeading;

    /// <summary>How many entries and references the searches for missing bodies have looked at.</summary>
    public long Searched => _ordering.Searched;

    /// <summary>The entries in the log, durable or not.</summary>
    public IEnumerable<LogEntry> Log
    {
        get
        {
            for (LogIndex i = _core.FirstIndex; i <= _core.LastIndex; i = i.Next)
                yield return _core.Entry(i);
        }
    }

    /// <summary>How many answers of disk, CPU and state machine are due.</summary>
    public int DueCount => _answers.Count + Math.Sign(_writes.Count) + (CanApply ? 1 : 0);

    private bool CanApply => _committed.TryPeek(out LogEntry? next) && _ordering.ToApply(next) is not null;

    /// <summary>Whether the disk holds a body.</summary>
    public bool HasStored(BatchId id) => _stored.Contains(id);

    /// <summary>Whether the first write in progress that names a body also holds it.</summary>
    public bool WritesWithEntry(BatchId id) => _writes
        .Where(w => w.Write.Entries.Any(entry => entry.Payload is BatchPayload batch && batch.Reference.Id == id)).Take(1)
        .Any(w => w.Bodies.Any(held => held.Reference.Id == id));

    /// <summary>The last applied batch of an origin; 0 if there is none.</summary>
    public long AppliedOf(NodeId origin) => _applied.GetValueOrDefault(origin);

    /// <summary>Takes in a message.</summary>
    public void Receive(NodeId from, object message)
    {
        switch (message)
        {
            case EntryMessage append when append.Term >= _core.Term:
                _ordering.AppendReceived(append, _now);
                break;
            case ProtocolMessage consensus:
                _core.Step(consensus);
                break;
            case PushedBody push:
                _ordering.BodyReceived(push.Body, pulled: false, _now);
                break;
            case SkippedBody skipped:
                _ordering.BodySkipped(skipped.Id, _now);
                break;
            case SendBody send:
                _ordering.BodyReceived(send.Body, pulled: true, _now);
                break;
            case PullBodies pull:
                _ordering.BodiesRequested(from, pull.References);
                break;
            case Proposed proposed:
                _ordering.ProposalReceived(from, proposed.References, proposed.Body, _now);
                break;
            case ForwardProposal forwarded:
                _ordering.ProposalReceived(from, forwarded.References, null, _now);
                break;
        }
        _driver.ProcessOutput();
    }

    /// <summary>Lets disk, CPU or state machine give one of the answers that are due.</summary>
    /// <param name="choice">Which one, from 0 to <see cref="DueCount"/> - 1. Writes to the log and applied entries keep their
    /// order.</param>
    public void Answer(int choice)
    {
        if (choice < _answers.Count)
        {
            Action answer = _answers[choice];
            _answers.RemoveAt(choice);
            answer();
        }
        else if (choice == _answers.Count && _writes.TryDequeue(out (DurableWrite Write, HeldBody[] Bodies) next))
        {
            Complete(next.Write, next.Bodies);
        }
        else
        {
            Apply(_committed.Dequeue());
        }
        _driver.ProcessOutput();
    }

    /// <summary>Installs the state of a snapshot that ends with a batch.</summary>
    public void SkipTo(LogIndex index, BatchId last)
    {
        _applied[last.Origin] = last.Sequence;
        _ordering.StateReplaced(index, new Term(1), [last]);
    }

    /// <summary>Continues from a checkpoint that ends with a batch.</summary>
    public void StartFrom(LogIndex index, BatchId last)
    {
        _applied[last.Origin] = last.Sequence;
        _ordering.Recover(index, [last], [], _now);
    }

    /// <summary>Lets time pass.</summary>
    public void Pass(Duration time)
    {
        _now += time;
        _driver.AdvanceTo(_now);
        foreach (OrderingTimer timer in _timers.Where(t => t.Value <= _now).Select(t => t.Key).ToArray())
        {
            _timers.Remove(timer);
            _ordering.TimerElapsed(timer, _now);
        }
        _ordering.CheckTimeouts(_now);
        _driver.ProcessOutput();
    }

    /// <inheritdoc/>
    public override string ToString() =>
        $"{_core}, {Memory.Held} bytes of bodies, {DueCount} answers due, applied {string.Join(", ", _applied)}, " +
        $"timers {string.Join(", ", _timers.Keys)}";

    private void Complete(DurableWrite write, HeldBody[] bodies)
    {
        _stored.UnionWith(bodies.Select(held => held.Reference.Id));
        foreach (LogEntry entry in write.Entries)
        {
            if (entry.Payload is BatchPayload { Body: not null } batch)
                _stored.Add(batch.Reference.Id);
        }
        _ordering.EntriesStored(write.Entries, bodies);
        _driver.Complete(write);
    }

    private void Apply(LogEntry entry)
    {
        _core.Applied(entry.Index);
        if (entry.Payload is BatchPayload { Reference.Id: var id })
            _applied[id.Origin] = Math.Max(AppliedOf(id.Origin), id.Sequence);
        _ordering.EntryApplied(entry, _now);
    }

    void ICoreEnvironment.Restore(SnapshotMark snapshot) => Assert.Fail("No log is compacted here, so there are no snapshots.");

    void ICoreEnvironment.Observe(CoreOutput output)
    {
        if (Leads == _led)
            return;
        _led = Leads;
        if (_led)
            _ordering.LeadershipGained();
        else
            _ordering.LeadershipLost();
    }

    void ICoreEnvironment.Send(ProtocolMessage message) => _send(message.To, message);

    void ICoreEnvironment.Write(DurableWrite write) => _writes.Enqueue((write, _ordering.EntriesAppended(write.Entries)));

    void ICoreEnvironment.Apply(IReadOnlyList<LogEntry> committed)
    {
        foreach (LogEntry entry in committed)
            _committed.Enqueue(entry);
    }

    void ICoreEnvironment.ArmTimer(Duration untilDeadline)
    {
        // Time is passed in small steps.
    }

    private void CarryOut(OrderingOutput output)
    {
        switch (output)
        {
            case CheckDigest check:
                _answers.Add(() => _ordering.BodyChecked(check.Held, isValid: true, _now));
                break;
            case StoreBody store:
                _answers.Add(() =>
                {
                    _stored.Add(store.Held.Reference.Id);
                    _ordering.BodyStored(store.Held, _now);
                });
                break;
            case DropBody drop:
                _stored.Remove(drop.Id);
                break;
            case FetchBody fetch:
                _answers.Add(() => _ordering.BodyFetched(fetch.Reference, Given.Body(fetch.Reference), _now));
                break;
            case SendStoredBody send:
                _send(send.To, new SendBody(send.To, Given.Body(send.Reference)));
                break;
            case SendBody send:
                _send(send.To, send);
                break;
            case PullBodies pull:
                _send(pull.From, pull);
                break;
            case ForwardProposal forward:
                _send(forward.Leader, forward);
                break;
            case CreditOrigin credit:
                Assert.True(credit.Last.Sequence <= AppliedOf(credit.Last.Origin), $"{credit} was sent before the batch was applied");
                _send(credit.Last.Origin, credit);
                break;
            case RejectProposal reject:
                _send(reject.First.Origin, reject);
                break;
            case SetTimer set:
                _timers.TryAdd(set.Timer, _now + set.Wait);
                break;
        }
    }
}

/// <summary>An origin sends a body.</summary>
internal sealed record PushedBody(BatchBody Body);

/// <summary>An origin does not send a body, because the validator gave it no credit.</summary>
internal sealed record SkippedBody(BatchId Id);

/// <summary>An origin proposes batches, with the body of the only one if dissemination goes through the leader.</summary>
internal sealed record Proposed(IReadOnlyList<BatchReference> References, BatchBody? Body);
