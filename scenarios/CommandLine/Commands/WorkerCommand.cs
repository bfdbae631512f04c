using System.CommandLine;
using System.Text.Json.Nodes;
using Aurigraph.CommandLine.Arguments;
using Aurigraph.CommandLine.Execution;
using Aurigraph.CommandLine.Output;
using Aurigraph.Runs.Jobs;
using Aurigraph.Runs.Workers;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Commands;

/// <summary><c>worker --join HOST:PORT</c>: runs the jobs of commands that were started with <c>--cluster</c>.</summary>
internal static class WorkerCommand
{
    /// <summary>Creates the command.</summary>
    public static Command Create()
    {
        var join = new Option<string>("--join") { Description = "Address of the coordinator.", HelpName = "HOST:PORT", Required = true };
        var listen = new Option<string>("--listen")
        {
            Description = "Where the other members reach this worker. Default: a free port of the address that leads to the coordinator.",
            HelpName = "HOST:PORT",
        };
        Option<string> jobs = JobOptions.Jobs();
        Option<bool> json = CommonArguments.Json();
        var member = new ClusterOptions("a coordinator", Duration.FromSeconds(60));
        var command = new Command("worker", "Simulates for commands that run with --cluster, such as `sweep`, `capacity` and `plan`.");
        ArgumentReading.Declare(command, [join, jobs, listen, .. member.All, json], reading =>
        {
            JobOptions.Slots(reading, jobs);
            member.Check(reading);
        });
        command.SetAction(parsed =>
        {
            var reading = new ArgumentReading(parsed.CommandResult);
            var worker = new Worker(ClusterAddress.Read(join.Name, reading.Text(join)!), new LocalRunner(JobOptions.Slots(reading, jobs)),
                member.Read(reading, new ProgressDisplay()))
            {
                Listen = reading.Text(listen) is { } own ? ClusterAddress.Read(listen.Name, own) : null,
            };
            int code = Run(worker);
            if (reading.Flag(json))
                Console.Out.Write(JsonText.Of(new JsonObject { ["worker"] = worker.Name, ["jobs"] = worker.Completed }));
            else
                Terminal.Print($"Worker {worker.Name} completed {Counted.Of(worker.Completed, "job")}.");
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
