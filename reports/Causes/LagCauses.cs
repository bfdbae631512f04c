using Aurigraph.Consensus.Streaming;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Reports.Causes;

/// <summary>Explains why a node is behind. Its own hardware is blamed only if that is busy: a fault, a slow snapshot, or the publisher
/// from which it takes the committed stream are as likely.</summary>
internal sealed class LagCauses(Evidence run)
{
    /// <summary>A delay explains a lag if it is at least this share of the lag.</summary>
    private const double Explains = 0.3;

    /// <summary>A snapshot is held back by its rate if that rate accounts for this share of its time.</summary>
    private const double RateShareMin = 0.5;

    private const double SnapshotSeconds = 1.5;

    private readonly ResourceCauses _resources = new(run);
    private readonly FaultCauses _faults = new(run);

    /// <summary>The diagnosis for a node that lags.</summary>
    public Diagnosis Of(NodeId node)
    {
        Container container = run.Deployment.ContainerOf(node);
        Bottleneck own = _resources.Busiest(container.Id);
        FaultSpan[] faults = [.. run.Result.Faults.Where(f => f.EndMs - f.StartMs >= Explains * LagOf(node))
            .OrderByDescending(f => f.Nodes.Contains(node)).ThenByDescending(f => f.EndMs - f.StartMs)];
        Diagnosis? Blamed(FaultSpan? fault) => fault is null ? null : _faults.Plain(fault, $"kept {node} behind");
        return Blamed(faults.FirstOrDefault(f => f.Nodes.Contains(node) && f.EndMs >= run.Experiment.LoadTime.Milliseconds))
            ?? Snapshot(node)
            ?? Blamed(faults.FirstOrDefault(f => f.Nodes.Contains(node)))
            ?? (own.Utilisation >= LoadShares.Saturated ? _resources.Of(own) : null)
            ?? (HasFullWindow(node) ? NarrowWindow(node, container) : null)
            ?? PublishersOf(node).Select(publisher => Publisher(node, publisher, faults)).FirstOrDefault(found => found is not null)
            ?? Blamed(faults.FirstOrDefault())
            ?? Unhindered(node, container, own);
    }

    private double LagOf(NodeId node) => run.Result.Nodes.FirstOrDefault(n => n.Id == node)?.LagMs.P95 ?? 0;

    private StreamFeed? FeedOf(NodeId node) => run.Result.Leaders.MaxBy(span => span.EndMs - span.StartMs) is { } longest
        ? StreamFeed.All(run.Experiment, longest.Leader).FirstOrDefault(feed => feed.Subscriber == node) : null;

    private bool HasFullWindow(NodeId node)
    {
        double bytesPerSecond = run.Result.Throughput.CommittedTps * run.Experiment.TransactionBytes;
        double bodyBytes = run.Result.Batches.MeanTransactions.GetValueOrDefault() * run.Experiment.TransactionBytes;
        return FeedOf(node)?.Use(bytesPerSecond, bodyBytes) >= LoadShares.Saturated;
    }

    private Diagnosis? Snapshot(NodeId node)
    {
        long rate = run.Experiment.Consensus.SnapshotRate.Bytes;
        if (run.Result.Snapshots.FirstOrDefault(s => s.To == node) is not { } snapshot)
            return null;
        if (snapshot.LackingBytes > 0)
            return new StorageCauses(run).NoRoomFor(snapshot);
        double seconds = (double)snapshot.Bytes / rate;
        if (seconds * 1e3 < Math.Max(RateShareMin * snapshot.ElapsedMs, Explains * LagOf(node)))
            return null;
        ByteCount faster = Estimates.Size(Math.Max(4.0 * rate, snapshot.Bytes / SnapshotSeconds));
        return Evidence.Found(CauseKinds.Snapshot,
            $"The log no longer had the entries that {node} needed, so the node got a snapshot of {NumberFormat.Bytes(snapshot.Bytes)}. "
                + $"That takes {NumberFormat.Span(seconds)}, because `consensus.snapshotRate` allows only {NumberFormat.ByteRate(rate)}.",
            $"Send snapshots at {NumberFormat.ByteRate(faster.Bytes)}, or raise `consensus.retainedEntries` so that none is needed.",
            $"consensus.snapshotRate={faster}");
    }

