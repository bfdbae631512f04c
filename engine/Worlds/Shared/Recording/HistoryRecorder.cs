using Aurigraph.Consensus.Log;
using Aurigraph.Consensus.Membership;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Node.Events;
using Aurigraph.Units;

namespace Aurigraph.Worlds.Recording;

/// <summary>Follows which entries the disk of each validator and slim node has, to find those that none has. What the retention of an
/// archive deletes does not count as lost.</summary>
public sealed class HistoryRecorder
{
    private readonly SortedDictionary<NodeId, Holder> _holders = [];

    // The committed entries that no archive stores: a leader's first entry, and changes of members.
    private readonly SortedSet<long> _empty = [];

    // What validators still had when a snapshot made an archive skip it.
    private readonly List<Span> _offered = [];

    /// <summary>Whether a validator's disk was down to its reserve while it had entries that no archive had confirmed. It may crash
    /// before it can say how many it has dropped.</summary>
    public bool HasReachedReserve { get; private set; }

    private IEnumerable<Holder> Validators => _holders.Where(h => h.Key.Role == NodeRole.Validator).Select(h => h.Value);

    /// <summary>Takes in an event of any node.</summary>
    public void On(NodeEvent nodeEvent)
    {
        if (nodeEvent.Node.Role == NodeRole.Business)
            return;
        switch (nodeEvent)
        {
            case Applied applied:
                Of(applied.Node).Reach(applied.Index.Value);
                break;
            case Committed committed:
                OnCommitted(committed.Entries);
                break;
            case SnapshotRestored { Node.Role: NodeRole.Slim } restored:
                OnSkipped(Of(restored.Node), restored.State.Applied.Value);
                break;
            case Restarted { Node.Role: NodeRole.Slim } restarted:
                Of(restarted.Node).Resume(restarted.State.Applied.Value);
                break;
            case GapFilled filled:
                Of(filled.Node).Fill(new Span(filled.First.Value, filled.Last.Value));
                break;
            default:
                RecordLog(nodeEvent);
                break;
        }
    }

    /// <summary>What is lost so far; null if nothing is, or if the network has no archive and so keeps no history.</summary>
    /// <param name="experiment">The scenario.</param>
    /// <param name="countsOffered">Whether entries count with which validators could have filled a gap when it arose.</param>
    public LostHistory? Lost(ExperimentDefinition experiment, bool countsOffered = true)
    {
        NodeId[] archives = [.. experiment.Deployment.Containers.Where(DiskFootprint.Archives).SelectMany(c => c.Nodes)];
        Holder[] validators = [.. Validators];
        if (archives.Length == 0 || validators.Length == 0)
            return null;
        List<Span> lost = [new(1, validators.Max(validator => validator.Begin))];
        foreach (Span had in validators.Concat(archives.Select(Of)).SelectMany(h => h.Spans).Concat(countsOffered ? [] : _offered))
            lost = had.TakenFrom(lost);
        lost.RemoveAll(span => Count(span) == 0);
        return lost.Count == 0 ? null : new LostHistory(lost.Sum(Count), lost[0].First, lost[^1].Last, HasReachedReserve);
    }

    private long Count(Span span) =>
        span.Last < span.First ? 0 : span.Last - span.First + 1 - _empty.GetViewBetween(span.First, span.Last).Count;

    private void OnSkipped(Holder archive, long last)
    {
        _offered.AddRange(Validators.SelectMany(validator => validator.Spans)
            .Select(had => new Span(Math.Max(had.First, archive.Reached + 1), Math.Min(had.Last, last))));
        archive.Skip(archive.Reached, last);
    }

    private void OnCommitted(IReadOnlyList<LogEntry> entries)
    {
        for (int i = 0; i < entries.Count; i++)
        {
            if (entries[i].Payload is null or ConfigurationChange)
                _empty.Add(entries[i].Index.Value);
        }
    }

    private void RecordLog(NodeEvent nodeEvent)
    {
        switch (nodeEvent)
        {
            case LogRecovered recovered:
                Holder started = Of(recovered.Node);
                started.Resume(recovered.After.Value + recovered.Entries.Count);
                (started.Begin, started.KeptFrom) = (recovered.After.Value, 0);
                started.Fill(new Span(started.Begin + 1, long.MaxValue));
                break;
            case LogCompacted compacted:
                Of(compacted.Node).Begin = compacted.UpTo.Value;
                break;
            case LogReplaced { Node: var node, Index.Value: long index }:
                Of(node).Skip(Of(node).Begin, index);
                Of(node).Begin = index;
                break;
            case UnarchivedKept kept:
                Of(kept.Node).KeptFrom = kept.First.Value;
                HasReachedReserve |= kept is { Dropped: > 0 } or { Entries: > 0, RoomBytes: 0 };
                break;
            default:
                break;
        }
    }

    private Holder Of(NodeId node) => _holders.TryGetValue(node, out Holder? known) ? known : _holders[node] = new Holder();

    /// <summary>The indexes from one to another, both included.</summary>
    private readonly record struct Span(long First, long Last)
    {
        public List<Span> TakenFrom(IEnumerable<Span> spans)
        {
            (long first, long last) = (First, Last);
            return last < first ? [.. spans] :
            [
                .. spans.SelectMany(span => new[] { span with { Last = Math.Min(span.Last, first - 1) }, After(span, last) })
                    .Where(span => span.First <= span.Last),
            ];
        }

        private static Span After(Span span, long last) =>
            last >= span.Last ? new Span(1, 0) : span with { First = Math.Max(span.First, last + 1) };
    }

    private sealed class Holder
    {
        // What snapshots have skipped.
        private List<Span> _holes = [];

        /// <summary>The last entry that it has got.</summary>
        public long Reached { get; private set; }

        /// <summary>The entry after which a validator's log begins.</summary>
        public long Begin { get; set; }

        /// <summary>The first entry that a validator keeps before its log; 0 if there is none.</summary>
        public long KeptFrom { get; set; }

        public IEnumerable<Span> Spans =>
            _holes.Aggregate(new List<Span> { new(KeptFrom > 0 ? KeptFrom : Begin + 1, Reached) }, (had, hole) => hole.TakenFrom(had));

        public void Reach(long index) => Reached = Math.Max(Reached, index);

        public void Skip(long after, long last)
        {
            _holes.Add(new Span(after + 1, last));
            Reach(last);
        }

        public void Fill(Span span) => _holes = span.TakenFrom(_holes);

        /// <summary>The node starts, and gets the entries after an index again. After the loss of its disk, these are all.</summary>
        public void Resume(long last)
        {
            Reached = last;
            Fill(new Span(last + 1, long.MaxValue));
        }
    }
}
