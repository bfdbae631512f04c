using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Worlds.Recording;

/// <summary>Finds the nodes that do not catch up: those that get one snapshot after the other, those that a snapshot did not bring back
/// while the load lasted, and voters that are still behind at the end. No rate or finality shows them, because a quorum commits without
/// them.</summary>
public sealed class CatchUpRecorder(RunWindow window, CommitRecorder commits)
{
    private const int NamedMax = 3;

    /// <summary>A guess: a node that keeps up is never this far behind the first validator, not even while it changes its
    /// publisher.</summary>
    private static readonly Duration BehindMax = Duration.FromSeconds(3);

    private readonly SortedDictionary<NodeId, Receiver> _receivers = [];
    private LogIndex _front;
    private bool _hasLoadEnded;

    /// <summary>A snapshot sets out for a node.</summary>
    public void OnSnapshotSent(NodeId to) => Of(to);

    /// <summary>A snapshot of so many bytes sets out for a node now.</summary>
    public void OnSnapshotSent(NodeId to, long bytes, VirtualTime now)
    {
        Receiver receiver = Of(to);
        (receiver.WaitsSince, receiver.Bytes) = (receiver.WaitsSince ?? now, bytes);
    }

    /// <summary>A node has refused a snapshot, because its disk lacks so many bytes.</summary>
    public void OnLackOfRoom(NodeId node, long bytes) => Of(node).LackingBytes = bytes;

    /// <summary>A node has restored a snapshot now.</summary>
    public void OnRestored(NodeId node, VirtualTime now)
    {
        OnRestored(node);
        Receiver receiver = Of(node);
        (receiver.LongestWait, receiver.WaitsSince) = (receiver.LongestWaitUntil(now), null);
    }

    /// <summary>The slowest snapshot of each node that needed one, in a run that ends at the given time.</summary>
    public IReadOnlyList<SnapshotTransfer> Snapshots(VirtualTime end) =>
    [
        .. _receivers.Select(r => new SnapshotTransfer(r.Key, r.Value.Bytes, r.Value.LongestWaitUntil(end).Milliseconds)
        {
            LackingBytes = r.Value.LackingBytes,
        }),
    ];

    /// <summary>A node has restored a snapshot.</summary>
    public void OnRestored(NodeId node)
    {
        Receiver receiver = Of(node);
        receiver.MostInARow = Math.Max(receiver.MostInARow, ++receiver.InARow);
        receiver.LackingBytes = 0;
    }

    /// <summary>A fault began or ended, or a node died. That may explain the next snapshot of any node.</summary>
    public void OnDisruption()
    {
        foreach (Receiver receiver in _receivers.Values)
            receiver.InARow = 0;
    }

    /// <summary>A node applies an entry. Call this before <see cref="CommitRecorder.OnApplied"/>.</summary>
    public void OnApplied(LogIndex index, VirtualTime now)
    {
        if (!_hasLoadEnded && now >= window.End)
        {
            _hasLoadEnded = true;
            foreach ((NodeId node, Receiver receiver) in _receivers)
                receiver.BehindAfterLoad = Behind(node);
        }
        _front = LogIndex.Max(_front, index);
    }

    /// <summary>Whether a node has applied nothing yet, and waits for a snapshot.</summary>
    public bool AwaitsState(NodeId node) =>
        _receivers.GetValueOrDefault(node) is { WaitsSince: not null } && commits.AppliedBy(node).Index == LogIndex.Zero;

    /// <summary>Names those of the nodes that did not catch up; null if all did.</summary>
    /// <param name="experiment">The scenario that was run.</param>
    /// <param name="nodes">The nodes that should have: they are up at the end, and validators among them vote or await their state.</param>
    public Warning? Warn(ExperimentDefinition experiment, IEnumerable<NodeId> nodes) =>
        Stranded(experiment, nodes) is { } stranded ? new Warning(Warning.NotCaughtUp, stranded.Finding) : null;

    /// <inheritdoc cref="Warn"/>
    public StrandedNodes? Stranded(ExperimentDefinition experiment, IEnumerable<NodeId> nodes)
    {
        Duration limit = (BehindMax * experiment.Live.Slowdown) + experiment.Observers.MaxDelay;
        (NodeId Node, string? Text)[] found =
            [.. nodes.Order().Select(node => (Node: node, Text: Describe(node, limit))).Where(f => f.Text is not null)];
        if (found.Length == 0)
            return null;
        string others = found.Length > NamedMax ? $"; nor did {found.Length - NamedMax} more" : "";
        return new StrandedNodes(
            [.. found.Select(f => f.Node)], $"{string.Join("; ", found.Take(NamedMax).Select(f => f.Text))}{others}.");
    }

    private string? Describe(NodeId node, Duration limit)
    {
        Receiver? receiver = _receivers.GetValueOrDefault(node);
        string who = node.Role == NodeRole.Validator && !AwaitsState(node) ? $"{node}, a voter, did not catch up"
            : $"{node} did not catch up";
        if (receiver is { LackingBytes: > 0 })
            return $"{who}: its disk lacks {NumberFormat.Bytes(receiver.LackingBytes)} for a snapshot beside its old state";
        if (AwaitsState(node))
            return $"{who}: it was still waiting for a snapshot of {NumberFormat.Bytes(receiver!.Bytes)} at the end";
        if (receiver is { MostInARow: > 1 })
            return $"{who}: it needed {receiver.MostInARow} snapshots in a row";
        if (receiver is not null && receiver.BehindAfterLoad > limit)
            return $"{who}: it needed a snapshot, and was {NumberFormat.Elapsed(receiver.BehindAfterLoad.Milliseconds)} behind when the "
                + "load ended";
        // Business and slim nodes that merely lag have a finding of their own.
        return (receiver is not null || node.Role == NodeRole.Validator) && Behind(node) is var behind && behind > limit
            ? $"{who}: it was {NumberFormat.Elapsed(behind.Milliseconds)} behind at the end" : null;
    }

    /// <summary>The time in which the entries were committed that another node has applied and this one has not.</summary>
    private Duration Behind(NodeId node) => commits.Between(commits.AppliedBy(node).Index.Next, _front);

    private Receiver Of(NodeId node) => _receivers.TryGetValue(node, out Receiver? known) ? known : _receivers[node] = new Receiver();

    private sealed class Receiver
    {
        public int InARow { get; set; }

        public int MostInARow { get; set; }

        public Duration BehindAfterLoad { get; set; }

        public long Bytes { get; set; }

        public long LackingBytes { get; set; }

        public VirtualTime? WaitsSince { get; set; }

        public Duration LongestWait { get; set; }

        public Duration LongestWaitUntil(VirtualTime now) => WaitsSince is { } since ? Duration.Max(LongestWait, now - since) : LongestWait;
    }
}
