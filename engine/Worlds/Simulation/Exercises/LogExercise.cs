using Aurigraph.Consensus;
using Aurigraph.Consensus.Durability;
using Aurigraph.Consensus.Log;
using Aurigraph.Consensus.Snapshots;
using Aurigraph.Node.Ports;
using Aurigraph.Ordering.Batches;
using Aurigraph.Simulation.Crashes;
using Aurigraph.Storage;
using Aurigraph.Units;
using static Aurigraph.Simulation.Exercises.BrokenContractException;
using static Aurigraph.Simulation.Exercises.DrawnEntries;

namespace Aurigraph.Simulation.Exercises;

/// <summary>Gives a log drawn groups of requests and restarts, and compares it with a <see cref="PlainLog"/> after each.</summary>
/// <param name="bench">An empty bench.</param>
/// <param name="draws">Chooses the requests.</param>
internal sealed class LogExercise(StoreBench bench, SeededGenerator draws)
{
    private const int Rounds = 16;

    private readonly OrderingProtocol _protocol = draws.OneOf(OrderingProtocols.All);
    private readonly LogFileAudit _files = new(bench);
    private readonly List<BatchReference> _written = [];
    private PlainLog _plain = null!;
    private long _sequence;

    // Of the present group: its writes, the completions that are due, and whether a write must reach the disk.
    private (int Writes, int Replies, bool Changes) _group;

    private ILogStore Log => bench.Storage.Log;

    private long Begin => _plain.Begin?.Index.Value ?? 0;

    private long Last => Begin + _plain.Entries.Count;

    /// <summary>Runs the exercise.</summary>
    /// <exception cref="BrokenContractException">The log is wrong.</exception>
    public void Run()
    {
        bench.Start();
        _plain = PlainLog.In(bench.Storage);
        for (int rounds = draws.Chance(0.2) ? draws.Between(0, 2) : Rounds; rounds > 0; rounds--)
        {
            if (draws.Chance(0.2))
                Restart();
            else
                Group(draws.Chance(0.08) ? Empty : Requests);
            if (draws.Chance(0.02))
                _files.DeleteSpares();
        }
        if (draws.Chance(0.3))
            new LogRot(bench, draws).Inflict([.. _plain.Bodies.Values.OrderBy(body => body.Id.Sequence)]);
        else if (new LogFaults(bench, draws).Inflict())
            RequireFound();
    }

    /// <summary>A batch always travels in the same way: within its entry, or apart from it.</summary>
    private static bool IsCarried(BatchId id) => id.Sequence % 2 == 0;

    private void Group(Action requests)
    {
        bench.Process.HoldsRequests = true;
        // The writes of the group come first, and may remove what this read has asked for.
        BatchReference[] asked = draws.Chance(0.5) ? [.. _written.TakeLast(20).Where(_ => draws.Chance(0.5))] : [];
        BatchId[] due = [.. asked.Select(body => body.Id).Where(_plain.Bodies.ContainsKey)];
        IReadOnlyList<BatchBody> read = [];
        Log.ReadBodies(asked, bench.Replies, bodies => read = bodies);
        _group = (0, 1, false);
        requests();
        Require(bench.Replies.Take() == 0, "the log confirms a write that still waits");
        _files.Around(bench.Process.RunHeld, _group.Writes, _group.Changes, reads: due.Length > 0);
        Require(bench.Replies.Take() == _group.Replies, "the log does not confirm each write once");
        Require(read.Select(body => body.Reference.Id).SequenceEqual(due) && read.All(body => body.MatchesDigest),
            "the log does not give the bodies that it had when it was asked");
        var found = PlainLog.In(bench.Storage);
        RequireRecordsOf(found);
        Require(_plain.HasBodiesOf(found), "the log keeps a body that it should have dropped");
        if (due.Length == 0 && _group.Writes > 0 && _plain is { Entries.IsEmpty: true, Bodies.IsEmpty: true })
            Require(bench.SegmentsIn("log").Length == 1, "an empty log keeps old segments");
    }

    private void Requests()
    {
        for (int left = draws.Between(1, 4); left > 0; left--)
            draws.OneOf<Action>(Append, Append, Append, Snapshot, LateWrite, AppendBody, DropBody, Compact, RaiseIncarnation)();
    }

    private void Restart()
    {
        bench.Process.HoldsRequests = true;
        _group = default;
        if (draws.Chance(0.7))
            Requests();
        bench.End();
        Require(bench.Replies.Take() == _group.Replies, "the log stops without confirming the writes that wait");
        bench.Start();
        RequireNo(Excuses.None.FaultOf(bench.Storage.RecoveryNotes, hasWrongDates: false));
        RequireFound();
    }

    private void RequireFound()
    {
        var found = PlainLog.In(bench.Storage);
        RequireRecordsOf(found);
        _plain = found;
        bool isRefused = Thrown<CorruptStoreException>(() => bench.Storage.RecoverState()) is not null;
        Require(isRefused == (bench.SegmentsIn("log")[0].Number > 1 && LacksNeededBody()),
            "a start misjudges whether the log has the bodies that its node must apply");
    }

