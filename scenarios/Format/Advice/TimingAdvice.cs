using Aurigraph.Consensus;
using Aurigraph.Experiment;
using Aurigraph.Scenarios.Building;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Advice;

/// <summary>Warns of stated election timeouts that expire although everything works. The time to reach a quorum must be well below
/// the election timeout (Ongaro's thesis, 3.9 and 9.3).</summary>
internal static class TimingAdvice
{
    /// <summary>Adds these warnings.</summary>
    public static void Give(ExperimentDefinition experiment, WarningList warnings)
    {
        if (experiment.Consensus.Protocol.HoldsElections)
            AdviseOnElections(experiment, warnings);
        warnings.When(experiment.Storage.Sync == SyncMode.None, "storage.not-durable",
            "With `storage.sync: none`, a power failure loses acknowledged transactions. A simulated crash shows that only with " +
            "`disk: unsynced`. Use it for comparison only.");
        warnings.When(experiment.Storage.Nonces == NonceRule.Any, "storage.pays-twice",
            "With `storage.nonces: any`, a transfer that is sent again can be paid again. Remove the key unless the ledger began with it.");
    }

    private static void AdviseOnElections(ExperimentDefinition experiment, WarningList warnings)
    {
        ConsensusSettings consensus = experiment.Consensus;
        Duration timeout = consensus.ElectionTimeoutMin;
        ValidatorDelays delays = new(experiment);
        (Duration roundTrip, NodeId leader, NodeId follower) = (delays.RoundTrip, delays.From, delays.To);
        bool within = timeout <= roundTrip;
        warnings.When(within, "consensus.timeout-within-round-trip",
            $"Election timeouts start at {timeout}, but a round trip between {leader} and {follower} takes {Rounded(roundTrip)} on " +
            "average: commits stop whenever a quorum needs both.");
        Duration latest = delays.HeartbeatGap(consensus);
        warnings.When(!within && latest >= timeout, "consensus.heartbeat-within-latency",
            $"A heartbeat from {leader} reaches {follower} up to {Rounded(latest)} after the previous one, " +
            $"and election timeouts start at {timeout}: every late heartbeat causes an election.");
        warnings.When(!within && latest < timeout && latest + consensus.Heartbeat >= timeout, "consensus.one-lost-heartbeat",
            $"Between {leader} and {follower}, a single lost heartbeat causes an election: " +
            $"two intervals and the latency take {Rounded(latest + consensus.Heartbeat)}, and election timeouts start at {timeout}.");
        Duration repair = delays.Retransmission(consensus);
        Duration repeated = latest + repair;
        warnings.When(!within && latest < timeout && repeated >= timeout && delays.LosesPackets,
            "consensus.timeout-within-retransmission",
            "Packets between validators are lost, and TCP repeats a lost heartbeat only after " +
            $"{Rounded(repair)}. Election timeouts start at {timeout}: packet loss causes elections.");
        Duration range = consensus.ElectionTimeoutMax - timeout;
        warnings.When(!within && range < roundTrip, "consensus.narrow-timeout-range",
            $"Election timeouts are drawn from a range of {range}, which is shorter than a round trip ({Rounded(roundTrip)}): " +
            "votes will often split.");
        warnings.When(timeout <= delays.VoteSyncs, "consensus.timeout-within-disk-sync",
            $"Election timeouts start at {timeout}, and the durable writes of a candidate and a voter take {Rounded(delays.VoteSyncs)}: " +
            "a vote may arrive too late.");
    }

    private static string Rounded(Duration calculated) => NumberFormat.Elapsed(calculated.Milliseconds);
}
