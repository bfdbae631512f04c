using System.CommandLine;
using System.Text.Json.Nodes;
using Aurigraph.CommandLine.Arguments;
using Aurigraph.CommandLine.Execution;
using Aurigraph.CommandLine.Output;
using Aurigraph.Reports.Output;
using Aurigraph.Runs.Jobs;
using Aurigraph.Testbed.Hosts.Serving;
using Aurigraph.Testbed.Workers;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Commands;

/// <summary><c>worker --join HOST:PORT</c>: runs the jobs of commands that were started with <c>--cluster</c>.</summary>
internal static class WorkerCommand
{
    /// <summary>Creates the command.</summary>
    public static Command Create()
    {
        var join = new Option<string>("--join")
        {
            Description = "Address of the coordinator, which is the command that was started with --cluster.",
            HelpName = "HOST:PORT",
            Required = true,
        };
        var listen = new Option<string>("--listen")
        {
            Description = "The address at which other cluster members reach this worker. Default: a free port on the local address that " +
                "leads to the coordinator. With --as-host, the worker's nodes use this port and the following ports.",
            HelpName = "HOST:PORT",
        };
        var host = new Option<string>("--as-host")
        {
            Description = "Also lets live runs use this machine as the host with this ID in their scenarios. The worker then starts " +
                "nodes and writes files.",
            HelpName = "ID",
        };
        var folder = new Option<string>("--dir")
        {
            Description = "With --as-host: folder for the files of the nodes, on the disk to measure. Default: the current folder.",
            HelpName = "DIR",
        };
        Option<string> jobs = JobOptions.Jobs();
        Option<bool> json = CommonArguments.Json();
        var member = new ClusterOptions("a coordinator", Duration.FromSeconds(60));
        var command = new Command("worker",
            "Runs simulations for commands that were started with --cluster, such as `sweep`, `capacity` and `plan`. With --as-host, " +
            "also runs nodes for `run --live`.");
        ArgumentReading.Declare(command, [join, host, folder, jobs, listen, .. member.All, json], reading =>
        {
            JobOptions.Slots(reading, jobs);
            member.Check(reading);
            if (reading.Text(host) is { } id && !HostOffer.IsId(id))
                reading.Add(host, "the `id` of a host was expected: lower-case letters, digits and hyphens, such as h1");
            if (reading.Text(host) is null && reading.Text(folder) is not null)
                reading.Add(folder, "only a host writes files; add --as-host, or remove it");
        });
        command.SetAction(parsed =>
        {
            var reading = new ArgumentReading(parsed.CommandResult);
            var worker = new Worker(ClusterAddress.Read(join.Name, reading.Text(join)!), new LocalRunner(JobOptions.Slots(reading, jobs)),
                member.Read(reading, new ProgressDisplay()))
            {
                Listen = reading.Text(listen) is { } own ? ClusterAddress.Read(listen.Name, own) : null,
                Host = reading.Text(host) is { } id ? new HostOffer(id, reading.Text(folder) ?? ".") : null,
            };
            if (worker.Host is not null)
                AtomicFile.CreateWritableFolder(worker.Host.Folder);
            int code = Run(worker);
            if (reading.Flag(json))
            {
                Console.Out.Write(JsonText.Of(
                    new JsonObject { ["worker"] = worker.Name, ["jobs"] = worker.Completed, ["liveRuns"] = worker.Runs }));
                return code;
            }
            Terminal.Print($"Worker {worker.Name} completed {Counted.Of(worker.Completed, "job")}"
                + (worker.Host is null ? "." : $", and was host {worker.Host.Id} in {Counted.Of(worker.Runs, "live run")}."));
            return code;
        });
        return command;
    }

    private static int Run(Worker worker)
    {
        using var interrupt = new Interrupt();
        try
        {
            worker.RunAsync(interrupt.Token).GetAwaiter().GetResult();
            return ExitCode.Done;
        }
        catch (OperationCanceledException) when (interrupt.Token.IsCancellationRequested)
        {
            return ExitCode.Cancelled;
        }
    }
}
