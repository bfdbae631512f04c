using Aurigraph.Consensus.Messages;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Node.Events;
using Aurigraph.Reports.Replay;
using Aurigraph.Units;
using Aurigraph.Worlds.Events;

namespace Aurigraph.Runs.Replay;

/// <summary>Records what the replay page shows: the selected events with the ways of messages, and the state of each node. Follows roles
/// and logs from the start of the run, because the window may begin later.</summary>
/// <param name="experiment">The experiment that is run.</param>
/// <param name="filter">Which events to record.</param>
/// <param name="eventsMax">The largest number of events to keep. Older ones are dropped.</param>
public sealed class WindowRecorder(ExperimentDefinition experiment, EventFilter filter, int eventsMax = WindowRecorder.EventsMax)
    : IEventLog
{
    /// <summary>The number of events that a browser handles well.</summary>
    public const int EventsMax = 50_000;

    private readonly Dictionary<NodeId, NodeTrack> _nodes =
        experiment.Deployment.AllNodes.ToDictionary(n => n, n => new NodeTrack(n, filter.From));

    private readonly Queue<Recorded> _events = [];
    private readonly Dictionary<ProtocolMessage, Recorded> _underWay = new(ReferenceEqualityComparer.Instance);
    private readonly List<FaultBand> _faults = [];
    private long _omitted;
    private VirtualTime _last;

    /// <inheritdoc/>
    public bool WantsSentMessages => true;

    /// <inheritdoc/>
    public void Add(VirtualTime at, NodeEvent nodeEvent)
    {
        if (at <= filter.To)
            _last = at;
        if (nodeEvent is MessageReceived { Message: ProtocolMessage message } && _underWay.Remove(message, out Recorded? sending))
        {
            sending.Path = sending.Path! with { ReceivedAt = at };
            sending.IsReceived = filter.Includes(at, nodeEvent);
            Record(at, nodeEvent, sending.Path);
            return;
        }
        if (at > filter.To)
            return;
        if (_nodes.TryGetValue(nodeEvent.Node, out NodeTrack? node))
            node.Add(at, nodeEvent);
        if (nodeEvent is FaultBegan fault)
            _faults.Add(new FaultBand(at, fault.End, fault.Node, fault.What));
        if (nodeEvent is MessageSent { Message: var sent })
            _underWay[sent] = Record(at, nodeEvent, new MessagePath(sent.From, at, sent.To, null));
        else
            Record(at, nodeEvent, null);
    }

    /// <summary>Returns what was recorded.</summary>
    /// <param name="result">The result of the run.</param>
    public ReplayWindow Window(RunResult result)
    {
        // A message appears once: as its reception, if that is selected, or else as its sending.
        List<Recorded> shown = [.. _events.Where(e => !e.IsReceived)];
        VirtualTime from = _omitted > 0 && shown.Count > 0 ? shown[0].At : filter.From;
        var to = VirtualTime.Min(filter.To, VirtualTime.Max(_last, from));
        return new ReplayWindow
        {
            Scenario = result.Scenario,
            Seed = result.Seed,
            From = from,
            To = to,
            Nodes = [.. _nodes.Values.Where(n => filter.Nodes.Count == 0 || filter.Nodes.Contains(n.Node)).Select(n => n.History())],
            Events = [.. shown.Select(e => new ReplayEvent(e.What.At(e.At), KindOf(e.What), e.Path))],
            Omitted = _omitted,
            Faults = [.. _faults.Where(f => f.Start <= to && f.End >= from)],
            Violations = result.Safety.Violations,
        };
    }

    private Recorded Record(VirtualTime at, NodeEvent nodeEvent, MessagePath? path)
    {
        var recorded = new Recorded(at, nodeEvent, path);
        if (!filter.Includes(at, nodeEvent))
            return recorded;
        _events.Enqueue(recorded);
        if (_events.Count > eventsMax && !_events.Dequeue().IsReceived)
            _omitted++;
        return recorded;
    }

    private static EventKind KindOf(NodeEvent nodeEvent) => nodeEvent switch
    {
        FaultBegan or FaultEnded or NodeDied or NodeFailed or Restarted => EventKind.Faults,
        LeaderChanged or Voted or ProtocolNoted => EventKind.Elections,
        ConfigurationAdopted or DiskGenerationBegan or MembershipStatusChanged or SnapshotSent or SnapshotLacksRoom
            or SnapshotRestored => EventKind.Members,
        MessageSent or MessageReceived => EventKind.Messages,
        Submitted or Admitted or Rejected or BatchClosed or BatchFinal or BodyDurable or BodyDropped or WindowBlocked => EventKind.Batches,
        _ => EventKind.Entries,
    };

    private sealed class Recorded(VirtualTime at, NodeEvent what, MessagePath? path)
    {
        public VirtualTime At => at;

        public NodeEvent What => what;

        public MessagePath? Path { get; set; } = path;

        /// <summary>Whether this is the sending of a message whose reception was recorded as well.</summary>
        public bool IsReceived { get; set; }
    }
}