    /// <summary>The nodes from which a node takes the stream by choice: its parent in a tree, or its first validator under each
    /// leader.</summary>
    private IEnumerable<NodeId> PublishersOf(NodeId node)
    {
        if (node.Role == NodeRole.Validator || run.Deployment.ContainerOf(node).Follow == StreamContent.None)
            return [];
        NodeId[] parents = [.. run.Experiment.Observers.Edges(run.Deployment).Where(e => e.Child == node).Select(e => e.Parent)];
        if (parents.Length > 0)
            return parents;
        StreamMap map = StreamPaths.Of(run.Experiment);
        return run.Result.Leaders.OrderByDescending(l => l.EndMs - l.StartMs).Select(l => map.Under(l.Leader).For(node)[0].Id).Distinct();
    }

    private Diagnosis? Publisher(NodeId node, NodeId publisher, FaultSpan[] faults)
    {
        string lead = $"{node} takes the committed stream from {publisher}.";
        Bottleneck busiest = _resources.Busiest(run.Deployment.ContainerOf(publisher).Id);
        bool isBehind = LagOf(publisher) >= Explains * LagOf(node);
        Diagnosis? found = faults.FirstOrDefault(f => f.Nodes.Contains(publisher)) is { } fault
            ? _faults.Plain(fault, $"held up {publisher}")
            : busiest.Utilisation >= LoadShares.Saturated && (isBehind || busiest.Resource is "egress" or "disk") ? _resources.Of(busiest)
            : isBehind ? Of(publisher) : null;
        return found is null ? null : found with { Kind = CauseKinds.Publisher, Cause = $"{lead} {found.Cause}" };
    }

    /// <summary>Nothing is saturated and no fault is in the way, so the node applies too slowly or its stream is too narrow.</summary>
    private Diagnosis Unhindered(NodeId node, Container container, Bottleneck own)
    {
        double applying = container.Role == NodeRole.Slim ? 0
            : StoreModel.Of(run.Experiment, container).ApplySecondsPerTransaction * run.Result.Throughput.CommittedTps;
        if (applying >= Math.Max(RateShareMin, own.Utilisation))
            return new CpuCauses(run, $"{node} applies transactions more slowly than they are committed.", use: null).Apply(container);
        if (run.Result.Bottleneck.Utilisation >= LoadShares.Saturated && _resources.Of(run.Result.Bottleneck) is { } elsewhere)
            return elsewhere;
        if (own.Utilisation >= RateShareMin && _resources.Of(own) is { } busy)
            return busy;
        return NarrowWindow(node, container);
    }

    private Diagnosis NarrowWindow(NodeId node, Container container)
    {
        StreamFeed? feed = FeedOf(node);
        ByteCount window = feed?.Window ?? LoadWindows.OfStream(run.Experiment, container);
        string cause = $"No resource of {node} is busy, but only {NumberFormat.Bytes(window.Bytes)} may be on the way to it at a time.";
        if (feed is { IsLimitedByPublisher: true })
        {
            Container[] validators = [.. run.Deployment.Containers.Where(c => c.Role == NodeRole.Validator)];
            return Evidence.Found(CauseKinds.Window, $"{cause} That is its share of the memory that {feed.Publisher} has left.",
                "Give the validators more memory, or move the node closer to one.", run.Memory(validators, c => c.Memory * 2));
        }
        return window >= run.Experiment.Network.Window
            ? Evidence.Found(CauseKinds.Window, cause, "Raise `network.window`, or move the node closer to a validator.",
                $"network.window={window * 4}")
            : Evidence.Found(CauseKinds.Window, cause, "Give the node more memory, or move it closer to a validator.",
                run.Memory([container], c => c.Memory * 2));
    }
}
