using System.CommandLine;
using Aurigraph.Calibration;
using Aurigraph.Calibration.Calibrating;
using Aurigraph.Calibration.Contracts;
using Aurigraph.Calibration.CostTables;
using Aurigraph.Calibration.Monitoring;
using Aurigraph.CommandLine.Arguments;
using Aurigraph.CommandLine.Execution;
using Aurigraph.CommandLine.Output;
using Aurigraph.Runs;
using Aurigraph.Scenarios.Costs;
using Aurigraph.Scenarios.Hosting;
using Aurigraph.Testbed;
using Aurigraph.Testbed.Hosts;
using Aurigraph.Testbed.Hosts.Serving;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Commands;

/// <summary><c>calibrate</c>: measures the costs of this machine, or of a running network, for cost tables.</summary>
internal static class CalibrateCommand
{
    private const string Description = """
        Measures the cost of a node's operations on this machine, in up to 10 minutes. It runs small reference networks on loopback.
        --out writes a cost table that scenarios use as `costs: FILE`.
        --quick takes 20 seconds and prints the `machine` factors, which scale the reference cost table to this machine.
        --prometheus fits the costs to the metrics of a running network instead, and writes a page next to the table to check the fit.
        """;

    /// <summary>Creates the command.</summary>
    public static Command Create()
    {
        var output = new Option<string>("--out")
        {
            Description = "File to write the cost table to. An existing cost table is replaced.",
            HelpName = "FILE",
        };
        var folder = new Option<string>("--dir")
        {
            Description = "Folder on the disk to measure. Temporary files there take up to 4 GB. Default: the current folder.",
            HelpName = "DIR",
        };
        var quick = new Option<bool>("--quick")
        {
            Description = "Prints only the `machine` factors, which scale the reference cost table to this machine.",
        };
        var json = new Option<bool>("--json") { Description = "Prints the measurements as JSON." };
        var ids = new Option<string>("--hosts")
        {
            Description = "With --cluster: the hosts to wait for, such as h1,h2,h3. Default: the hosts that join within 5 s of each other.",
            HelpName = "IDS",
        };
        var application = new Option<bool>("--application")
        {
            Description = "Times only the application of your own program, in seconds. The table of --out keeps its other costs.",
        };
        var minutes = new Option<string>("--minutes")
        {
            Description = $"Measures for about this long, {CalibrationEffort.UsualMinutes} to {CalibrationEffort.MinutesMax}. " +
                $"More time helps on a slow or shared machine. Default: {CalibrationEffort.UsualMinutes}.",
            HelpName = "N",
        };
        var command = new Command("calibrate", Description) { output, folder, quick, application, json, ids };
        ArgumentReading.Declare(command, [minutes], reading => EffortIn(reading, minutes));
        var hosts = new HostOptions(command, "Measures the machines of workers instead, and the latency and bandwidth between them", null);
        var monitoring = new MonitoringOptions(command, output, quick, folder, hosts.Cluster, application, minutes);
        command.Validators.Add(parsed =>
        {
            if (parsed.GetValue(quick) && parsed.GetResult(output) is not null)
                parsed.AddError("--out: --quick measures no cost table; remove one of the two.");
            if (parsed.GetValue(quick) && parsed.GetResult(folder) is not null)
                parsed.AddError("--dir: --quick does not measure the disk; remove one of the two.");
            if (parsed.GetValue(hosts.Cluster) && parsed.GetResult(folder) is not null)
                parsed.AddError($"--dir: each host measures the disk of its own folder; give --dir to `{ProgramName.Text} worker`.");
            if (parsed.GetValue(application)
                && (parsed.GetValue(quick) || parsed.GetValue(hosts.Cluster) || parsed.GetResult(folder) is not null))
                parsed.AddError("--application: it measures nothing else; remove --quick, --cluster and --dir.");
            if (parsed.GetResult(minutes) is not null
                && (parsed.GetValue(quick) || parsed.GetValue(hosts.Cluster) || parsed.GetValue(application)))
                parsed.AddError("--minutes: it is for a full calibration of this machine; remove --quick, --cluster and --application.");
            if (parsed.GetValue(ids) is { } named && (!parsed.GetValue(hosts.Cluster) || !named.Split(',').All(HostOffer.IsId)))
                parsed.AddError("--hosts: it needs --cluster, and IDs of hosts with commas between them, such as h1,h2,h3.");
        });
        command.SetAction(parsed => monitoring.Read(parsed) is { } request
            ? Guarded(interrupt => NetworkCalibration.Run(request, parsed.GetValue(json), interrupt))
            : parsed.GetValue(hosts.Cluster)
            ? Guarded(interrupt => OfCluster(() => hosts.Listen(parsed), parsed.GetValue(ids)?.Split(',').Distinct().ToArray(),
                parsed.GetValue(output), parsed.GetValue(quick), parsed.GetValue(json), interrupt))
            : parsed.GetValue(application)
            ? Guarded(interrupt => OfApplication(parsed.GetValue(output), parsed.GetValue(json), interrupt))
            : parsed.GetValue(quick)
            ? Guarded(interrupt => Quick(parsed.GetValue(json), interrupt))
            : Guarded(interrupt => Full(parsed.GetValue(output), parsed.GetValue(folder) ?? ".",
                EffortIn(new ArgumentReading(parsed.CommandResult), minutes), parsed.GetValue(json), interrupt)));
        return command;
    }

