using System.CommandLine;
using System.Security.Cryptography;
using Aurigraph.CommandLine.Arguments;
using Aurigraph.CommandLine.Execution;
using Aurigraph.CommandLine.Output;
using Aurigraph.Experiment;
using Aurigraph.Live.Load;
using Aurigraph.Live.Network;
using Aurigraph.Live.Nodes;
using Aurigraph.Reports.Output;
using Aurigraph.Testbed.Driving;
using Aurigraph.Testbed.Sessions;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Commands;

/// <summary><c>drive FILE --target ...</c>: sends the load of a scenario to nodes that run elsewhere.</summary>
internal static class DriveCommand
{
    private static readonly Duration ForMin = Duration.FromMilliseconds(100);
    private static readonly Duration ForMax = Duration.FromSeconds(86_400);

    /// <summary>Creates the command.</summary>
    public static Command Create()
    {
        Argument<string> file = CommonArguments.File();
        var target = new Option<string[]>("--target")
        {
            Description = "Addresses at which the nodes that accept transactions listen for load drivers. List them in the same order as " +
                "in the scenario, or name each node, as in business-1=host:port.",
            HelpName = "host:port[,host:port...]",
            Required = true,
        };
        var time = new Option<string?>("--for")
        {
            Description = "Length of the load after the warm-up, in real time, for example 30s. Default: the duration of the scenario.",
            HelpName = "TIME",
        };
        var number = new Option<string?>("--driver")
        {
            Description = "Number of this driver, from 1 to 16383. It must be unique among the drivers of the network. Default: random.",
            HelpName = "N",
        };
        Option<string> output = CommonArguments.Output("Results are written to DIR/<name>-drive/drive.json.");
        var json = new Option<bool>("--json") { Description = "Prints only drive.json to standard output." };
        Option<string[]> set = CommonArguments.Set();
        Option<ulong?> seed = CommonArguments.Seed();
        var command = new Command("drive", "Sends the load of a scenario from this machine to nodes that run elsewhere.")
        {
            file, target, time, number, output, json, set, seed,
        };
        var slowdown = new SlowdownOption(takesAuto: false);
        slowdown.AddTo(command);
        command.Validators.Add(parsed =>
        {
            var reading = new ArgumentReading(parsed);
            Read(reading, time, number);
            foreach (string error in reading.Errors)
                parsed.AddError(error);
        });
        command.SetAction(parsed =>
        {
            (Duration? window, uint driver) = Read(new ArgumentReading(parsed.CommandResult), time, number);
            string[] changes = [.. parsed.GetValue(set) ?? [], .. slowdown.Overrides(parsed)];
            if (NetworkScenario.Load(parsed.GetValue(file)!, CommonArguments.Overrides(changes, parsed.GetValue(seed)),
                stated => FindLedger(stated, parsed.GetValue(target)!)) is not { Scenario: var scenario })
                return ExitCode.Usage;
            IEnumerable<string> ofLoad = LiveSupport.OfRunningNodes(scenario.Experiment).Select(error => $"{scenario.File}: {error}");
            string[] refusals = [.. LiveSession.Refusals(scenario), .. ofLoad];
            if (refusals.Length > 0)
                return Terminal.Refuse(refusals);
            (IReadOnlyDictionary<NodeId, NodeAddress>? targets, string error) = TargetsOf(scenario.Experiment, parsed.GetValue(target)!);
            return targets is null
                ? Terminal.Refuse($"aurigraph-sim: --target {error}.")
                : Run(new DriveRequest(scenario, targets, window, driver), parsed.GetValue(output)!, parsed.GetValue(json));
        });
        return command;
    }

    private static (IReadOnlyDictionary<NodeId, NodeAddress>? Targets, string Error) TargetsOf(
        ExperimentDefinition experiment, string[] stated) =>
        DriveTargets.Read([.. experiment.Deployment.Nodes(experiment.Workload.SubmitTo)], stated);

    private static NonceRule? FindLedger(ExperimentDefinition experiment, string[] stated) =>
        LedgerSearch.AmongAsync(experiment.Live, TargetsOf(experiment, stated).Targets?.Values ?? []).GetAwaiter().GetResult();

    private static (Duration? Window, uint Driver) Read(ArgumentReading reading, Option<string?> time, Option<string?> number)
    {
        Duration? window = reading.Text(time) is null ? null : reading.Time(time, ForMin);
        if (window < ForMin || window > ForMax)
            reading.Add(time, "a time from 100ms to 24h was expected, for example --for 30s");
        ulong driver = reading.Text(number) is null ? 0
            : reading.Whole(number, DriveRequest.Drivers - 1, 1, $"from 1 to {DriveRequest.Drivers - 1}");
        if (driver == 0 && reading.Text(number) is not null && !reading.IsInvalid(number))
            reading.Add(number, "a whole number from 1 to 16383 was expected, for example --driver 1");
        return (window, driver == 0 ? (uint)RandomNumberGenerator.GetInt32(1, DriveRequest.Drivers) : (uint)driver);
    }

    private static int Run(DriveRequest order, string output, bool json)
    {
        string folder = Path.Combine(output, $"{order.Scenario.Experiment.Name}-drive");
        try
        {
            ResultFolder.EnsureWritable(folder, DriveDocument.Path);
            using var interrupt = new Interrupt();
            (DriverFigures figures, bool partial) =
                DriveSession.RunAsync(order, new ProgressDisplay(), interrupt.Token).GetAwaiter().GetResult();
            string document = DriveDocument.Text(order, figures, partial);
            ResultFolder.Write(folder, DriveDocument.Path, [(DriveDocument.Path, document)]);
            if (json)
                Console.Out.Write(document);
            else
                Terminal.Print(DriveReport.Of(order, figures, partial, Path.Combine(folder, DriveDocument.Path)));
            return partial ? ExitCode.Cancelled : figures.Acknowledged > 0 ? ExitCode.Done : ExitCode.Failed;
        }
        catch (ConnectionException problem)
        {
            return Terminal.Refuse($"aurigraph-sim: --target: {problem.Message}. " +
                $"Start a node of this scenario there with `{ProgramName.Text} node`, or correct the address. " +
                "The port for drivers is the second of the node's three. " +
                "For the nodes of a rollout, run this command in its folder with its scenario.yaml, which names their credentials.");
        }
        catch (Exception problem) when (problem is ReportFolderException or CertificateException or ClusterSecretException)
        {
            return Terminal.Refuse($"aurigraph-sim: {problem.Message}");
        }
    }
}
