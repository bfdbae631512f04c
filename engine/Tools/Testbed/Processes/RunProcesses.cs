using System.Diagnostics;
using Aurigraph.Experiment;
using Aurigraph.Live.Logging;
using Aurigraph.Live.Nodes;
using Aurigraph.Testbed.Budgets;
using Aurigraph.Units;
using Microsoft.Extensions.Logging;

namespace Aurigraph.Testbed.Processes;

/// <summary>Prepares the processes of a live run on this machine, in the shape of the deployment: one for each container, or one for each
/// node. None runs yet.</summary>
internal sealed class RunProcesses
{
    /// <summary>A guess of the slowest pace at which all nodes of a machine together write the records of a set-up.</summary>
    private const double SetUpBytesPerSecond = 10e6;

    /// <summary>Time for a node to start, for every eight nodes that start on one core at the same time.</summary>
    private static readonly TimeSpan StartTime = TimeSpan.FromSeconds(90);

    private readonly List<string> _logs = [];

    public RunProcesses(LiveRunOptions options, IReadOnlyList<Container> containers, ContainerBudgets budgets)
    {
        Folder = new RunFolder(options.WorkFolder);
        All = options.Command is { } program
            ? [.. containers.SelectMany(c => ProcessBudget.ProcessesOf(c).Select(nodes => Child(options, program, c, nodes, budgets)))]
            : [Own(options, [.. containers.SelectMany(c => c.Nodes).Order()])];
    }

    /// <summary>The processes.</summary>
    public IReadOnlyList<INodeProcess> All { get; }

    /// <summary>The files with the output of the processes that have been launched.</summary>
    public IReadOnlyList<string> Logs => [.. _logs.Where(File.Exists)];

    private RunFolder Folder { get; }

    /// <summary>How long a node may take to come up, while all others start too.</summary>
    internal static TimeSpan StartTimeoutOf(ExperimentDefinition experiment)
    {
        NodeId[] nodes = [.. experiment.Deployment.AllNodes];
        double setUpBytes = (double)experiment.SetUp.RecordBytes * nodes.Count(node => node.Role != NodeRole.Slim);
        // A restarted node reads its files from the slowed disk. We guess that this takes two seconds at full speed.
        var slowedReads = TimeSpan.FromSeconds(2 * (experiment.Live.HardwareSlowdown - 1));
        return (StartTime * Math.Max(1, nodes.Length / (8.0 * Environment.ProcessorCount))) + slowedReads
            + TimeSpan.FromSeconds(Math.Min(setUpBytes / SetUpBytesPerSecond, TimeSpan.SecondsPerDay));
    }

    private OwnProcess Own(LiveRunOptions options, IReadOnlyList<NodeId> nodes) => new(new NodeHostOptions
    {
        Experiment = options.Experiment,
        Digest = options.Digest,
        Nodes = nodes,
        DataFolder = Folder.DataOf,
        JournalFolder = Folder.JournalOf,
        EndsWithNetwork = true,
        JournalsMessages = options.JournalsMessages,
        TakesFaults = true,
        Version = options.Identity.Version,
        Logs = NodeLogs.To(options.Log, LogLevel.Warning),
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
            Container = container,
            Command = program with
            {
                Arguments =
                [
                    .. program.Arguments, "node", "--config", options.ScenarioFile, .. nodes.SelectMany(n => (string[])["--id", $"{n}"]),
                    "--run-folder", Folder.Root, .. options.JournalsMessages ? ["--journal-messages"] : Array.Empty<string>(),
                ],
            },
            LogFile = Folder.LogOf(name),
            StartTimeout = StartTimeoutOf(options.Experiment),
            Processors = options.Experiment.Live.EmulateHardware ? container.WholeCores : null,
            KeepsCompiler = options.Experiment.Live.EmulateHardware,
            MemoryLimit = container.Memory,
            Launched = process => Enter(budgets, container, process),
            WasKilledForMemory = () => budgets.MemoryKills().GetValueOrDefault(container.Id) > 0,
        });
    }

    private static void Enter(ContainerBudgets budgets, Container container, Process process)
    {
        try
        {
            budgets.Enter(container.Id, process);
        }
        catch (IOException) when (process.HasExited)
        {
            // The start of its nodes reports why it has ended.
        }
    }
}
