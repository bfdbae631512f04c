using Aurigraph.Experiment;
using Aurigraph.Live.Nodes;
using Aurigraph.Live.Nodes.Orders;
using Aurigraph.Live.Runs;
using Aurigraph.Units;

namespace Aurigraph.Runs.Live;

/// <summary>Runs nodes of a scenario in this process until it is stopped.</summary>
public sealed record NodeProcess
{
    private const int PoolThreads = 16;

    /// <summary>The scenario.</summary>
    public required LoadedScenario Scenario { get; init; }

    /// <summary>The nodes to run.</summary>
    public required IReadOnlyList<NodeId> Nodes { get; init; }

    /// <summary>Folder for log and state. With several nodes, each has a subfolder with its name.</summary>
    public required string DataFolder { get; init; }

    /// <summary>Folder for the journal that reports of live runs are made from; null for none.</summary>
    public string? JournalFolder { get; init; }

    /// <summary>Whether the journal contains each message of the ordering protocol.</summary>
    public bool JournalsMessages { get; init; }

    /// <summary>Address to send metrics and traces to; null for none.</summary>
    public Uri? OtlpEndpoint { get; init; }

    /// <summary>Input with the commands of the parent process. The nodes stop when it ends. Null without a parent process.</summary>
    public Stream? Parent { get; init; }

    /// <summary>Receives log lines.</summary>
    public required Action<string> Log { get; init; }

    /// <summary>Runs the nodes.</summary>
    /// <param name="up">Called when all nodes are up.</param>
    /// <param name="cancellation">Stops the nodes.</param>
    /// <returns>Why a node stopped by itself; null if the nodes were stopped.</returns>
    public async Task<Exception?> RunAsync(Action up, CancellationToken cancellation)
    {
        ArgumentNullException.ThrowIfNull(up);
        // Actors, sockets and endpoints share the thread pool. It must not start too small, because it grows slowly when threads block.
        ThreadPool.SetMinThreads(PoolThreads, PoolThreads);
        if (Scenario.Experiment.Live.EmulateNetwork && Parent is null)
            Log($"The scenario's network is emulated, but only the nodes of this process share its bandwidths. {NetworkNotes.Limits}");
        var nodes = new List<LiveNode>();
        try
        {
            foreach (NodeId id in Nodes)
                nodes.Add(await LiveNode.StartAsync(OptionsOf(id)));
            up();
            var cancelled = Task.Delay(Timeout.Infinite, cancellation);
            Task stopped = Parent is null ? cancelled : Task.WhenAny(FollowAsync(Parent, nodes), cancelled);
            Task ended = await Task.WhenAny([stopped, .. nodes.Select(n => n.Broken)]);
            return ended == stopped ? null : await (Task<Exception>)ended;
        }
        finally
        {
            foreach (LiveNode node in nodes)
                await node.DisposeAsync();
        }
    }

    private LiveNodeOptions OptionsOf(NodeId id) => new()
    {
        // Without a parent process, no validator joins later.
        Experiment = Parent is null ? Scenario.Experiment with { Faults = [] } : Scenario.Experiment,
        Digest = ScenarioDigest.Of(Scenario.Reading.ResolvedYaml),
        Node = id,
        DataFolder = FolderOf(DataFolder, id),
        JournalFolder = JournalFolder is null ? null : FolderOf(JournalFolder, id),
        JournalsMessages = JournalsMessages,
        TakesFaults = Parent is not null,
        // The processes of a live run read the scenario from the run's own folder.
        BandwidthFile = Parent is null ? null : Path.ChangeExtension(Scenario.File, "bandwidths"),
        Version = ThisMachine.Version,
        OtlpEndpoint = OtlpEndpoint,
        Log = Log,
    };

    private string FolderOf(string folder, NodeId id) => Nodes.Count == 1 ? folder : Path.Combine(folder, id.ToString());

    /// <summary>Follows the commands of the parent process until it ends. It runs on its own thread, because reading blocks.</summary>
    private Task FollowAsync(Stream parent, IReadOnlyList<LiveNode> nodes) => Task.Factory.StartNew(
        () =>
        {
            using var input = new StreamReader(parent);
            while (input.ReadLine() is { } line)
            {
                if (NodeOrder.Read(line) is not { } order || order.Named.Except(Scenario.Experiment.Deployment.AllNodes).Any())
                {
                    Log($"standard input: '{line}' was not understood; an order of the live run was expected");
                    continue;
                }
                foreach (LiveNode node in nodes)
                    node.Obey(order);
            }
        },
        CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
}