    private static CalibrationEffort EffortIn(ArgumentReading reading, Option minutes) => CalibrationEffort.Lasting(
        reading.Count(minutes, CalibrationEffort.MinutesMax, CalibrationEffort.UsualMinutes, min: CalibrationEffort.UsualMinutes));

    private static int Guarded(Func<CancellationToken, int> measure)
    {
        using var interrupt = new Interrupt();
        try
        {
            return measure(interrupt.Token);
        }
        catch (Exception problem) when (problem is CostTableTargetException or LiveRunException)
        {
            return Terminal.Refuse($"aurigraph-sim: {problem.Message}");
        }
        catch (MonitoringException problem)
        {
            return Terminal.Refuse(problem.Message.Split('\n').Select(line => $"aurigraph-sim: {line}"));
        }
        catch (OperationCanceledException)
        {
            Console.Error.WriteLine("aurigraph-sim: cancelled; an incomplete calibration is neither printed nor written.");
            return ExitCode.Cancelled;
        }
    }

    private static int Full(string? output, string folder, CalibrationEffort effort, bool json, CancellationToken interrupt)
    {
        CostTableTarget? target = output is null ? null : CostTableTarget.Checked(output);
        CostTableTarget.EnsureFolder(folder);
        var calibration = MachineCalibration.Run(ReferenceNetwork.All, effort, folder, new ProgressDisplay(), interrupt);
        CalibrationResult result = calibration.Result;
        CostTableContent table = calibration.Table(target?.TableName ?? CalibratedTable.DefaultName, ThisMachine.Environment);
        if (json)
            Console.Out.Write(CalibrationDocument.Text(result, table, folder, calibration.Notes, calibration.Warnings));
        else
            Terminal.Print([
                .. CalibrationText.Lines(result, table), .. CalibrationText.Facts(result), .. calibration.Notes,
                .. CalibrationText.Disk(result, folder), .. LinesOf(result.Application),
            ]);
        foreach (string warning in calibration.Warnings)
            Console.Error.WriteLine(warning);
        target?.Write(CalibratedTable.Text(table));
        return Written(target);
    }

    private static int OfApplication(string? output, bool json, CancellationToken interrupt)
    {
        if (HostedApplication.Current is not { } application)
            return Terminal.Refuse("aurigraph-sim: --application: this program has only the built-in application; " +
                "use the program that passes yours to AurigraphSim.RunAsync.");
        CostTableTarget? target = output is null ? null : CostTableTarget.Checked(output);
        ApplicationCosts costs = ApplicationCalibration.Run(application, target, interrupt);
        if (json)
            Console.Out.Write(CalibrationDocument.Text(costs));
        else
            Terminal.Print(LinesOf(costs));
        return Written(target);
    }

    private static string[] LinesOf(ApplicationCosts? costs) => costs?.ToYaml().TrimEnd().Split('\n') ?? [];

    private static int Written(CostTableTarget? target)
    {
        Terminal.Warn(target is null
            ? "No file was written. Use --out FILE to write a cost table for `costs: FILE`."
            : $"Written: {target.Path}; use it in a scenario as `costs: {target.AsPart}`.");
        return ExitCode.Done;
    }

    private static int OfCluster(
        Func<HostCluster> listen, string[]? ids, string? output, bool quick, bool json, CancellationToken interrupt)
    {
        CostTableTarget? target = output is null ? null : CostTableTarget.Checked(output);
        using HostCluster cluster = listen();
        ClusterCalibration measured = ClusterCalibration.RunAsync(cluster, ids, quick, interrupt).GetAwaiter().GetResult();
        if (json)
            Console.Out.Write(JsonText.Of(ClusterCalibrationText.Document(measured)));
        else
            Terminal.Print([.. ClusterCalibrationText.Keys(measured, target?.AsPart)]);
        Terminal.Warn([.. ClusterCalibrationText.Warnings(measured)]);
        if (target is not null && measured.Slowest is { Costs: { } costs, Machine: var slowest })
        {
            target.Write(CalibratedTable.Text(costs.Table(target.TableName, slowest.Environment)));
            Terminal.Warn($"Written: {target.Path}, the costs of host {slowest.Id}.");
        }
        return ExitCode.Done;
    }

    private static int Quick(bool json, CancellationToken interrupt)
    {
        MeasuredMachine factors;
        CostTableContent reference = CostTableFile.Reference;
        using (var progress = new CalibrationProgressLine(new ProgressDisplay()))
            factors = MachineComparison.Run(reference.Kernel, MachineComparison.UsualTime, progress.Show, interrupt);
        if (json)
            Console.Out.Write(CalibrationDocument.Text(factors, reference));
        else
            Terminal.Print(CalibrationText.Lines(factors, reference));
        return ExitCode.Done;
    }
}
