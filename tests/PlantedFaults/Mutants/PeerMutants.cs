namespace Aurigraph.PlantedFaults.Tests.Mutants;

/// <summary>Faults in readiness, versions, histories, the filling of gaps, publishers and the intake of transactions.</summary>
internal static class PeerMutants
{
    public static IReadOnlyList<Mutant> All { get; } =
    [
        Of("a node that is cut off stays ready", "Readiness/ReadinessRules.cs", "=> !IsRecent(_contactAt, now);",
            "=> _contactAt is null || now < startedAt;"),
        Of("a node shows balances before it has caught up after a start", "Readiness/ReadinessRules.cs",
            "(_committed, (_committed, now), false);", "(_due, (_committed, now), false);"),
        Of("a stream takes transfers that overtake a refused one", "Intake/StreamOrder.cs", "=> _awaited = KeyOf(transaction);",
            "=> _awaited = transaction.IsEmpty ? KeyOf(transaction) : null;"),
        Of("a batch overtakes a single transfer that waits", "Intake/ArrivalOrder.cs", "left > 0;", "left > groupMax;"),
        Of("outcomes are forgotten too soon", "Ledger/OutcomeFinder.cs", "NodeConstant.KeptOutcomes, kept)",
            "NodeConstant.KeptOutcomes, 0 * kept)"),
        Of("a client gets the outcomes of other transactions of the batch", "Intake/OutcomeReports.cs", "offset += group.Count;", ""),
        Of("a notice that a broken lane has lost is not sent again", "Agreement/NetworkAgreement.cs",
            "_rules.LaneUp(peer, version);\n        _pace.Forget(peer);", "_rules.LaneUp(peer, version);"),
        Of("an archive asks nobody for its gap", "Archives/GapFilling.cs", "_peersLeft.Enqueue(peer);", "_ = peer;"),
        Of("a subscriber stays with a validator that lags", "Streaming/PublisherChoice.cs", "if (ahead.IsNone)\n",
            "if (ahead.IsNone || now > VirtualTime.Zero)\n"),
    ];

    private static Mutant Of(string name, string file, string find, string replace) =>
        new(name, "engine/Protocol/Node", new Edit(file, find, replace));
}
