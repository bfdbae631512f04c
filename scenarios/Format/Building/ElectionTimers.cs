using Aurigraph.Consensus;
using Aurigraph.Experiment;
using Aurigraph.Scenarios.Keys;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Building;

/// <summary>Chooses the election timeout and the heartbeat where a scenario has <c>auto</c>. A resolved scenario keeps that word, so the
/// timers follow every later change of it.</summary>
internal static class ElectionTimers
{
    /// <summary>No heartbeat is shortened below this.</summary>
    private static readonly Duration HeartbeatMin = Duration.FromMilliseconds(1);

    /// <summary>The timeouts to choose from: that of a LAN, and then 250 ms doubled up to about an hour. With such coarse steps, a
    /// slightly different latency or disk rarely gives other timers.</summary>
    private static readonly Duration[] Timeouts =
        [ConsensusSettings.Default.ElectionTimeoutMin, .. Enumerable.Range(0, 15).Select(step => Duration.FromMilliseconds(250L << step))];

    /// <summary>The consensus settings of an experiment, with the timers that its keys leave open.</summary>
    /// <param name="experiment">Has the timers of a LAN in their place.</param>
    /// <param name="keys">The group <c>consensus</c>.</param>
    public static ConsensusSettings Of(ExperimentDefinition experiment, KeyValues keys)
    {
        ConsensusSettings stated = experiment.Consensus;
        (bool hasTimeout, bool hasHeartbeat) = (ConsensusKeys.StatesTimeout(keys), ConsensusKeys.StatesHeartbeat(keys));
        if (!stated.Protocol.HoldsElections || (hasTimeout && hasHeartbeat))
            return stated;
        ValidatorDelays delays = new(experiment);
        if (hasTimeout)
            return stated with { Heartbeat = HeartbeatWithin(stated, delays.RoundTrip) };
        ConsensusSettings With(Duration timeout) => stated with
        {
            ElectionTimeoutMin = timeout,
            ElectionTimeoutMax = timeout * 2L,
            Heartbeat = hasHeartbeat ? stated.Heartbeat : Duration.Max(stated.Heartbeat, timeout / 10),
        };
        return With(Timeouts.FirstOrDefault(timeout => timeout > LongestSilence(With(timeout), delays), Timeouts[^1]));
    }

    /// <summary>How long a validator may have to wait although everything works. An election takes a round trip each for pre-votes, votes
    /// and the first append.</summary>
    private static Duration LongestSilence(ConsensusSettings timers, ValidatorDelays delays)
    {
        Duration election = (delays.RoundTrip * 3L) + delays.VoteSyncs;
        var lateness = Duration.Max(Duration.Max(timers.Heartbeat, delays.Standstill),
            delays.LosesPackets ? delays.Retransmission(timers) : Duration.Zero);
        return Duration.Max(election, delays.HeartbeatGap(timers) + lateness);
    }

    /// <summary>The usual heartbeat, or a shorter one if a single lost heartbeat would otherwise outlast the stated timeout.</summary>
    private static Duration HeartbeatWithin(ConsensusSettings stated, Duration roundTrip)
    {
        // No heartbeat makes up for a timeout within the round trip.
        Duration latency = roundTrip < stated.ElectionTimeoutMin ? roundTrip / 2 : Duration.Zero;
        Duration room = stated.ElectionTimeoutMin - stated.HeartbeatJitter - latency;
        return stated.Heartbeat * 2L < room ? stated.Heartbeat : Duration.Max(HeartbeatMin, room / 3);
    }
}
