namespace Aurigraph.PlantedFaults.Tests.Mutants;

/// <summary>Faults in storage, recovery, ordering and observers that only the command <c>fuzz</c> looks for.</summary>
internal static class FuzzMutants
{
    public static IReadOnlyList<Mutant> All { get; } =
    [
        OfOrdering("a leader keeps references that waited in its earlier term", "Proposals/ProposalSequencer.cs",
            "foreach (PendingReferences pending in _pending.Values)\n            pending.Clear();", ""),
        OfOrdering("a validator that lost its disk is added with its old disk generation", "Members/MembershipPlanner.cs",
            "return new MemberChange(MemberChangeKind.AddLearner, node, generation);\n        }\n        return null;",
            "return new MemberChange(MemberChangeKind.AddLearner, node, members.DiskGenerationOf(node));\n        }\n        return null;"),
        OfOrdering("a missing body is requested only once", "Bodies/PullTracker.cs",
            "&& now - VirtualTime.Max(asked.At, _lastArrivalAt) < lateness.PullTimeout(asked.Times);", "&& asked.Times > 0;"),
        OfNode("a read is answered before its index is applied",
            new Edit("Ledger/LedgerApplier.cs", "_reads.Where(l => l.Index <= _book.Applied)", "_reads"),
            new Edit("Ledger/LedgerApplier.cs", "_reads.RemoveAll(l => l.Index <= _book.Applied);", "_reads.Clear();")),
        OfNode("a repeated operation is executed again",
            new Edit("Operations/KeyValueStore.cs", "&& operation.Number <= last.Number)", "&& operation.Number < last.Number)")),
        OfNode("the key-value store is left out of checkpoints and snapshots",
            new Edit("Ledger/LedgerBook.cs", "        Store = _store.State,\n", "")),
        OfNode("an observer ignores a gap in the committed stream",
            new Edit("Streaming/StreamSubscriberActor.cs", "part.First != _subscription.Received.Next || ", "")),
        OfNode("a message of the committed stream may be as large as the window",
            new Edit("Streaming/Subscriber.cs", "PendingBytes + bytes <= messageBytesMax", "PendingBytes + bytes > -messageBytesMax")),
        OfNode("a final notice for an earlier incarnation counts for the current one",
            new Edit("Dissemination/OriginActor.cs", "if (notice.Last.Incarnation != _incarnation)\n                    break;", "")),
        OfNode("a batch of an earlier incarnation makes one of the current incarnation final",
            new Edit("Dissemination/OriginActor.cs", "if (applied.Id.Incarnation == _incarnation)", "")),
        new("a write without a vote erases the stored vote", "engine/Worlds/Simulation",
            new Edit("Storage/VirtualLogStore.cs", "_state = write.ProtocolState ?? _state;", "_state = write.ProtocolState;")),
        OfNode("the batches that a snapshot or checkpoint covers are never credited",
            new Edit("Bodies/BodyExchange.cs", "if (_credits.Cover(last))", "if (last.Sequence < 0)")
            {
                Project = "engine/Protocol/Ordering",
            },
            new Edit("Dissemination/OriginActor.cs", "if (!_blocked || _open.Count > 0 ||", "if (!_blocked || _open.Count >= 0 ||")),
        OfNode("an outage lengthens the wait for a silent validator",
            new Edit("Dissemination/OriginWindow.cs", "if (InFlight == 0)\n", "if (InFlight < 0)\n"),
            new Edit("Dissemination/OriginActor.cs", "Duration.Min(_window.BlockTimeout, _window.ElectionTimeout)",
                "_window.BlockTimeout")),
        OfNode("a change of members starts no checkpoint while balances are on disk",
            new Edit("Ledger/LedgerCheckpoints.cs", " && ports.State.Balances is null)", ")")),
        OfNode("a clock that is behind the creation of the folder repeats batch IDs",
            new Edit("Dissemination/OriginActor.cs", " || _settings.StartedAt < began))", "))")),
        OfNode("a validator that is storing its founders still says that it has none",
            new Edit("Membership/FoundingActor.cs", "} } when _isSettled:", "} } when _founders.Count == 0:")),
        OfNode("a founder with an empty log takes its network for new after an upgrade",
            new Edit("Agreement/NetworkAgreement.cs", "State: > PeerVersions.Oldest }", "State: < 0 }")),
        OfNode("the founders forget at a restart that their network is new",
            new Edit("Agreement/NetworkAgreement.cs", "_stored.Founding?.Met ?? []) : _stored.Founding;", "[]) : null;"),
            new Edit("Agreement/NetworkAgreement.cs", "_ => _ports.Log", "[_, ..] => false,\n_ => _ports.Log")),
        OfOrdering("a body that a start has found is dropped although its entry was applied", "Bodies/BodyTable.cs",
            "if (_recovered.Count > 0)\n            _recovered.Remove(id);", ""),
        OfOrdering("waiting references keep out the one that they wait for", "Proposals/ProposalSequencer.cs",
            "if (id.Sequence > pending.Keys[^1])", "if (pending.Count > 0)"),
        OfOrdering("a learner that cannot become a voter waits to become one", "Members/MembershipPlanner.cs",
            "IsVoter || (!core.CanChangeMembers && core.Configuration.IsLearner(settings.Self));", "IsVoter;"),
        OfNode("a node that hears of no leader waits for answers that an older release never gives",
            new Edit("Readiness/ReadinessWatch.cs", " && (FollowsLog || _settings.IsOrigin);", ";")),
        new("a repaired folder is taken for one from before calls", "engine/Worlds/Storage",
            new Edit("Folders/SettingsEvidence.cs", "if (body is { Length: > 0 } address)",
                "if (Promised >= PeerVersions.WithCalls && body is { Length: > 0 } address)"),
            new Edit("Folders/SettingsEvidence.cs", "Promised is > PeerVersions.Oldest and <", "Promised is <")),
        new("an archive without its catalog takes its ages from the times of its files", "engine/Worlds/Storage",
            new Edit("Archives/ArchiveLog.cs", "TakeConfirmedAges(present, now, notes);",
                "if (HasUnknownAges) _catalog = _catalog with { Ages = EstimateAges(present.Within(0, _spans.LastSegment), now) };")),
        OfNode("a relay tells its children an index that only its own folder has",
            new Edit("Streaming/Subscription.cs", "LogIndex.Min(Reported, _reportedMax);", "Reported;")),
        OfOrdering("the bodies of the entries that a snapshot replaces stay on disk", "Bodies/BodyExchange.cs",
            "BatchId[] dropped = strays();", "BatchId[] dropped = [];"),
        OfOrdering("a validator remembers each body that it has stored by itself", "Bodies/DurableSequences.cs",
            "if (place < 0 || _runs[place].Last < sequence - 1)", "if (place < 0 || _runs[place].Last < sequence)"),
        .. StorageMutants.All,
        .. PeerMutants.All,
        .. CallMutants.All,
    ];

    private static Mutant OfNode(string name, params Edit[] edits) => new(name, "engine/Protocol/Node", edits);

    private static Mutant OfOrdering(string name, string file, string find, string replace) =>
        new(name, "engine/Protocol/Ordering", new Edit(file, find, replace));
}
