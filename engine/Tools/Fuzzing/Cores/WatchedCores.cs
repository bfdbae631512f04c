using Aurigraph.Checkers;
using Aurigraph.Conformance.Schedules;
using Aurigraph.Consensus;
using Aurigraph.Consensus.Membership;
using Aurigraph.Consensus.Raft.Messages;
using Aurigraph.Units;

namespace Aurigraph.Fuzzing.Cores;

/// <summary>Cores that a seed configures and a <see cref="CoreSchedule"/> drives, while the safety checkers watch.</summary>
internal sealed partial class WatchedCores
{
    private readonly SeededGenerator _draw;
    private readonly CoreMember[] _members;
    private readonly CoreSchedule _schedule;
    private readonly bool _losesDisks;

    public WatchedCores(ulong seed, bool losesDisks)
    {
        _draw = new SeededGenerator(seed).Derive(losesDisks ? "lost disks" : "trial");
        bool storm = Below(2) == 0;
        int voters = 3 + (2 * Below(2));
        int learners = Below(2);
        int spares = Below(3);
        var configuration = new MemberConfiguration(Enumerable.Range(1, voters).Select(NodeId.Validator),
            Enumerable.Range(voters + 1, learners).Select(NodeId.Validator));
        Monitor = new SafetyMonitor(VotingConfiguration.Of(voters, QuorumRule.Majority));
        Reads = new ReadChecker(Monitor);
        bool preVote = Below(2) == 0;
        bool checkQuorum = !storm && Below(2) == 0;
        bool hasLeases = checkQuorum && Below(2) == 0;
        bool stepDown = Below(4) > 0;
        bool eager = Below(2) == 0;
        bool appliesLater = Below(3) == 0;
        _members = [.. Enumerable.Range(1, voters + learners + spares).Select(number => new CoreMember(new CoreOptions
        {
            Self = NodeId.Validator(number),
            Configuration = configuration,
            Heartbeat = CoreSchedule.HeartbeatInterval,
            ElectionTimeoutMin = CoreSchedule.ElectionTimeoutMin,
            DrawElectionTimeout = () => _draw.NextDuration(CoreSchedule.ElectionTimeoutMin, CoreSchedule.ElectionTimeoutMin * 2),
            PreVote = preVote,
            CheckQuorum = checkQuorum,
            LeaseReads = hasLeases,
            StepDownOnRemoval = stepDown,
            EagerCommitUpdates = eager,
            PromotionLag = losesDisks ? 1000 : null,
            MaxInflightAppends = 3,
            MaxAppendEntries = 3,
        }, appliesLater, this))];
        _schedule = new CoreSchedule(_draw, _members, new ScheduleOptions
        {
            IsStorm = storm,
            HasLeases = hasLeases,
            ChangesMembers = !losesDisks,
            MoreEvents = losesDisks ? [(4, LoseDisk), (20, Readmit)] : [],
        });
        _losesDisks = losesDisks;
        foreach (CoreMember member in _members)
            member.Start();
    }

    /// <summary>The safety checkers.</summary>
    public SafetyMonitor Monitor { get; }

    public ReadChecker Reads { get; }

    /// <summary>The rare events so far.</summary>
    public Coverage Coverage { get; } = new();

    /// <summary>Runs random steps until a property breaks or the schedule ends, then ends all faults.</summary>
    public void Run()
    {
        for (int steps = 300 + Below(1500); steps > 0 && Monitor.Violations.Count == 0; steps--)
            _schedule.Step();
        Heal();
        Coverage.Count("core input", _members.Sum(m => m.Inputs));
        Coverage.Count("entry committed", Reads.CommitIndex.Value);
    }

    /// <summary>Draws a number from 0 up to, but not including, a bound.</summary>
    public int Below(int bound) => (int)_draw.NextInt64(bound);

    /// <summary>Reports a vote to the checkers, and hands the message to the schedule.</summary>
    public void Send(StateEnvelope envelope)
    {
        if (envelope.Message is VoteResponse { Granted: true } vote)
            Monitor.Voted(vote.From, envelope.DiskGeneration, vote.Term, vote.To);
        _schedule.Send(envelope);
    }

    /// <summary>Ends all faults and lets the members run, so that differences between them show.</summary>
    private void Heal()
    {
        _schedule.EndFaults();
        for (int round = 0; round < 120 && Monitor.Violations.Count == 0; round++)
        {
            _schedule.Settle(stepsMax: 300);
            if (round % 10 == 0)
                _schedule.Propose();
            if (_losesDisks)
                Readmit();
            foreach (CoreMember member in _members)
                member.Advance(Duration.FromMilliseconds(9));
        }
    }
}
