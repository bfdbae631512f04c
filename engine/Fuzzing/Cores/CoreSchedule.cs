using Aurigraph.Checkers;
using Aurigraph.Consensus;
using Aurigraph.Consensus.Log;
using Aurigraph.Consensus.Membership;
using Aurigraph.Consensus.Messages;
using Aurigraph.Consensus.Raft.Messages;
using Aurigraph.Consensus.Reads;
using Aurigraph.Units;

namespace Aurigraph.Fuzzing.Cores;

/// <summary>A random schedule of several cores. Messages are lost, repeated and reordered, disks lag, and power fails. Meanwhile the cores
/// change members, compact logs, send snapshots, transfer leadership and answer reads. The safety checkers watch.</summary>
/// <remarks>This file sets the schedule up and keeps its records. CoreSchedule.Events.cs has the single events, CoreSchedule.Sequences.cs
/// rare sequences of several steps, and CoreSchedule.Disks.cs lost disks.</remarks>
public sealed partial class CoreSchedule
{
    private const int InTransitMax = 400;

    private readonly SeededGenerator _draw;
    private readonly CoreMember[] _members;
    private readonly List<Envelope> _inTransit = [];
    private readonly Queue<ProtocolMessage> _lost = new();
    private readonly List<(NodeId Reader, LogIndex Acknowledged)> _asked = [];
    private readonly (int Weight, Action Fire)[] _events;
    private readonly int _totalWeight;
    private readonly NodeId _slow;
    private readonly bool _losesDisks;
    private readonly bool _hasLeases;
    private NodeId _cutOff;
    private Envelope? _snapshotSent;
    private LogIndex _committed;
    private int _proposals;

    private CoreSchedule(ulong seed, bool losesDisks)
    {
        _draw = new SeededGenerator(seed).Derive(losesDisks ? "lost disks" : "trial");
        bool storm = Below(2) == 0;
        int voters = 3 + (2 * Below(2));
        int learners = Below(2);
        int spares = Below(3);
        var configuration = new MemberConfiguration(Enumerable.Range(1, voters).Select(NodeId.Validator),
            Enumerable.Range(voters + 1, learners).Select(NodeId.Validator));
        Monitor = new SafetyMonitor(VotingConfiguration.Of(voters, QuorumRule.Majority));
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
    internal SafetyMonitor Monitor { get; }

    /// <summary>The rare events so far.</summary>
    internal Coverage Coverage { get; } = new();

    private CoreMember? Leader => _members.Where(m => m.Leads).MaxBy(m => m.Term);

    /// <summary>Runs the schedule of a seed. With every tenth seed, voters also lose their disks.</summary>
    /// <returns>The run. It has no scenario and no virtual time: each core has its own clock.</returns>
    public static SeedRun Run(ulong seed)
    {
        var schedule = new CoreSchedule(seed, losesDisks: seed % 10 == 0);
        for (int steps = 300 + schedule.Below(1500); steps > 0 && schedule.Monitor.Violations.Count == 0; steps--)
            schedule.Step();
        schedule.Heal();
        schedule.Coverage.Count("core input", schedule._members.Sum(m => m.Inputs));
        schedule.Coverage.Count("entry committed", schedule._committed.Value);
        Finding? finding = schedule.Monitor.Violations is [var first, ..] ? new Finding(first) : null;
        return new SeedRun(seed, "", finding, schedule.Coverage, 0);
    }

    /// <summary>Draws a number from 0 up to, but not including, a bound.</summary>
    internal int Below(int bound) => (int)_draw.NextInt64(bound);

    /// <summary>Sends a message.</summary>
    /// <param name="message">The message.</param>
    /// <param name="content">The state that a snapshot carries.</param>
    /// <param name="diskGeneration">The disk generation of the sender.</param>
    internal void Send(ProtocolMessage message, MemberState? content = null, long diskGeneration = 0)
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

    /// <summary>Reports entries that a member regards as committed. A leader acknowledges them.</summary>
    internal void Committed(NodeId member, bool leads, IReadOnlyList<LogEntry> entries)
    {
        Monitor.Committed(member, leads, entries);
        if (entries.Count > 0)
            _committed = LogIndex.Max(_committed, entries[^1].Index);
    }

    /// <summary>Registers a read, which must see every entry acknowledged so far.</summary>
    /// <returns>The ID of the read.</returns>
    internal long Asked(NodeId reader)
    {
        _asked.Add((reader, _committed));
        return _asked.Count - 1;
    }

    /// <summary>Checks the answer to a read (thesis, section 6.4).</summary>
    internal void Answered(NodeId member, ReadResult answer)
    {
        (NodeId reader, LogIndex acknowledged) = _asked[(int)answer.Read];
        if (reader != member || answer.Index < acknowledged)
            Monitor.Note(
                $"linearizable reads: {member} answers read {answer.Read} of {reader} from index {answer.Index}, " +
                    $"but {acknowledged} was acknowledged before the read");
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

    /// <summary>A message in transit, with the state that a snapshot carries.</summary>
    private sealed record Envelope(ProtocolMessage Message, MemberState? Content, long DiskGeneration);
}
