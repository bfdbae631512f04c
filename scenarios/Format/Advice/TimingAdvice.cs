using Aurigraph.Consensus;
using Aurigraph.Experiment;
using Aurigraph.NetworkModels;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Advice;

/// <summary>Warns of election timeouts that expire although everything works. The time to reach a quorum must be well below the
/// election timeout (Ongaro's thesis, 3.9 and 9.3).</summary>
internal static class TimingAdvice
{
    private const int MaxValidators = 100;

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
        (Duration roundTrip, NodeId leader, NodeId follower) = SlowestQuorum(experiment);
        bool within = timeout <= roundTrip;
        warnings.When(within, "consensus.timeout-within-round-trip",
            $"Election timeouts start at {timeout}, but a round trip from {leader} to the last member of its quorum, {follower}, " +
            $"takes {Rounded(roundTrip)} on average: this leader loses its followers although everything works.");
        Duration latest = consensus.Heartbeat + consensus.HeartbeatJitter + (roundTrip / 2);
        warnings.When(!within && latest >= timeout, "consensus.heartbeat-within-latency",
            $"A heartbeat from {leader} reaches {follower} up to {Rounded(latest)} after the previous one, " +
            $"and election timeouts start at {timeout}: every late heartbeat causes an election.");
        warnings.When(!within && latest < timeout && latest + consensus.Heartbeat >= timeout, "consensus.one-lost-heartbeat",
            $"Between {leader} and {follower}, a single lost heartbeat causes an election: " +
            $"two intervals and the latency take {Rounded(latest + consensus.Heartbeat)}, and election timeouts start at {timeout}.");
        // The next heartbeat reveals a loss, unless TCP's timeout comes first.
        Duration repair = Duration.Min(consensus.Heartbeat + consensus.HeartbeatJitter, RetransmissionModel.Tcp.MinimumTimeout) + roundTrip;
        Duration repeated = latest + repair;
        warnings.When(!within && latest < timeout && repeated >= timeout && LosesPackets(experiment, leader, follower),
            "consensus.timeout-within-retransmission",
            $"Packets between {leader} and {follower} are lost, and TCP repeats a lost heartbeat only after " +
            $"{Rounded(repair)}. Election timeouts start at {timeout}: packet loss causes elections.");
        Duration range = consensus.ElectionTimeoutMax - timeout;
        warnings.When(!within && range < roundTrip, "consensus.narrow-timeout-range",
            $"Election timeouts are drawn from a range of {range}, which is shorter than a round trip ({Rounded(roundTrip)}): " +
            "votes will often split.");
        Duration sync = experiment.Costs.DiskSyncLatency;
        warnings.When(experiment.Storage.Sync == SyncMode.Batch && timeout <= sync * 2L, "consensus.timeout-within-disk-sync",
            $"Election timeouts start at {timeout}, and the durable writes of a candidate and a voter take {Rounded(sync * 2L)}: " +
            "a vote may arrive too late.");
    }

    private static bool LosesPackets(ExperimentDefinition experiment, NodeId leader, NodeId follower) => experiment.Network.Between(
        leader.ToString(), experiment.Deployment.ContainerOf(leader).Region,
        follower.ToString(), experiment.Deployment.ContainerOf(follower).Region).Loss > 0;

    private static string Rounded(Duration calculated) => NumberFormat.Elapsed(calculated.Milliseconds);

    /// <summary>The leader whose quorum takes longest to answer, the last member of that quorum, and the mean round trip to it.</summary>
    private static (Duration RoundTrip, NodeId Leader, NodeId Follower) SlowestQuorum(ExperimentDefinition experiment)
    {
        List<(NodeId Node, Container Container)> validators = [.. experiment.Deployment.Containers
            .Where(c => c.Role == NodeRole.Validator).SelectMany(c => c.Nodes.Select(n => (n, c)))];
        int others = experiment.Consensus.Quorum.Size(validators.Count) - 1;
        int step = (validators.Count + MaxValidators - 1) / MaxValidators;
        (Duration RoundTrip, NodeId Leader, NodeId Follower) slowest = (Duration.Zero, validators[0].Node, validators[0].Node);
        for (int i = 0; i < validators.Count && others > 0; i += step)
        {
            (NodeId leader, Container home) = validators[i];
            (Duration roundTrip, NodeId follower) = validators.Where(v => v.Node != leader)
                .Select(v => (RoundTrip: OneWay(experiment.Network, leader, home, v.Node, v.Container)
                    + OneWay(experiment.Network, v.Node, v.Container, leader, home), v.Node))
                .OrderBy(v => v.RoundTrip).ThenBy(v => v.Node).ElementAt(others - 1);
            if (roundTrip > slowest.RoundTrip)
                slowest = (roundTrip, leader, follower);
        }
        return slowest;
    }

    /// <summary>The mean one-way latency, including the time that a message may wait for others.</summary>
    private static Duration OneWay(NetworkModel network, NodeId from, Container home, NodeId to, Container away) =>
        Gathering(network) + (home.Id == away.Id
            ? network.Local.Latency.Mean
            : network.Between(from.ToString(), home.Region, to.ToString(), away.Region).Latency.Mean);

    private static Duration Gathering(NetworkModel network) =>
        network.MessageBatching.MaxMessages > 1 ? network.MessageBatching.MaxDelay : Duration.Zero;
}
