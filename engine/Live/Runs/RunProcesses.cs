using System.Diagnostics;
using Aurigraph.Experiment;
using Aurigraph.Live.Budgets;
using Aurigraph.Live.Nodes;
using Aurigraph.Units;

namespace Aurigraph.Live.Runs;

/// <summary>The processes of a live run, in the shape of the deployment: one for each container, or one for each node.</summary>
internal sealed class RunProcesses : IAsyncDisposable
{
    /// <summary>Time for a node to start, for every eight nodes that start on one core at the same time.</summary>
    private static readonly TimeSpan StartTime = TimeSpan.FromSeconds(90);

    private readonly List<INodeProcess> _all = [];
    private readonly SortedDictionary<NodeId, INodeProcess> _byNode = [];
    private readonly List<string> _logs = [];

    /// <summary>Prepares the processes. None runs yet.</summary>
    public RunProcesses(LiveRunOptions options, ContainerBudgets budgets)
    {
        Folder = new RunFolder(options.WorkFolder);
        if (options.Command is { } program)
        {
            foreach (Container container in options.Experiment.Deployment.Containers)
                _all.AddRange(ProcessBudget.ProcessesOf(container).Select(nodes => Child(options, program, container, nodes, budgets)));
        }
        else
        {
            _all.Add(Own(options));
        }
        foreach (INodeProcess process in _all)
        {
            foreach (NodeId node in process.Nodes)
                _byNode.Add(node, process);
        }
    }

    /// <summary>Where the nodes keep their files.</summary>
    public RunFolder Folder { get; }

    /// <summary>All nodes, in order.</summary>
    public IEnumerable<NodeId> Nodes => _byNode.Keys;

    /// <summary>The files with the output of the processes that have been launched.</summary>
    public IReadOnlyList<string> Logs => [.. _logs.Where(File.Exists)];

    /// <summary>The process of a node.</summary>
    public INodeProcess Of(NodeId node) => _byNode[node];

    /// <summary>Whether a node runs, or is being started.</summary>
    public bool IsUp(NodeId node) => Of(node).IsUp(node);

    /// <summary>Starts nodes at the same time, and fails as soon as one of them does.</summary>
    /// <exception cref="LiveRunException">A node did not start.</exception>
    public async Task StartAsync(IEnumerable<NodeId> nodes, CancellationToken cancellation)
    {
        Task<bool>[] starts = [.. nodes.Select(n => Of(n).StartAsync(n, cancellation))];
        await foreach (Task<bool> start in Task.WhenEach(starts).ConfigureAwait(false))
            await start.ConfigureAwait(false);
    }

    /// <inheritdoc cref="INodeProcess.KillAsync"/>
    public Task KillAsync(IEnumerable<NodeId> nodes) => Task.WhenAll(nodes.GroupBy(Of).Select(g => g.Key.KillAsync([.. g])));

    /// <inheritdoc cref="INodeProcess.Pause"/>
    public Action Pause(IEnumerable<NodeId> nodes)
    {
        Action[] ends = [.. nodes.GroupBy(Of).Select(g => g.Key.Pause([.. g]))];
        return () => Array.ForEach(ends, end => end());
    }

    /// <inheritdoc cref="INodeProcess.StopAsync"/>
    public Task StopAsync() => Task.WhenAll(_all.Select(p => p.StopAsync()));

    /// <summary>Kills what still runs.</summary>
    public async ValueTask DisposeAsync() => await Task.WhenAll(_all.Select(p => p.DisposeAsync().AsTask())).ConfigureAwait(false);

    private OwnProcess Own(LiveRunOptions options) => new(new NodeHostOptions
    {
        Experiment = options.Experiment,
        Digest = options.Digest,
        Nodes = [.. options.Experiment.Deployment.AllNodes],
        DataFolder = Folder.DataOf,
        JournalFolder = Folder.JournalOf,
        JournalsMessages = options.JournalsMessages,
        TakesFaults = true,
        Version = options.Identity.Version,
        Log = options.Log,
    });

    private ChildProcess Child(
        LiveRunOptions options, ProgramCommand program, Container container, IReadOnlyList<NodeId> nodes, ContainerBudgets budgets)
    {
        string name = nodes.Count == 1 ? nodes[0].ToString() : container.Id;
        _logs.Add(Folder.LogOf(name));
        return new ChildProcess(new ChildProcessOptions
        {
            Name = name,
            Nodes = nodes,
            Command = program with
            {
                Arguments =
                [
                    .. program.Arguments, "node", "--config", options.ScenarioFile, .. nodes.SelectMany(n => (string[])["--id", $"{n}"]),
                    "--run-folder", Folder.Root, .. options.JournalsMessages ? ["--journal-messages"] : Array.Empty<string>(),
                ],
            },
            LogFile = Folder.LogOf(name),
            StartTimeout = StartTime * Math.Max(1, options.Experiment.Deployment.AllNodes.Count() / (8.0 * Environment.ProcessorCount)),
            MemoryLimit = container.Memory,
            Launched = process => Enter(budgets, container, process),
            WasKilledForMemory = () => budgets.MemoryKills().GetValueOrDefault(container.Id) > 0,
        });
    }

    private static void Enter(ContainerBudgets budgets, Container container, Process process)
    {
        try
        {
            budgets.Enter(container.Id, process.Id);
        }
        catch (IOException) when (process.HasExited)
        {
            // The start of its nodes reports why it has ended.
        }
    }
}