    private void RequireRecordsOf(PlainLog found)
    {
        Require(found.HasRecordsOf(_plain), $"the log has {found}, and should have {_plain}");
        Require(found.HasBodiesOf(_plain), "the log has lost a body");
        bool isNew = _plain is { State: null, Begin: null, Entries.IsEmpty: true };
        Require(isNew == (Log.Recover().State is null), "the log misjudges whether it has ever run");
    }

    /// <summary>A ledger needs only the batches that are newer than all before them. Here, all have the same origin.</summary>
    private bool LacksNeededBody()
    {
        BatchId[] batches = [.. _plain.Entries.Select(entry => entry.Batch?.Id).OfType<BatchId>()];
        return batches.Where((id, place) => batches.Take(place).All(id.IsAfter)).Any(id => !_plain.Bodies.ContainsKey(id));
    }

    private void Append() => Write(draws.Chance(0.75) ? Last + 1 : draws.Between(Begin + 1, Last + 1), snapshot: null);

    private void Snapshot()
    {
        SnapshotMark mark = draws.Mark(draws.Between(Begin + 1, Last + 3));
        Write(mark.Index.Value + 1, mark);
    }

    /// <summary>A node may apply and compact entries before its own write of them has begun.</summary>
    private void LateWrite()
    {
        long next = Last + 1;
        CompactTo(next + draws.Between(0, 1));
        Write(next, snapshot: null);
    }

    private void Write(long first, SnapshotMark? snapshot)
    {
        List<BatchBody> bodies = [];
        int count = draws.Chance(0.03) ? 60 : draws.Between(0, 3);
        LogEntry[] entries = [.. Enumerable.Range(0, count).Select(place => EntryOf(first + place, Payload(bodies)))];
        bench.Step($"{count} entries from {first}{(snapshot is null ? "" : " after a snapshot")}");
        DurableWrite write = WriteOf(draws.Chance(0.3) ? draws.State(_protocol) : null, snapshot, entries);
        Log.Append(write, bench.Replies, write, [.. bodies]);
        Expect(bodies.Aggregate(_plain, (log, body) => log.With(body)).With(write), isConfirmed: true, changes: true);
    }

    private EntryPayload? Payload(List<BatchBody> apart)
    {
        if (draws.Chance(0.25))
            return draws.OneOf<EntryPayload?>(null, draws.Operation(), draws.Change());
        // A node need not store the body of a batch that its ledger will skip. No other batch has such an ID.
        if (draws.Chance(0.04))
            return new BatchPayload(draws.Body(new BatchId(NodeId.Business(1), draws.OneOf(0, 1), ++_sequence)).Reference, null);
        BatchBody body = NextBody();
        if (!IsCarried(body.Reference.Id))
            apart.Add(body);
        return new BatchPayload(body.Reference, IsCarried(body.Reference.Id) ? body : null);
    }

    /// <summary>Mostly a new body, and sometimes a recent one again. A body follows from its ID.</summary>
    private BatchBody NextBody()
    {
        BatchId id = _written.Count > 0 && draws.Chance(0.2) ? Recent().Id : new BatchId(NodeId.Business(1), 1, ++_sequence);
        BatchBody body = draws.Derive("body", id.Sequence).Body(id);
        _written.Add(body.Reference);
        return body;
    }

    private BatchReference Recent() => _written[^draws.Between(1, Math.Min(6, _written.Count))];

    private void AppendBody()
    {
        BatchBody body = NextBody();
        bench.Step($"the body of {body.Reference.Id}");
        Log.AppendBody(body, bench.Replies, body);
        Expect(_plain.With(body), isConfirmed: true, changes: !_plain.Bodies.ContainsKey(body.Reference.Id));
    }

    private void DropBody()
    {
        if (_written.Count > 0)
            Drop(Recent().Id);
    }

    private void Drop(BatchId id)
    {
        bench.Step($"dropping the body of {id}");
        Log.DropBody(id);
        PlainLog next = _plain.Without(id);
        Expect(next, isConfirmed: false, changes: next.Bodies.Count < _plain.Bodies.Count);
    }

    private void Compact() => CompactTo(draws.Between(Math.Max(0, Begin - 1), Last));

    private void CompactTo(long index)
    {
        bench.Step($"compacting up to {index}");
        SnapshotMark mark = draws.Mark(index);
        Log.Compact(mark);
        Expect(_plain.CompactedTo(mark), isConfirmed: false, changes: true);
    }

    private void Empty()
    {
        CompactTo(Last);
        foreach (BatchId id in _plain.Bodies.Keys.OrderBy(id => id.Sequence).ToArray())
            Drop(id);
    }

    private void RaiseIncarnation()
    {
        bench.Step("a new incarnation");
        Log.RaiseIncarnation(_plain.Incarnation + 1, bench.Replies, this);
        Expect(_plain with { Incarnation = _plain.Incarnation + 1 }, isConfirmed: true, changes: true);
    }

    private void Expect(PlainLog next, bool isConfirmed, bool changes) =>
        (_plain, _group) = (next, (_group.Writes + 1, _group.Replies + (isConfirmed ? 1 : 0), _group.Changes || changes));
}
