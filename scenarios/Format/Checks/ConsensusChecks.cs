using Aurigraph.Consensus;
using Aurigraph.Scenarios.Keys;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Checks;

/// <summary>Checks that the timeouts and intervals of consensus fit together.</summary>
internal static class ConsensusChecks
{
    /// <summary>Adds an error for each problem.</summary>
    public static void Run(KeyValues root, ReadContext context)
    {
        if (!root.TryGet(ScenarioKeys.Consensus, out KeyValues? consensus)
            || (consensus.TryGet(ConsensusKeys.Protocol, out OrderingProtocol? protocol) && !protocol.HoldsElections))
            return;
        if (consensus.TryGet(ConsensusKeys.LeaseReads, out bool leases) && leases
            && consensus.TryGet(ConsensusKeys.CheckQuorum, out bool checkQuorum) && !checkQuorum)
            context.Errors.Add(consensus.At(ConsensusKeys.LeaseReads), consensus.PathOf(ConsensusKeys.LeaseReads),
                "`leaseReads` needs `checkQuorum: true`, which makes validators ignore candidates while a lease is valid");
        if (!consensus.TryGet(ConsensusKeys.ElectionTimeout, out Either<Duration?>? given)
            || ConsensusKeys.Range(given) is not var (min, max))
            return;
        if (max <= min)
            context.Errors.Add(consensus.At(ConsensusKeys.ElectionTimeout), consensus.PathOf(ConsensusKeys.ElectionTimeout),
                $"`max` is {max}; it must be above `min`, which is {min}, or all validators start elections at the same time");
        if (consensus.GetOr(ConsensusKeys.Heartbeat, null) is { } heartbeat
            && consensus.TryGet(ConsensusKeys.HeartbeatJitter, out Duration jitter))
            CheckHeartbeat(consensus, heartbeat, jitter, min, context);
    }

    /// <summary>Checks the timers that were chosen for <c>auto</c>.</summary>
    public static void OfChosenTimers(KeyValues root, ConsensusSettings chosen, ReadContext context)
    {
        if (!chosen.Protocol.HoldsElections)
            return;
        KeyValues consensus = root.Get(ScenarioKeys.Consensus);
        (Duration timeout, Duration usual) = (chosen.ElectionTimeoutMin, ConsensusSettings.Default.ElectionTimeoutMin);
        CheckHeartbeat(consensus, chosen.Heartbeat, chosen.HeartbeatJitter, timeout, context);
        // Otherwise a new validator in another region would silently change a term that the running nodes compare.
        if (chosen.LeaseReads && timeout != usual && !ConsensusKeys.StatesTimeout(consensus))
            context.Errors.Add(consensus.At(ConsensusKeys.LeaseReads), consensus.PathOf(ConsensusKeys.ElectionTimeout),
                $"with `leaseReads`, all nodes must keep the same election timeout, and {usual} is too short for these validators; " +
                $"write `electionTimeout: {timeout}`, or `electionTimeout: {usual}` if the network already runs without this key");
    }

    private static void CheckHeartbeat(KeyValues consensus, Duration heartbeat, Duration jitter, Duration timeout, ReadContext context)
    {
        Key culprit = ConsensusKeys.StatesHeartbeat(consensus) ? ConsensusKeys.Heartbeat : ConsensusKeys.ElectionTimeout;
        if (heartbeat >= timeout)
            context.Errors.Add(consensus.At(culprit), consensus.PathOf(culprit),
                $"`heartbeat` is {heartbeat}; it must be below the election timeout, which starts at {timeout}");
        else if (heartbeat + jitter >= timeout)
            context.Errors.Add(consensus.At(ConsensusKeys.HeartbeatJitter), consensus.PathOf(ConsensusKeys.HeartbeatJitter),
                $"`heartbeat` and `heartbeatJitter` together are {heartbeat + jitter}; they must be below the election timeout, " +
                $"which starts at {timeout}");
    }
}
