using Aurigraph.Consensus;
using Aurigraph.Units;

namespace Aurigraph.Experiment;

/// <summary>Limits on bytes in flight that follow from the memory that containers have left for load. Simulated runs, live runs and the
/// closed-form model all use them.</summary>
public static class LoadWindows
{
    private const long BodyWindowMin = 64_000;
    private const long StreamWindowMin = 256_000;
    private const long SnapshotWindowMin = 1_024_000;
    private const long AppendWindowMin = 4_000_000;

    /// <summary>Bytes of bodies that an origin may have in flight: as the scenario says, or half of the memory left in the tightest
    /// validator container, divided among its nodes and all origins. At most the connection window, at least 64 KB. The other half is for
    /// the log, appends in flight, and bodies that were pulled.</summary>
    /// <param name="experiment">The experiment.</param>
    public static ByteCount OfBodies(ExperimentDefinition experiment)
    {
        ArgumentNullException.ThrowIfNull(experiment);
        if (experiment.Batching.Window is { } given)
            return given;
        int origins = Math.Max(1, experiment.Deployment.Nodes(experiment.Workload.SubmitTo).Count());
        long share = experiment.Deployment.Containers
            .Where(c => c.Role == NodeRole.Validator)
            .Min(c => (c.Memory - c.FixedMemory).Bytes / 2 / c.Nodes.Count / origins);
        return Within(share, BodyWindowMin, experiment);
    }

    /// <summary>How long a validator collects credits that are less than a quarter of the window: 50 ms for every full 16 origins, from 50
    /// to 500 ms. With a fixed time, the number of credits would grow with origins times validators.</summary>
    /// <param name="origins">The number of nodes that admit transactions.</param>
    public static Duration CreditDelay(int origins) => Duration.FromMilliseconds(50 * Math.Clamp(origins / 16, 1, 10));

    /// <summary>Bytes of the committed stream that a business node or slim node may have in flight: half of what its container has left
    /// beside the mempools, divided among its nodes. At most the connection window, at least 256 KB. Observers in a tree take a third
    /// of that share: they also keep recent entries, and send them.</summary>
    /// <param name="experiment">The experiment.</param>
    /// <param name="container">The container of the node.</param>
    public static ByteCount OfStream(ExperimentDefinition experiment, Container container)
    {
        ArgumentNullException.ThrowIfNull(experiment);
        ArgumentNullException.ThrowIfNull(container);
        ByteCount mempools = container.Role == experiment.Workload.SubmitTo
            ? experiment.Mempool.MaxBytes * container.Nodes.Count
            : ByteCount.Zero;
        int parts = container.Nodes.Count * (container.Role == NodeRole.Slim && experiment.Observers.FanOut is not null ? 6 : 2);
        return Within((container.Memory - container.FixedMemory - mempools).Bytes / parts, StreamWindowMin, experiment);
    }

    /// <summary>The smallest window of any observer for the committed stream; zero if there is no observer.</summary>
    public static ByteCount OfObservers(ExperimentDefinition experiment) => experiment.Deployment.Containers
        .Where(c => c is { Role: NodeRole.Slim, Follow: not StreamContent.None })
        .Select(c => OfStream(experiment, c)).DefaultIfEmpty().Min();

    /// <summary>Bytes of the committed stream that a validator may hold for all its subscribers together: a quarter of the memory that it
    /// has left. Their own windows do not protect it, because they follow from their memory.</summary>
    public static ByteCount OfPublisher(Container validators) => new(SparePerNode(validators) / 4);

    /// <summary>Bytes of pulled bodies that a validator may have on their way to all others together: a quarter of the memory that it has
    /// left.</summary>
    public static ByteCount OfPulls(Container validators) => new(SparePerNode(validators) / 4);

    /// <summary>Bytes of appends that a leader may have unanswered to one follower: the connection window. Above 4 MB, it is cut so that
    /// all followers that a majority can do without take at most a quarter of the memory that the leader has left.</summary>
    public static ByteCount OfAppends(ExperimentDefinition experiment, Container validators, int members) => new(Math.Min(
        experiment.Network.Window.Bytes, Math.Max(AppendWindowMin, SparePerNode(validators) / 4 / Math.Max(1, (members - 1) / 2))));

    /// <summary>What a validator has left while it sends all that it may: the committed stream and, if appends carry the bodies, a copy
    /// of them for each follower.</summary>
    public static ByteCount BesideSending(ExperimentDefinition experiment, Container validators)
    {
        int members = experiment.Deployment.Nodes(NodeRole.Validator).Count();
        long appends = experiment.Consensus.Dissemination == DisseminationMode.Leader
            ? (members - 1) * OfAppends(experiment, validators, members).Bytes : 0;
        return new(Math.Max(0, SparePerNode(validators) - OfPublisher(validators).Bytes - appends));
    }

    /// <summary>Bytes of a snapshot that may be on their way to a node, or wait there for its disk: an eighth of the memory that it has
    /// left. At most the connection window, at least about 1 MB.</summary>
    /// <param name="experiment">The experiment.</param>
    /// <param name="receiver">The container of the node.</param>
    public static ByteCount OfSnapshot(ExperimentDefinition experiment, Container receiver) =>
        Within(SparePerNode(receiver) / 8, SnapshotWindowMin, experiment);

    /// <summary>Entries that a validator may keep for a node that catches up after a snapshot: those that fit into an eighth of the memory
    /// that it has left.</summary>
    public static int CatchUpEntries(Container validators) =>
        (int)Math.Min(int.MaxValue, SparePerNode(validators) / 8 / ProcessBudget.LogEntryBytes);

    /// <summary>What each node of a container has left for load, in bytes.</summary>
    internal static long SparePerNode(Container container) =>
        Math.Max(0, (container.Memory - container.FixedMemory).Bytes) / container.Nodes.Count;

    private static ByteCount Within(long share, long least, ExperimentDefinition experiment) =>
        new(Math.Clamp(share, least, Math.Max(least, experiment.Network.Window.Bytes)));
}
