using Aurigraph.Consensus.Membership;
using Aurigraph.Consensus.Raft;
using Aurigraph.Units;

namespace Aurigraph.Conformance.Schedules;

/// <summary>A core with its disk and state, as a <see cref="CoreSchedule"/> drives it. It hands its messages to
/// <see cref="CoreSchedule.Send"/>. While it is down, only <see cref="Start"/> has an effect.</summary>
public interface IScheduledMember
{
    /// <summary>A validator whose number is the member's place in the schedule, from 1.</summary>
    NodeId Id { get; }

    /// <summary>Whether it runs.</summary>
    bool IsUp { get; }

    /// <summary>Whether it runs and regards itself as the leader.</summary>
    bool Leads { get; }

    /// <summary>Its term; zero while it is down.</summary>
    Term Term { get; }

    /// <summary>Whether its disk or its state machine has work to do.</summary>
    bool IsBusy { get; }

    /// <summary>The configuration that it knows; the initial one while it is down.</summary>
    MemberConfiguration Configuration { get; }

    /// <summary>Starts it from its disk, unless it runs.</summary>
    void Start();

    /// <summary>Simulates a power failure.</summary>
    /// <param name="writesKept">How many writes in progress reached the disk.</param>
    /// <param name="isDamaging">Whether an entry on the disk gets corrupted, if that disk has checksums.</param>
    void Crash(int writesKept, bool isDamaging = false);

    /// <summary>Advances its clock.</summary>
    void Advance(Duration elapsed);

    /// <summary>Delivers what another member has sent.</summary>
    void Receive(Envelope envelope);

    /// <summary>Gives the core any input.</summary>
    void Do(Action<HyperRaft> input);

    /// <summary>Requests a linearizable read.</summary>
    void Read();

    /// <summary>Completes its oldest write, and lets a delayed state machine go on.</summary>
    void Work();

    /// <summary>Compacts its log as far as allowed, but keeps so many applied entries.</summary>
    void Compact(long kept);
}
