using Aurigraph.Consensus.Messages;
using Aurigraph.Consensus.Raft.Messages;
using Aurigraph.Units;

namespace Aurigraph.Conformance.Schedules;

/// <summary>A random schedule of several cores. Messages are lost, repeated and reordered, disks lag, and power fails. Meanwhile the cores
/// change members, compact logs, send snapshots, transfer leadership and answer reads. The schedule checks nothing: that is left to the
/// members, which the fuzzer and the tests of consensus each bring.</summary>
/// <remarks>This file has the network. CoreSchedule.Events.cs has the single events, and CoreSchedule.Sequences.cs rare sequences of
/// several steps.</remarks>
public sealed partial class CoreSchedule
{
    /// <summary>The heartbeat interval that the cores must have.</summary>
    public static readonly Duration HeartbeatInterval = Duration.FromMilliseconds(50);

    /// <summary>The shortest election time-out that the cores must have; the longest is twice that.</summary>
    public static readonly Duration ElectionTimeoutMin = Duration.FromMilliseconds(150);

    private const int InTransitMax = 400;

    private readonly SeededGenerator _draw;
    private readonly IScheduledMember[] _members;
    private readonly ScheduleOptions _options;
    private readonly List<Envelope> _inTransit = [];
    private readonly Queue<ProtocolMessage> _lost = new();
    private readonly (int Weight, Action Fire)[] _events;
    private readonly int _totalWeight;
    private readonly NodeId _slow;
    private NodeId _cutOff;
    private Envelope? _snapshotSent;
    private int _proposals;

    /// <summary>Prepares a schedule. It does not start the members.</summary>
    /// <param name="draw">Decides all events.</param>
    /// <param name="members">At least three, in the order of their numbers.</param>
    /// <param name="options">The kinds of events.</param>
    public CoreSchedule(SeededGenerator draw, IEnumerable<IScheduledMember> members, ScheduleOptions options)
    {
        ArgumentNullException.ThrowIfNull(options);
        (_draw, _options) = (draw, options);
        _members = [.. members];
        _slow = Below(2) == 0 ? Any().Id : NodeId.None;
        _events = [.. Events(options.IsStorm, options.ChangesMembers), .. options.MoreEvents];
        _totalWeight = _events.Sum(e => e.Weight);
    }

    /// <summary>The leader of the highest term; null when there is none.</summary>
    public IScheduledMember? Leader => _members.Where(m => m.Leads).MaxBy(m => m.Term);

    /// <summary>Draws a number from 0 up to, but not including, a bound.</summary>
    public int Below(int bound) => (int)_draw.NextInt64(bound);

    /// <summary>Takes a message from a member. It may arrive late, twice or never.</summary>
    public void Send(Envelope envelope)
    {
        ArgumentNullException.ThrowIfNull(envelope);
        ProtocolMessage message = envelope.Message;
        if (!_cutOff.IsNone && (message.From == _cutOff || message.To == _cutOff))
        {
            _lost.Enqueue(message);
            return;
        }
        if (_inTransit.Count == InTransitMax)
            Lose(0);
        _inTransit.Add(envelope);
        if (message is SnapshotRequest)
            _snapshotSent ??= envelope;
    }

    /// <summary>Connects and starts all members.</summary>
    public void EndFaults()
    {
        _cutOff = NodeId.None;
        foreach (IScheduledMember member in _members)
            member.Start();
    }

    /// <summary>Delivers messages in order and completes writes, while no time passes.</summary>
    /// <returns>Whether nothing was left to do after at most so many steps.</returns>
    public bool Settle(int stepsMax)
    {
        for (int steps = 0; _inTransit.Count > 0 || _members.Any(m => m.IsBusy); steps++)
        {
            if (steps == stepsMax)
                return false;
            Deliver(0);
            _members[steps % _members.Length].Work();
        }
        return true;
    }

    private IScheduledMember Any() => _members[Below(_members.Length)];
}
