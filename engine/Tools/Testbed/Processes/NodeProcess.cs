using Aurigraph.Experiment;
using Aurigraph.Live.Logging;
using Aurigraph.Live.Network.Agreement;
using Aurigraph.Live.Nodes;
using Aurigraph.Live.Nodes.Orders;
using Aurigraph.Runs;
using Aurigraph.Testbed.Faults;
using Aurigraph.Units;
using Microsoft.Extensions.Logging;

namespace Aurigraph.Testbed.Processes;

/// <summary>Runs nodes of a scenario in this process until it is stopped.</summary>
public sealed record NodeProcess
{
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

    /// <summary>Whether the process runs nothing else, so that the nodes may limit its memory.</summary>
    public bool OwnsProcess { get; init; }

    /// <summary>The log. It also says why a node does not start, or stops by itself.</summary>
    public required ILoggerFactory Logs { get; init; }

    /// <summary>The folder of a node in a process that runs some number of nodes.</summary>
    public static string FolderOf(string folder, NodeId id, int nodes) => nodes == 1 ? folder : Path.Combine(folder, id.ToString());

    /// <summary>Runs all nodes. If one of them cannot continue, all stop. See <see cref="NodeHost.StartAsync"/> for the errors.</summary>
    /// <param name="up">Called when all nodes are up.</param>
    /// <param name="cancellation">Stops the nodes.</param>
    /// <returns>Why a node stopped by itself; null if the nodes were stopped.</returns>
    public async Task<Exception?> RunAsync(Action up, CancellationToken cancellation)
    {
        ArgumentNullException.ThrowIfNull(up);
        if (Scenario.Experiment.Live.EmulateNetwork && Parent is null)
        {
            Logs.For(Nodes).Warn(
                $"The scenario's network is emulated, but only the nodes of this process share its bandwidths. {NetworkNotes.Limits}");
        }
        var broken = new TaskCompletionSource<Exception>(TaskCreationOptions.RunContinuationsAsynchronously);
        await using var host = new NodeHost(Options() with { Broken = (_, cause) => broken.TrySetResult(cause) });
        foreach (NodeId node in Nodes)
            await host.StartAsync(node);
        if (Scenario.Experiment.Storage.Nonces == NonceRule.Any)
            Logs.For(Nodes).Warn("The ledger has `storage.nonces: any`, so a transfer that is sent again can be paid again.");
        if (NetworkExposure.Of(Scenario.Experiment) is { } exposure)
            Logs.For(Nodes).Warn(exposure.Warning);
        up();
        Task stopped = FollowAsync(line => ObeyAll(host, line), cancellation);
        return await Task.WhenAny(stopped, broken.Task) == stopped ? null : await broken.Task;
    }

    /// <summary>Runs the nodes as the live run in the parent process orders: see <see cref="RunLines"/>.</summary>
    /// <param name="folder">The folder of the run. It replaces the folders for data and journals.</param>
    /// <param name="answer">Writes a line to the run.</param>
    /// <param name="cancellation">Stops the nodes.</param>
    public async Task RunAsOrderedAsync(RunFolder folder, Action<string> answer, CancellationToken cancellation)
    {
        NodeHostOptions options = Options() with { DataFolder = folder.DataOf, JournalFolder = folder.JournalOf, EndsWithNetwork = true };
        await using var nodes = new OrderedNodes(options, answer);
        await await Task.WhenAny(FollowAsync(nodes.Take, cancellation), nodes.Failure);
    }

    private NodeHostOptions Options() => new()
    {
        // Without a parent process, no validator joins later.
        Experiment = Parent is null ? Scenario.Experiment with { Faults = [] } : Scenario.Experiment,
        Digest = NetworkTerms.DigestOf(Scenario.Experiment),
        Nodes = Nodes,
        DataFolder = node => FolderOf(DataFolder, node, Nodes.Count),
        JournalFolder = JournalFolder is { } journals ? node => FolderOf(journals, node, Nodes.Count) : null,
        JournalsMessages = JournalsMessages,
        TakesFaults = Parent is not null,
        // The processes of a live run read the scenario from the run's own folder.
        BandwidthFile = Parent is null ? null : Path.ChangeExtension(Scenario.File, "bandwidths"),
        OwnsProcess = OwnsProcess,
        Version = ThisMachine.Version,
        OtlpEndpoint = OtlpEndpoint,
        Logs = Logs,
    };

    private bool ObeyAll(NodeHost host, string line)
    {
        if (NodeOrder.Read(line) is not { } order || order.Named.Except(Scenario.Experiment.Deployment.AllNodes).Any())
            return false;
        foreach (NodeId node in Nodes)
            host.Obey(node, order);
        return true;
    }

    /// <summary>Follows the lines of the parent process until it ends or the nodes are stopped. It blocks a thread.</summary>
    /// <param name="take">Carries out a line; false if it is not understood.</param>
    /// <param name="cancellation">Stops the nodes.</param>
    private Task FollowAsync(Func<string, bool> take, CancellationToken cancellation)
    {
        var cancelled = Task.Delay(Timeout.Infinite, cancellation);
        return Parent is not { } parent ? cancelled : Task.WhenAny(cancelled, Task.Factory.StartNew(
            () =>
            {
                using var input = new StreamReader(parent);
                while (input.ReadLine() is { } line)
                {
                    if (!take(line))
                        Logs.For(Nodes).Warn($"standard input: '{line}' was not understood; an order of the live run was expected");
                }
            },
            CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default));
    }
}
