using Aurigraph.Applications.Records;
using Aurigraph.Consensus.Streaming;
using Aurigraph.Experiment;
using Aurigraph.Node;
using Aurigraph.Node.Wire;
using Aurigraph.Units;

namespace Aurigraph.Worlds;

/// <summary>Derives the settings of each node from an experiment.</summary>
public sealed class NodeSettingsBuilder
{
    private readonly ExperimentDefinition _experiment;
    private readonly NodeList _validators;
    private readonly StreamMap _streamMap;
    private readonly NodeId[] _joining;
    private readonly NodeList _origins;
    private readonly NodeList _subscribers;
    private readonly NodeList _direct;
    private readonly Dictionary<NodeId, NodeId> _parents;
    private readonly ILookup<NodeId, NodeId> _children;
    private readonly ByteCount _window;
    private readonly ByteCount _observerWindow;
    private readonly ByteCount _batchBytes;
    private readonly Func<NodeId, ByteCount> _snapshotWindowOf;
    private readonly NodeList _archives;
    private readonly FrameLimits _frames;
    private readonly NodeConstants _constants;

    /// <summary>Prepares the settings for one experiment.</summary>
    public NodeSettingsBuilder(ExperimentDefinition experiment)
        : this(experiment, NodeConstants.Usual)
    {
    }

    /// <summary>The same for a simulation, which may lower constants.</summary>
    internal NodeSettingsBuilder(ExperimentDefinition experiment, NodeConstants constants)
    {
        (_experiment, _constants) = (experiment, constants);
        Deployment deployment = experiment.Deployment;
        _validators = [.. deployment.Nodes(NodeRole.Validator)];
        _streamMap = StreamPaths.Of(experiment);
        _joining = [.. experiment.Joining];
        _origins = [.. deployment.Nodes(experiment.Workload.SubmitTo)];
        _subscribers = [.. _streamMap.Subscribers.Select(s => s.Id)];
        (NodeId Parent, NodeId Child)[] edges = [.. experiment.Observers.Edges(deployment)];
        _parents = edges.ToDictionary(e => e.Child, e => e.Parent);
        _children = edges.ToLookup(e => e.Parent, e => e.Child);
        _direct = [.. _subscribers.Where(s => !_parents.ContainsKey(s))];
        _archives = [.. deployment.Containers.Where(DiskFootprint.Archives).SelectMany(c => c.Nodes).Order()];
        _window = LoadWindows.OfBodies(experiment);
        _observerWindow = LoadWindows.OfObservers(experiment);
        _batchBytes = ByteCount.Min(ProcessBudget.BatchBytes(experiment), FrameLimits.BatchMax);
        _snapshotWindowOf = node => LoadWindows.OfSnapshot(experiment, deployment.ContainerOf(node));
        _frames = FramesOf(experiment);
    }

    /// <summary>Returns the largest frames of an experiment.</summary>
    public static FrameLimits FramesOf(ExperimentDefinition experiment) => FrameLimits.Of(
        experiment.Network.PeerBuffer, experiment.Batching.MaxBytes, new ByteCount(experiment.LargestTransactionBytes),
        experiment.Consensus);

    /// <summary>Returns the settings of the node with this index, from 0, in a container.</summary>
    public NodeSettings Build(Container container, int index) => Build(container, index, WholeCheckpoint.Of(_experiment, container));

