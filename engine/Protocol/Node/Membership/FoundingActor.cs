using Akka.Actor;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Wire;
using Aurigraph.Ordering.Members;
using Aurigraph.Units;

namespace Aurigraph.Node.Membership;

/// <summary>Finds out whether the cluster is new, for a validator that started with an empty disk.</summary>
/// <remarks><para>The validator asks all others. One that knows the cluster answers with its founders; this validator then joins as a new
/// member. The cluster is new only when all initial voters are present and none of them knows any founders. The first of them by ID then
/// records the disk generations of all as the founders, and the others adopt that. A quorum is not enough: if its disks are all empty, it
/// cannot tell a first start from the loss of decisions that it had made together with an absent voter.</para>
/// <para>The first voter counts only answers to its current disk generation, and the others accept founders from it only in the disk
/// generation they last answered. So messages from a lost disk generation of the first voter have no effect once its new one has asked.
/// Model: a disk generation ends at once and never returns.</para></remarks>
internal sealed class FoundingActor : UntypedActor
{
    /// <summary>Not stretched in a scale model: founding waits for processes to start, which takes real time.</summary>
    private static readonly Duration Interval = Duration.FromMilliseconds(100);

    private readonly NodeSettings _settings;
    private readonly NodePorts _ports;
    private readonly NodeLink _link;
    private readonly DiskGeneration _own;
    private readonly NodeId _first;
    private readonly IReadOnlyList<NodeId> _founders;
    private readonly SortedDictionary<NodeId, long> _answers = [];
    private long _answered;
    private bool _isSettled;

    public FoundingActor(NodeSettings settings, NodePorts ports, NodeLink link, DiskGeneration own)
    {
        (_settings, _ports, _link, _own) = (settings, ports, link, own);
        _founders = settings.Configuration.Voters;
        _first = _founders[0];
    }

    protected override void PreStart() => OnTick();

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            // A node whose founders are on their way to its disk must not help a later generation of the first voter to found again.
            case Received { Message: DiskGenerationNotice { IsFounded: false } } when _isSettled:
                break;
            case Received { Message: DiskGenerationNotice { IsFounded: false } notice } received:
                OnNotice(received.From, notice);
                break;
            case Received { Message: FoundingNotice founding } received
                when received.From != _first || _answered == 0 || founding.DiskGeneration == _answered:
                Settle(founding.Founders);
                break;
            case Tick:
                OnTick();
                break;
            case DiskGeneration kept:
                Context.Parent.Tell(kept);
                break;
            default:
                Unhandled(message);
                break;
        }
    }

    private void OnTick()
    {
        if (_isSettled)
            return;
        FoundIfAllAnswered();
        ReportMembershipStatus();
        foreach (NodeId peer in _settings.Validators)
        {
            if (peer != _settings.Self)
                _link.Send(peer, new DiskGenerationNotice(_own.Number, isFounded: false, answered: 0), TrafficClass.Control);
        }
        // Everyone asks everyone. In a large cluster, that would take the CPU time from the validators that are still starting.
        Duration wait = Interval * Math.Clamp(_founders.Count * _founders.Count / 100.0, 1, 20);
        Context.System.Scheduler.ScheduleTellOnce(wait.ToTimeSpan(), Self, Tick.Instance, Self);
    }

    private void OnNotice(NodeId from, DiskGenerationNotice notice)
    {
        if (from == _first)
        {
            _answered = notice.DiskGeneration;
            _link.Send(from, new DiskGenerationNotice(_own.Number, isFounded: false, answered: notice.DiskGeneration),
                TrafficClass.Control);
        }
        else if (_settings.Self == _first && notice.Answered == _own.Number && _founders.Contains(from))
        {
            _answers[from] = notice.DiskGeneration;
            FoundIfAllAnswered();
        }
    }

    private void FoundIfAllAnswered()
    {
        if (_settings.Self == _first && _founders.All(f => f == _first || _answers.ContainsKey(f)))
            Settle([.. _founders.Select(f => new Founder(f, f == _first ? _own.Number : _answers[f]))]);
    }

    /// <summary>Stores the founders durably before anything depends on them.</summary>
    private void Settle(IReadOnlyList<Founder> founders)
    {
        if (_isSettled)
            return;
        _isSettled = true;
        DiskGeneration founded = _own with { Founders = founders };
        _ports.Log.SaveDiskGeneration(founded, Self, founded);
    }

    private void ReportMembershipStatus()
    {
        NodeId[] missing = [.. _founders.Where(f => f != _settings.Self && !_answers.ContainsKey(f))];
        NodeId[] named = _settings.Self == _first
            ? missing
            : [.. _founders.Where(f => f != _settings.Self && (f != _first || _answered == 0))];
        _ports.Probe.On(new MembershipStatusChanged(_settings.Self, new MembershipStatus(MembershipState.Unfounded, named)));
    }

    private sealed class Tick
    {
        public static readonly Tick Instance = new();
    }
}
