using Aurigraph.Consensus.Streaming;
using Aurigraph.Units;

namespace Aurigraph.Experiment;

/// <summary>The path on which a node gets the bodies of the committed stream. It delivers at most one window in each round trip, so its
/// spare room decides how fast the node catches up.</summary>
/// <param name="Publisher">The validator or relay that sends the stream.</param>
/// <param name="Subscriber">The node that takes it.</param>
/// <param name="RoundTrip">The mean round trip between them.</param>
/// <param name="OwnWindow">The window of the subscriber: see <see cref="LoadWindows.OfStream"/>.</param>
/// <param name="PublisherShare">The subscriber's share of <see cref="LoadWindows.OfPublisher"/>; null for the child of a relay.</param>
public sealed record StreamFeed(NodeId Publisher, NodeId Subscriber, Duration RoundTrip, ByteCount OwnWindow, ByteCount? PublisherShare)
{
    /// <summary>Whether the publisher's memory allows less than the subscriber's window does.</summary>
    public bool IsLimitedByPublisher => PublisherShare < OwnWindow;

    /// <summary>The bytes that may be on the way.</summary>
    public ByteCount Window => PublisherShare is { } share && IsLimitedByPublisher ? share : OwnWindow;

    /// <summary>The feeds of all nodes that take bodies, while a given validator leads and no node has failed.</summary>
    public static IEnumerable<StreamFeed> All(ExperimentDefinition experiment, NodeId leader)
    {
        ArgumentNullException.ThrowIfNull(experiment);
        var containers = experiment.Deployment.Containers.SelectMany(c => c.Nodes, (c, node) => (node, c)).ToDictionary();
        (StreamNode Publisher, StreamNode Subscriber)[] published = [.. StreamPaths.Of(experiment).Under(leader).Feeds];
        var subscribers = published.CountBy(feed => feed.Publisher.Id).ToDictionary();
        IEnumerable<(NodeId From, NodeId To)> paths = published.Select(feed => (feed.Publisher.Id, feed.Subscriber.Id))
            .Concat(experiment.Observers.Edges(experiment.Deployment));
        return paths.Where(path => containers[path.To] is not { Role: NodeRole.Slim, Follow: StreamContent.Headers })
            .Select(path => new StreamFeed(path.From, path.To, Latency(path.From, path.To) + Latency(path.To, path.From),
                LoadWindows.OfStream(experiment, containers[path.To]), ShareOf(path.From)));

        ByteCount? ShareOf(NodeId publisher) => subscribers.TryGetValue(publisher, out int count)
            ? new ByteCount(LoadWindows.OfPublisher(containers[publisher]).Bytes / count) : null;

        Duration Latency(NodeId from, NodeId to)
        {
            (Container sender, Container receiver) = (containers[from], containers[to]);
            return (sender.HostOnNetwork ?? sender.Id) == (receiver.HostOnNetwork ?? receiver.Id) ? experiment.Network.Local.Latency.Mean
                : experiment.Network.Between(from.ToString(), sender.Region, to.ToString(), receiver.Region).Latency.Mean;
        }
    }

    /// <summary>The share of the window that a stream needs at least; above 1 if the subscriber cannot keep up.</summary>
    /// <param name="bytesPerSecond">The rate of the committed bodies.</param>
    /// <param name="bodyBytes">The mean size of a body. A window holds only whole bodies, and at least one.</param>
    public double Use(double bytesPerSecond, double bodyBytes) =>
        bodyBytes > 0 ? bytesPerSecond * RoundTrip.Seconds / (Math.Max(1, Math.Floor(Window.Bytes / bodyBytes)) * bodyBytes) : 0;
}
