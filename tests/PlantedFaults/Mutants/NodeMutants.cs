namespace Aurigraph.PlantedFaults.Tests.Mutants;

/// <summary>Faults planted in the ordering rules and in the actors of a node, including the one that runs the core.</summary>
internal static class NodeMutants
{
    private const string Node = "engine/Protocol/Node";
    private const string Write = "=> _log.Write(write);";
    private const string SendAfter = "foreach (ProtocolMessage m in write.MessagesAfter) ((ICoreEnvironment)this).Send(m);";
    private const string IsReady = "public bool IsReady(BatchId id) => _durable.Contains(id) ||";
    private const string Due = "if (id != Due(id) || !bodies.IsReady(id) || !_flight.Admits(next.Count))";
    private const string AnyOrder = "if (!bodies.IsReady(id) || !_flight.Admits(next.Count))";
    private const string IsGap = "if (id.Sequence != expected)";
    private const string IsNew = "if (reference is null || !IsNew(reference.Id))";

    public static IReadOnlyList<Mutant> All { get; } =
    [
        OfOrdering("an entry is accepted without its body",
            new Edit("Bodies/BodyTable.cs", IsReady, "public bool IsReady(BatchId id) => true ||")),
        OfOrdering("a body in memory counts as durable",
            new Edit("Bodies/BodyTable.cs", IsReady, "public bool IsReady(BatchId id) => HasBody(id) ||")),
        OfOrdering("a body counts as durable when its write is issued",
            new Edit("Bodies/BodyExchange.cs",
                "writes.Add(held, now);", "bodies.MarkDurable(held.Reference.Id);\n            writes.Add(held, now);")),
        OfOrdering("a body is dropped while an entry names it",
            new Edit("Bodies/BodyTable.cs",
                "if (held.IsReleased || !isAtRest || isNamed(held.Reference.Id))", "if (held.IsReleased || !isAtRest)"),
            new Edit("Bodies/BodyExchange.cs", "Duration.FromSeconds(30)", "Duration.FromMilliseconds(100)")),
        OfOrdering("a small body is left out of the write of its entry",
            new Edit("Bodies/DeferredBodies.cs", "HeldBody[] taken = [.. _named];", "HeldBody[] taken = [.. _named.Skip(1)];")),
        Of("an entry is acknowledged while its small body is being written",
            new Edit("Consensus/ReplicaLog.cs", ", Array.ConvertAll(write.Bodies, held => held.Body));", ");"),
            new Edit("Consensus/ReplicaLog.cs", "DurableWrite write = stored.OfCore;", "DurableWrite write = stored.OfCore; "
                + "foreach (HeldBody held in stored.Bodies) _ports.Log.AppendBody(held.Body, _self, new Continuation(() => { }));")),
        OfOrdering("a batch is applied before its small body is durable",
            new Edit("BatchOrdering.cs", "waits ? null : ", "")),
        OfOrdering("a small body counts as durable while it waits for its entry",
            new Edit("Bodies/DeferredBodies.cs",
                "bodies.SetDeferral(held, Deferral.AwaitsEntry);", "bodies.MarkDurable(held.Reference.Id);")),
        Of("a write counts as durable when it is issued",
            new Edit("Consensus/ReplicaActor.cs", Write, "{ _core.Persisted(write); _log.Write(write); }"),
            new Edit("Consensus/ReplicaActor.cs", "_ordering, Self, _driver.Complete);", $"_ordering, Self, write => {{ {SendAfter} }});")),
        Of("messages that must wait for a write are sent before it",
            new Edit("Consensus/ReplicaActor.cs", Write, $"{{ {SendAfter} _log.Write(write); }}")),
        Of("a batch ID is reused after a restart", "Dissemination/OriginActor.cs", "began) + 1;", "began);"),
        Of("the previous incarnation is made durable instead of the new one", "Dissemination/OriginActor.cs",
            "RaiseIncarnation(_incarnation, Self", "RaiseIncarnation(_incarnation - 1, Self"),
        Of("batches are sent before the incarnation is durable", "Dissemination/OriginActor.cs",
            "if (!_incarnationDurable)\n            return;", ""),
        OfOrdering("a leader skips a gap in the sequence of an origin",
            new Edit("Proposals/ProposalSequencer.cs", Due, AnyOrder),
            new Edit("Ledger/LedgerBook.cs", IsGap, "if (false)") { Project = Node }),
        OfOrdering("a batch is ordered again and applied twice",
            new Edit("Proposals/ProposalSequencer.cs", "if (id.Incarnation == incarnation && id.Sequence <= sequence)", "if (false)"),
            new Edit("Proposals/ProposalSequencer.cs", Due, AnyOrder),
            new Edit("Ledger/LedgerBook.cs", IsNew, "if (reference is null)") { Project = Node },
            new Edit("Ledger/LedgerBook.cs", IsGap, "if (false)") { Project = Node }),
        Of("marks are left out of a checkpoint",
            new Edit("Ledger/LedgerBook.cs", "Hash, _marks.Values())", "Hash, [])"),
            new Edit("Ledger/LedgerBook.cs", IsGap, "if (false)")),
        Of("a checkpoint states an index one too high", "Ledger/LedgerBook.cs",
            "new(Applied, Hash,", "new(Applied.Next, Hash,"),
        Of("a checkpoint states an index one too low, and marks are not checked",
            new Edit("Ledger/LedgerBook.cs", "new(Applied, Hash,",
                "new(new LogIndex(Math.Max(0, Applied.Value - 1)), Hash,"),
            new Edit("Ledger/LedgerBook.cs", IsNew, "if (reference is null)"),
            new Edit("Ledger/LedgerBook.cs", IsGap, "if (false)")),
        Of("a restarted node regards its whole log as applied", "Consensus/ReplicaActor.cs",
            "restored with { State = state.Mark(settings.Configuration) });",
            "restored with { State = restored.Entries.Count == 0 ? state.Mark(settings.Configuration) : new " +
                "SnapshotMark(restored.Entries[^1].Index, restored.Entries[^1].Term, settings.Configuration) });"),
        Of("the state hash depends on the node", "Ledger/LedgerBook.cs",
            "StableHash.Mix(Hash, index.Value)", "StableHash.Mix(Hash, index.Value + _self.Number)"),
        OfOrdering("a batch is reported as final when it is proposed",
            new Edit("Proposals/ProposalSequencer.cs",
                "pending.Remove(id.Sequence);", "pending.Remove(id.Sequence);\n            output(new ConfirmFinal(id));")),
        OfOrdering("a batch is reported as final when it is in the leader's log",
            new Edit("Proposals/ProposalSequencer.cs", "if (applied.Contains(id))", "if (tails.Names(id))")),
        Of("a rejection is treated as finality", "Dissemination/OriginActor.cs",
            "case Received { Message: LeaderAnnouncement announcement } received:",
            "case Received { Message: ProposalRejected { LeaderHint.IsNone: false } told }:\n" +
                "                OnFinal(told.First.Sequence, default);\n                break;\n" +
                "            case Received { Message: LeaderAnnouncement announcement } received:"),
        Of("marks are left out of a snapshot",
            new Edit("Ledger/LedgerApplier.Snapshots.cs",
                "LedgerState state = _book.State();\n            if (_balances is null)",
                "LedgerState state = _book.State() with { Marks = [] };\n            if (_balances is null)"),
            new Edit("Ledger/LedgerBook.cs", IsGap, "if (false)")),
        Of("a snapshot is sent with a state that lacks its last entry", "Ledger/LedgerApplier.Snapshots.cs",
            "LedgerState state = _book.State();\n            if (_balances is null)",
            "LedgerState state = _book.State() with { Applied = _book.Applied.Next };\n            if (_balances is null)"),
        OfOrdering("a log is compacted beyond the durable state",
            new Edit("Snapshots/LogCompaction.cs", "LogIndex upTo = stored - keptEntries;", "LogIndex upTo = core.AppliedIndex;")),
        Of("compaction drops bodies of unapplied entries", "Consensus/ReplicaLog.cs",
            "_core.Compact(upTo);",
            "_core.Compact(upTo);\n        for (LogIndex i = _core.FirstIndex; i <= _core.LastIndex; i = i.Next)\n        {\n" +
                "            if (_core.Entry(i).Payload is Aurigraph.Ordering.Batches.BatchPayload batch)\n" +
                "                _ports.Log.DropBody(batch.Reference.Id);\n        }"),
        Of("a compacted log on disk begins in the current term", "Consensus/ReplicaLog.cs",
            "new SnapshotMark(upTo, _core.TermAt(upTo),", "new SnapshotMark(upTo, _core.Term,"),
        OfOrdering("a later append overtakes a parked one",
            new Edit("Appends/AppendGate.cs", "else if (CanAppend(append) == append.Entries.Count)",
                "else if (append.Entries.Count == 1 || CanAppend(append) == append.Entries.Count)")),
    ];

    private static Mutant Of(string name, string file, string find, string replace) => Of(name, new Edit(file, find, replace));

    private static Mutant Of(string name, params Edit[] edits) => new(name, Node, edits);

    private static Mutant OfOrdering(string name, params Edit[] edits) => new(name, "engine/Protocol/Ordering", edits);
}
