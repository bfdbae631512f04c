using System.CommandLine;
using System.Text.Json.Nodes;
using Aurigraph.CommandLine.Arguments;
using Aurigraph.CommandLine.Execution;
using Aurigraph.CommandLine.Output;
using Aurigraph.History.Regression;
using Aurigraph.Measurement;
using Aurigraph.Runs;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Commands;

/// <summary><c>record FILE</c>: records the results of a scenario in a golden file, for <c>check</c>.</summary>
internal static class RecordCommand
{
    /// <summary>Creates the command.</summary>
    public static Command Create()
    {
        Argument<string> file = CommonArguments.File();
        Option<string[]> set = CommonArguments.Set();
        Option<ulong?> seed = CommonArguments.Seed();
        Option<bool> json = CommonArguments.Json();
        var command = new Command("record", "Runs a scenario and writes <name>.golden.json next to it, for `check`.")
        {
            file, set, seed, json,
        };
        command.SetAction(parsed => Record(
            parsed.GetValue(file)!, CommonArguments.Overrides(parsed.GetValue(set), parsed.GetValue(seed)), parsed.GetValue(json)));
        return command;
    }

    private static int Record(string file, IReadOnlyList<string> overrides, bool json)
    {
        if (ScenarioLoading.Load(file, overrides) is not { } scenario)
            return ExitCode.Usage;
        string path = GoldenFile.PathFor(file, scenario.Experiment.Name);
        try
        {
            GoldenFile.EnsureWritable(path);
            using var interrupt = new Interrupt();
            CompletedRun run = Simulator.Run(scenario, null, new ProgressDisplay(), interrupt.Token);
            return Record(run, scenario, path, json);
        }
        catch (GoldenFileException problem)
        {
            return Terminal.Refuse($"aurigraph-sim: {problem.Message}");
        }
    }

    private static int Record(CompletedRun run, LoadedScenario scenario, string path, bool json)
    {
        RunResult result = run.Result;
        if (result.Safety.Violations.Count > 0)
        {
            Terminal.Warn([.. ReplayCommand.AfterViolation(result, scenario), "aurigraph-sim: nothing was recorded."]);
            return ExitCode.Violation;
        }
        if (result.Partial)
        {
            Console.Error.WriteLine("aurigraph-sim: cancelled; nothing was recorded.");
            return ExitCode.Cancelled;
        }
        GoldenFile.Write(path, Golden.Of(run, scenario.Reading.ResolvedYaml, scenario.Experiment.OwnApplication()));
        if (json)
        {
            Console.Out.Write(JsonText.Of(new JsonObject
            {
                ["file"] = path, ["traceHash"] = result.TraceHash, ["blocks"] = run.Blocks.Count, ["version"] = result.Version,
            }));
            return ExitCode.Done;
        }
        string blocks = run.Blocks.Count == 1 ? "1 block" : $"{run.Blocks.Count} blocks";
        Console.Out.WriteLine($"{path}: trace {result.TraceHash}, {blocks}, version {result.Version}");
        return ExitCode.Done;
    }
}
