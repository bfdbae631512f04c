using Aurigraph.Node.Batches;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ports;
using Aurigraph.Ordering.Batches;
using Aurigraph.Ordering.Members;

namespace Aurigraph.Node.Tests.Harness;

/// <summary>Keeps the events of nodes.</summary>
internal sealed class RecordedProbe : INodeProbe
{
    private readonly List<NodeEvent> _events = [];

    public long AdmittedCount => All<Admitted>().Sum(a => a.Transactions);

    public IReadOnlyList<(RejectionReason Reason, long Transactions)> Rejections =>
        [.. All<Rejected>().Select(r => (r.Reason, (long)r.Transactions))];

    public IReadOnlyList<(OriginBatch Batch, BatchCloseReason Cause)> Closed => [.. All<BatchClosed>().Select(c => (c.Batch, c.Cause))];

    public IReadOnlyList<bool> Blocked => [.. All<WindowBlocked>().Select(w => w.IsBlocked)];

    public IReadOnlyList<OriginBatch> Final => [.. All<BatchFinal>().Select(f => f.Batch)];

    public IReadOnlyList<(NodeId Node, Term Term, NodeId Leader)> Views =>
        [.. All<LeaderChanged>().Select(v => (v.Node, v.Term, v.Leader))];

    public IReadOnlyList<(NodeId Node, bool IsLeader, LogEntry Entry)> CommittedEntries =>
        [.. All<Committed>().SelectMany(c => c.Entries.Select(e => (c.Node, c.IsLeader, e)))];

    public IReadOnlyList<(NodeId Node, LogIndex Index, BatchReference? Reference, bool Skipped, ulong Hash)> AppliedEntries =>
        [.. All<Applied>().Select(a => (a.Node, a.Index, a.Reference, a.IsSkipped, a.StateHash))];

    public IReadOnlyList<(NodeId Node, Exception Cause)> Failures => [.. All<NodeFailed>().Select(f => (f.Node, f.Cause))];

    public IReadOnlyList<(NodeId Node, LogIndex From)> Truncations => [.. All<LogTruncated>().Select(t => (t.Node, t.From))];

    public IReadOnlyList<(NodeId Node, LogEntry Entry)> Appended =>
        [.. All<LogAppended>().SelectMany(a => a.Entries.Select(e => (a.Node, e)))];

    public IReadOnlyList<(NodeId Node, LogIndex After, IReadOnlyList<LogEntry> Entries)> Recovered =>
        [.. All<LogRecovered>().Select(r => (r.Node, r.After, r.Entries))];

    public IReadOnlyList<(NodeId Node, LogEntry Entry)> DurableEntries =>
        [.. All<Durable>().SelectMany(d => d.Entries.Select(e => (d.Node, e)))];

    public IReadOnlyList<MemberConfiguration> Configurations => [.. All<ConfigurationAdopted>().Select(c => c.Configuration)];

    public IReadOnlyList<(NodeId Node, MembershipStatus Standing)> MembershipStatuses => [.. All<MembershipStatusChanged>().Select(s => (s.Node, s.Status))];

    public void On(NodeEvent nodeEvent) => _events.Add(nodeEvent);

    public void Clear() => _events.Clear();

    public IEnumerable<T> All<T>()
        where T : NodeEvent => _events.OfType<T>();
}
