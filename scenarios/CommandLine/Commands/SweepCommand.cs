using System.CommandLine;
using Aurigraph.CommandLine.Arguments;
using Aurigraph.CommandLine.Execution;
using Aurigraph.CommandLine.Output;
using Aurigraph.Experiment.Sweeps;
using Aurigraph.Reports.Output;
using Aurigraph.Reports.Sweeps;
using Aurigraph.Scenarios.Sweeps;
using Aurigraph.Studies.Sweeps;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Commands;

/// <summary><c>sweep FILE</c>: runs a scenario with many values and seeds.</summary>
internal static class SweepCommand
{
    /// <summary>Most runs without <c>--force</c>.</summary>
    private const int RunsMax = 1_000;

    /// <summary>Creates the command.</summary>
    public static Command Create()
    {
        var file = new Argument<string>("FILE") { Description = "A sweep file; see docs/reference/results.md#sweeps." };
        Option<string> output = CommonArguments.Output("Results are written to DIR/<name>/.");
        Option<bool> json = CommonArguments.Json("Prints only sweep.json to standard output.");
        var force = new Option<bool>("--force")
        {
            Description = $"Allows more than {RunsMax} runs, up to {SweepReader.RunsMax}, even if they are estimated to need " +
                "too much memory.",
        };
        var command = new Command("sweep", "Runs a scenario with many settings and seeds, and shows how they affect the results.")
        {
            file, output, json, force,
        };
        var jobs = new JobOptions(command);
        command.SetAction(parsed =>
        {
            string results = parsed.GetValue(output)!;
            JobPlace place = jobs.Read(parsed, results, alwaysCaches: true);
            SweepReading reading = SweepReader.Read(parsed.GetValue(file)!, parsed.GetValue(force) ? SweepReader.RunsMax : RunsMax);
            if (!reading.IsValid)
                return Terminal.Refuse(
                    [.. reading.Errors.Select(e => e.ToString()), $"{Counted.Of(reading.Errors.Count, "error")}; nothing was run."]);
            return place.WithinMemory(reading.Plan.PeakMemory, parsed.GetValue(force)) is not { } fitting ? ExitCode.Usage
                : Run(reading.Plan, fitting, Path.Combine(results, reading.Plan.Name), parsed.GetValue(json));
        });
        return command;
    }

    private static int Run(SweepPlan plan, JobPlace place, string folder, bool json)
    {
        using var interrupt = new Interrupt();
        SweepResult result;
        try
        {
            SweepReport.EnsureWritable(folder);
            place.EnsureCacheOutside(folder);
            result = place.Run(runner => SweepExecution.RunAsync(plan, runner, place.Display, interrupt.Token).GetAwaiter().GetResult());
            if (result.Runs.Count == 0)
            {
                Terminal.Warn("aurigraph-sim: cancelled before any run was finished; no report was written.");
                return ExitCode.Cancelled;
            }
            SweepReport.Write(folder, result);
        }
        catch (ReportFolderException problem)
        {
            return Terminal.Refuse($"aurigraph-sim: {problem.Message}");
        }
        int code = result.Unsafe.Count > 0 ? ExitCode.Violation
            : result.IsPartial ? ExitCode.Cancelled : result.Failed > 0 ? ExitCode.Failed : ExitCode.Done;
        if (json)
            Console.Out.Write(SweepDocument.Text(result));
        else
            Terminal.PrintSummary(SweepReport.Of(result, folder), code == ExitCode.Done);
        Terminal.Warn(result.Unsafe.Select(r =>
            $"Run {r.Number} violated safety ({r.Violations[0]}); replay: {SweepExecution.Replay(plan, r.Run)}"));
        return code;
    }
}
