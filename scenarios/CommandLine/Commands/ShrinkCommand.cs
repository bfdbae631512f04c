using System.CommandLine;
using System.Globalization;
using System.Text.Json.Nodes;
using Aurigraph.CommandLine.Arguments;
using Aurigraph.CommandLine.Execution;
using Aurigraph.CommandLine.Output;
using Aurigraph.Fuzzing;
using Aurigraph.Reports.Output;
using Aurigraph.Runs;
using Aurigraph.Runs.Progress;
using Aurigraph.Scenarios.Capsules;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Commands;

/// <summary><c>shrink FILE</c>: makes a scenario that fails smaller.</summary>
internal static class ShrinkCommand
{
    private const int MinutesMax = 1_000;

    /// <summary>Creates the command.</summary>
    public static Command Create()
    {
        Argument<string> file = CommonArguments.File();
        var output = new Option<string?>("--out")
        {
            Description = "File for the small scenario. Default: FILE with `.small.yaml` at its end.",
            HelpName = "FILE",
        };
        var minutes = new Option<int>("--minutes")
        {
            Description = "Longest time to search.",
            HelpName = "N",
            DefaultValueFactory = _ => 5,
        };
        minutes.Validators.Add(given =>
        {
            if (given.Tokens is not [var token] || (int.TryParse(token.Value, null, out int value) && value is >= 1 and <= MinutesMax))
                return;
            given.AddError($"--minutes {token.Value}: a whole number from 1 to {MinutesMax} was expected.");
        });
        Option<bool> json = CommonArguments.Json();
        var command = new Command("shrink",
            "Reduces a failing scenario to fewer faults, nodes and settings that still cause the same failure.")
        {
            file, output, minutes, json,
        };
        command.SetAction(parsed =>
            Run(parsed.GetValue(file)!, parsed.GetValue(output), TimeSpan.FromMinutes(parsed.GetValue(minutes)), parsed.GetValue(json)));
        return command;
    }

    private static int Run(string file, string? output, TimeSpan limit, bool json)
    {
        if (ScenarioLoading.Load(file, []) is not { } scenario)
            return ExitCode.Usage;
        string path = output ?? Path.ChangeExtension(file, ".small.yaml");
        using var interrupt = new Interrupt();
        try
        {
            if (Path.GetFullPath(path) == Path.GetFullPath(file))
                return Terminal.Refuse($"aurigraph-sim: --out {path}: this is the scenario to shrink; name another file.");
            AtomicFile.EnsureReplaceable(path, Capsule.Mark);
            if (SeedRun.Execute(scenario.Experiment.Seed, scenario.Reading, interrupt.Token) is not { Finding: { } finding } failing)
                return Terminal.Refuse($"aurigraph-sim: {file} breaks no property. Only scenarios that fail can be shrunk.");
            var shrinker = new Shrinker(finding.Property, Path.GetDirectoryName(file), limit);
            SeedRun smallest;
            using (IProgressTask task = new ProgressDisplay().Begin("shrink"))
            {
                smallest = shrinker.Shrink(failing, smaller => task.Show(null, string.Create(CultureInfo.InvariantCulture,
                    $"{Lines(smaller)} of {Lines(failing)} lines left after {Counted.Of(shrinker.Runs, "run")}")), interrupt.Token);
            }
            AtomicFile.Replace(path, Capsule.Seal(smallest.Scenario, smallest.Finding!.Property, smallest.Finding.Message));
            if (json)
            {
                Console.Out.Write(JsonText.Of(new JsonObject
                {
                    ["file"] = path, ["finding"] = smallest.Finding.Message, ["lines"] = Lines(smallest), ["linesBefore"] = Lines(failing),
                    ["runs"] = shrinker.Runs, ["seed"] = smallest.Seed,
                }));
                return ExitCode.Violation;
            }
            Terminal.Print(
                $"{smallest.Finding.Message}",
                $"The scenario has {Lines(smallest)} lines and had {Lines(failing)}, after {Counted.Of(shrinker.Runs, "run")}:",
                $"  {path}",
                $"Repeat it with: {ReplayCommand.For(path, smallest.Seed, [])}");
            return ExitCode.Violation;
        }
        catch (OperationCanceledException)
        {
            Console.Error.WriteLine("aurigraph-sim: interrupted before the scenario had failed; nothing was written.");
            return ExitCode.Cancelled;
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
        {
            return Terminal.Refuse($"aurigraph-sim: {problem.Message.TrimEnd('.')}. Name another file with --out.");
        }
    }

    private static int Lines(SeedRun run) => run.Scenario.Count(c => c == '\n');
}
