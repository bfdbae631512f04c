using Aurigraph.Checkers;
using Aurigraph.Consensus;
using Aurigraph.Consensus.Membership;
using Aurigraph.Consensus.Messages;
using Aurigraph.Consensus.Raft.Messages;
using Aurigraph.Units;

namespace Aurigraph.Fuzzing.Cores;

/// <summary>A random schedule of several cores. Messages are lost, repeated and reordered, disks lag, and power fails. Meanwhile the cores
/// change members, compact logs, send snapshots, transfer leadership and answer reads. The safety checkers watch.</summary>
/// <remarks>This file sets the schedule up and keeps its records. CoreSchedule.Events.cs has the single events, CoreSchedule.Sequences.cs
/// rare sequences of several steps, and CoreSchedule.Disks.cs lost disks.</remarks>
internal sealed partial class CoreSchedule
{
    private const int InTransitMax = 400;

    private readonly SeededGenerator _draw;
    private readonly CoreMember[] _members;
    private readonly List<Envelope> _inTransit = [];
    private readonly Queue<ProtocolMessage> _lost = new();
    private readonly (int Weight, Action Fire)[] _events;
    private readonly int _totalWeight;
    private readonly NodeId _slow;
    private readonly bool _losesDisks;
    private readonly bool _hasLeases;
    private NodeId _cutOff;
    private Envelope? _snapshotSent;
    private int _proposals;

    public CoreSchedule(ulong seed, bool losesDisks)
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
        _hasLeases = checkQuorum && Below(2) == 0;
        bool stepDown = Below(4) > 0;
        bool eager = Below(2) == 0;
        bool appliesLater = Below(3) == 0;
        _members = [.. Enumerable.Range(1, voters + learners + spares).Select(number => new CoreMember(new CoreOptions
        {
            Self = NodeId.Validator(number),
            Configuration = configuration,
            Heartbeat = Duration.FromMilliseconds(50),
            ElectionTimeoutMin = CoreMember.ElectionTimeoutMin,
            DrawElectionTimeout = () => _draw.NextDuration(CoreMember.ElectionTimeoutMin, CoreMember.ElectionTimeoutMin * 2),
            PreVote = preVote,
            CheckQuorum = checkQuorum,
            LeaseReads = _hasLeases,
            StepDownOnRemoval = stepDown,
            EagerCommitUpdates = eager,
            PromotionLag = losesDisks ? 1000 : null,
            MaxInflightAppends = 3,
            MaxAppendEntries = 3,
        }, appliesLater, this))];
        _slow = Below(2) == 0 ? Any().Id : NodeId.None;
        _events = losesDisks ? [.. Events(storm).Where(e => e.Fire != ChangeMembers), (4, LoseDisk), (20, Readmit)] : Events(storm);
        _totalWeight = _events.Sum(e => e.Weight);
        _losesDisks = losesDisks;
        foreach (CoreMember member in _members)
            member.Start();
    }

    /// <summary>The safety checkers.</summary>
    public SafetyMonitor Monitor { get; }

    public ReadChecker Reads { get; }

    /// <summary>The rare events so far.</summary>
    public Coverage Coverage { get; } = new();

    private CoreMember? Leader => _members.Where(m => m.Leads).MaxBy(m => m.Term);

    /// <summary>Runs random steps until a property breaks or the schedule ends, then ends all faults.</summary>
    public void Run()
    {
        for (int steps = 300 + Below(1500); steps > 0 && Monitor.Violations.Count == 0; steps--)
            Step();
        Heal();
        Coverage.Count("core input", _members.Sum(m => m.Inputs));
        Coverage.Count("entry committed", Reads.CommitIndex.Value);
    }

    /// <summary>Draws a number from 0 up to, but not including, a bound.</summary>
    public int Below(int bound) => (int)_draw.NextInt64(bound);

    /// <summary>Sends a message.</summary>
    /// <param name="message">The message.</param>
    /// <param name="content">The state that a snapshot carries.</param>
    /// <param name="diskGeneration">The disk generation of the sender.</param>
    public void Send(ProtocolMessage message, MemberState? content = null, long diskGeneration = 0)
    {
        if (message is VoteResponse { Granted: true })
            Monitor.Voted(message.From, diskGeneration, message.Term, message.To);
        if (!_cutOff.IsNone && (message.From == _cutOff || message.To == _cutOff))
        {
            _lost.Enqueue(message);
            return;
        }
        if (_inTransit.Count == InTransitMax)
            Lose(0);
        var envelope = new Envelope(message, content, diskGeneration);
        _inTransit.Add(envelope);
        if (message is SnapshotRequest)
            _snapshotSent ??= envelope;
    }

    /// <summary>Ends all faults and lets the members run, so that differences between them show.</summary>
    private void Heal()
    {
        _cutOff = NodeId.None;
        foreach (CoreMember member in _members)
            member.Start();
        for (int round = 0; round < 120 && Monitor.Violations.Count == 0; round++)
        {
            for (int steps = 0; steps < 300 && (_inTransit.Count > 0 || _members.Any(m => m.IsBusy)); steps++)
            {
                Deliver(0);
                _members[steps % _members.Length].Work();
            }
            if (round % 10 == 0)
                Propose();
            if (_losesDisks)
                Readmit();
            foreach (CoreMember member in _members)
                member.Advance(Duration.FromMilliseconds(9));
        }
    }
}
