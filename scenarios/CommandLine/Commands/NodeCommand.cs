using System.CommandLine;
using Aurigraph.CommandLine.Arguments;
using Aurigraph.CommandLine.Execution;
using Aurigraph.CommandLine.Output;
using Aurigraph.Experiment;
using Aurigraph.Live.Nodes;
using Aurigraph.Runs;
using Aurigraph.Storage;
using Aurigraph.Testbed;
using Aurigraph.Testbed.Processes;
using Aurigraph.Testbed.Sessions;
using Aurigraph.Units;
using Microsoft.Extensions.Logging;

namespace Aurigraph.CommandLine.Commands;

/// <summary><c>node --config FILE --id NODE</c>: runs nodes of a scenario on this machine until it is stopped.</summary>
internal static class NodeCommand
{
    /// <summary>Creates the command.</summary>
    public static Command Create()
    {
        var config = new Option<string>("--config")
        {
            Description = "The scenario file. The files on all machines must describe the same network.",
            HelpName = "FILE",
            Required = true,
        };
        var id = new Option<string[]>("--id")
        {
            Description = "A node to run, such as validator-3. Can be repeated.",
            HelpName = "NODE",
            Required = true,
            AllowMultipleArgumentsPerToken = true,
        };
        var data = new Option<string>("--data")
        {
            Description = "Folder for the node's log and state. With several nodes, each node has a subfolder with its name.",
            HelpName = "DIR",
            DefaultValueFactory = _ => "data",
        };
        var journal = new Option<string?>("--journal")
        {
            Description = "Folder for the journal that reports of live runs are made from.",
            HelpName = "DIR",
        };
        var messages = new Option<bool>("--journal-messages")
        {
            Description = "With --journal: also keeps each message of the ordering protocol.",
        };
        var otlp = new Option<string?>("--otlp")
        {
            Description = "Address to send metrics and traces to with the OpenTelemetry protocol, such as http://127.0.0.1:4318.",
            HelpName = "URL",
        };
        var parent = new Option<bool>("--with-parent")
        {
            Description = "Stops when standard input ends, which happens when the parent process ends.",
        };
        var runFolder = new Option<string?>("--run-folder")
        {
            Description = "Used by `run --live`: starts and stops the nodes on commands from standard input, and keeps their files " +
                "in this folder.",
            HelpName = "DIR",
        };
        var verify = new Option<bool>("--verify")
        {
            Description = "Checks the data of stopped nodes instead of starting them. Reports any damage, and then fails with exit code 3.",
        };
        Option<string[]> set = CommonArguments.Set();
        Option<bool> json = CommonArguments.Json("Reports as JSON that the nodes are up, or what --verify found.");
        var command = new Command("node", "Runs nodes of a scenario on real sockets, disks and clocks.")
        {
            config, id, data, journal, messages, otlp, parent, runFolder, verify, set, json,
        };
        var slowdown = new SlowdownOption(takesAuto: false);
        slowdown.AddTo(command);
        var log = new NodeLogOptions();
        log.AddTo(command);
        command.SetAction(parsed =>
        {
            string? run = parsed.GetValue(runFolder);
            // The ledger of a live run is always new, and ends with the run.
            bool joins = run is null && !parsed.GetValue(verify);
            if (NetworkScenario.Load(parsed.GetValue(config)!, [.. parsed.GetValue(set) ?? [], .. slowdown.Overrides(parsed)],
                stated => FindLedger(stated, parsed.GetValue(id)!, parsed.GetValue(data)!, asksPeers: joins))
                is not { Scenario: var scenario, Exists: var exists })
                return ExitCode.Usage;
            if (Problem(scenario, parsed.GetValue(id)!, parsed.GetValue(otlp), parsed.GetValue(verify)) is { } problem)
                return Terminal.Refuse($"aurigraph-sim: {problem}");
            if (joins && !exists && OpenNetwork(scenario.Experiment) is { } open)
                return Terminal.Refuse($"aurigraph-sim: {scenario.File}: {open}");
            NodeId[] named = [.. parsed.GetValue(id)!.Select(i => NodeOf(scenario, i)!.Value).Distinct()];
            if (parsed.GetValue(verify))
            {
                return run is null
                    ? NodeVerdicts.Print(scenario.Experiment, named, parsed.GetValue(data)!, parsed.GetValue(json))
                    : Terminal.Refuse("aurigraph-sim: --verify does not read --run-folder; name the data folder with --data.");
            }
            using ILoggerFactory logs = log.Open(parsed, parsed.GetValue(json));
            var nodes = new NodeProcess
            {
                Scenario = scenario,
                Nodes = named,
                DataFolder = parsed.GetValue(data)!,
                JournalFolder = parsed.GetValue(journal),
                JournalsMessages = parsed.GetValue(messages),
                OtlpEndpoint = parsed.GetValue(otlp) is { } url ? new Uri(url) : null,
                Parent = parsed.GetValue(parent) || run is not null ? Console.OpenStandardInput() : null,
                OwnsProcess = ThisProcess.IsProgram,
                Logs = logs,
            };
            return run is null ? Run(nodes, parsed.GetValue(json) ? """{ "up": true }""" : "up") : RunAsOrdered(nodes, run);
        });
        return command;
    }