    private NodeSettings Build(Container container, int index, WholeCheckpoint? whole) => new()
    {
        Self = container.Nodes[index],
        Validators = _validators,
        StreamMap = _streamMap,
        Joining = _joining,
        Origins = _origins,
        Subscribers = _subscribers,
        DirectSubscribers = _direct,
        Archives = _archives,
        Parent = _parents.GetValueOrDefault(container.Nodes[index]),
        Children = [.. _children[container.Nodes[index]]],
        Slowdown = _experiment.Live.Slowdown,
        Constants = _constants,
        CheckpointInterval =
            whole?.Interval ?? _constants.Of(NodeConstant.CheckpointIntervalMs, StoreModel.CheckpointInterval) * _experiment.Live.Slowdown,
        WholeCheckpointEntries = whole?.Entries,
        ObserverDelay = _experiment.Observers.MaxDelay,
        ObserverWindow = _observerWindow,
        ApplyParallelism = _experiment.ApplyParallelism,
        Application = _experiment.Application,
        Schedule = _experiment.Schedule,
        Mix = _experiment.Workload.Mix,
        Follow = container.Role == NodeRole.Slim ? container.Follow : StreamContent.Full,
        StateBuffer = new(StateBufferBytes(container)),
        AmendedWordsMax = WholeCheckpoint.CanBeAmended(_experiment)
            ? WholeCheckpoint.AmendedWordsMax(Math.Min(StateBufferBytes(container), RecordLimits.ChangedBytesMax)) : null,
        SnapshotWindowOf = _snapshotWindowOf,
        StateBytesPerTransaction = _experiment.StateBytesPerTransaction,
        StreamWindow = new(_constants.Of(NodeConstant.StreamWindowBytes, LoadWindows.OfStream(_experiment, container).Bytes)),
        RecordBytesPerTransaction = _experiment.RecordLimits().HasRecords
            ? StoreModel.Of(_experiment, container).Records?.WaitingBytesPerTransaction ?? 0 : 0,
        StateSize = new(SnapshotModel.SizeOf(_experiment, container)),
        Frames = _frames,
        Replica = Replica(container, index),
        Origin = Origin(container),
    };

    private long StateBufferBytes(Container container) =>
        _constants.Of(NodeConstant.StateBufferBytes, ProcessBudget.StateBufferOf(_experiment, container).Bytes);

    private ReplicaSettings Replica(Container container, int index) => new(_frames.Fit(_experiment.Consensus))
    {
        MaxInflightBytes = LoadWindows.OfAppends(_experiment, container, _validators.Count),
        StreamBudget = LoadWindows.OfPublisher(container),
        PullBudget = LoadWindows.OfPulls(container),
        RecentBudget = container.Role != NodeRole.Validator ? ByteCount.Zero
            : ProcessBudget.Of(_experiment, ProcessBudget.ProcessesOf(container).First()).RecentBodies,
        CatchUpEntries = LoadWindows.CatchUpEntries(container),
        MaxInFlight = _experiment.Mempool.InFlightScope == InFlightScope.Leader ? _experiment.Mempool.MaxInFlight : 0,
        BodyBudget = _window * Math.Max(1, _origins.Count),
        SmallBody = new ByteCount(_constants.Of(NodeConstant.SmallBodyBytes, Granularity.SmallBodyBytes)),
        GathersInbox = _experiment.Costs.Node.IsStated,
        Verify = _experiment.Crypto.Verify,
        ContainerSlot = index,
        ContainerSlots = container.Nodes.Count,
    };

    /// <summary>Maximum number of transactions in a batch. Limited by the cap on transactions in flight, because a larger batch could never
    /// be sent.</summary>
    private int BatchTransactions => _experiment.Mempool.MaxInFlight is > 0 and int cap
        ? Math.Min(cap, _experiment.Batching.MaxTransactions)
        : _experiment.Batching.MaxTransactions;

    private OriginSettings Origin(Container container) => new()
    {
        TransactionBytes = _experiment.TransferBytes,
        MeanBytes = _experiment.TransactionBytes,
        LargestBytes = _experiment.LargestTransactionBytes,
        Signed = _experiment.Crypto.Scheme != SignatureScheme.None,
        MempoolTransactions = _experiment.Mempool.MaxTransactions,
        MempoolBytes = _experiment.Mempool.MaxBytes,
        BatchTransactions = BatchTransactions,
        MaxInFlight = _experiment.Mempool.InFlightScope == InFlightScope.Node ? _experiment.Mempool.MaxInFlight : 0,
        BatchBytes = _batchBytes,
        BatchDelay = _experiment.Batching.MaxDelay,
        BatchesUnderWay = _experiment.Batching.Policy == BatchingPolicy.Waiting ? _experiment.Batching.UnderWay : 0,
        RequestsCost = _experiment.Costs.RequestPerTransactionNs > 0,
        KeepsOrder = _experiment.Storage.Nonces == NonceRule.Ordered || _experiment.OwnApplication() is not null,
        HasSerialSection = _experiment.Costs.SerialNs(_validators.Count) > 0,
        Window = _window,
        CreditDelay = LoadWindows.CreditDelay(_origins.Count) * _experiment.Live.Slowdown,
        VerifyParallelism = Math.Min(_experiment.Deployment.CoresAtOnce(container), container.Threads),
        GainsFromSignatureGroups = _experiment.ChecksInGroups(),
    };
}