    /// <summary>Looks in the folders of the nodes, and asks the other validators only if those are new.</summary>
    private static NonceRule? FindLedger(ExperimentDefinition experiment, string[] ids, string data, bool asksPeers)
    {
        NodeId[] own = [.. ids.Select(id => NodeId.TryParse(id, out NodeId node) ? node : NodeId.None).Distinct()];
        IEnumerable<NodeAddress> validators =
            experiment.Deployment.Nodes(NodeRole.Validator).Except(own).Select(new AddressBook(experiment).Peers);
        return LedgerSearch.InFolders(own.Select(node => NodeProcess.FolderOf(data, node, own.Length)))
            ?? (asksPeers ? LedgerSearch.AmongAsync(experiment.Live, validators).GetAwaiter().GetResult() : null);
    }

    /// <summary>A node without the secret of its cluster refuses to start by itself, also in a network that exists.</summary>
    private static string? OpenNetwork(ExperimentDefinition experiment) =>
        experiment.Live.ExposureOf("nodes") is null && NetworkExposure.Of(experiment)?.Refusal is { } refusal
            ? $"{refusal} If the network exists, start this node while one of its validators runs." : null;

    private static string? Problem(LoadedScenario scenario, string[] ids, string? otlp, bool onlyReads)
    {
        if (ids.FirstOrDefault(id => NodeOf(scenario, id) is null) is { } unknown)
            return $"--id: '{unknown}' is not a node of {scenario.File}; " +
                $"name one such as {scenario.Experiment.Deployment.AllNodes.First()}.";
        if (otlp is not null && !Uri.TryCreate(otlp, UriKind.Absolute, out _))
            return $"--otlp: '{otlp}' is not a URL; write one such as http://127.0.0.1:4318.";
        if (LiveSupport.OfAccountSecret(scenario.Experiment).FirstOrDefault() is { } unusable)
            return $"{scenario.File}: {unusable}";
        return !onlyReads && LiveSupport.OfNodes(scenario.Experiment).FirstOrDefault() is { } unsupported
            ? $"{scenario.File}: {unsupported}" : null;
    }

    private static NodeId? NodeOf(LoadedScenario scenario, string id) =>
        NodeId.TryParse(id, out NodeId node) && scenario.Experiment.Deployment.AllNodes.Contains(node) ? node : null;

    private static int RunAsOrdered(NodeProcess nodes, string folder)
    {
        using var interrupt = new Interrupt(ignoresCtrlC: true);
        nodes.RunAsOrderedAsync(new RunFolder(folder), Console.Out.WriteLine, interrupt.Token).GetAwaiter().GetResult();
        return ExitCode.Done;
    }

    private static int Run(NodeProcess nodes, string upLine)
    {
        using var interrupt = new Interrupt();
        try
        {
            Exception? cause = nodes.RunAsync(() => Console.Out.WriteLine(upLine), interrupt.Token).GetAwaiter().GetResult();
            return cause switch
            {
                null => ExitCode.Done,
                StoreFailedException => ExitCode.Internal,
                StorageException => ExitCode.Usage,
                _ => ExitCode.Violation,
            };
        }
        catch (Exception problem) when (NodeHost.IsRefusal(problem))
        {
            return ExitCode.Usage; // The log has the cause and the remedy.
        }
    }
}
