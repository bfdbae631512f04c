using System.CommandLine;
using System.Text.Json.Nodes;
using Aurigraph.CommandLine.Arguments;
using Aurigraph.CommandLine.Execution;
using Aurigraph.CommandLine.Output;
using Aurigraph.Reports;
using Aurigraph.Scenarios;
using Aurigraph.Testbed.Sessions;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Commands;

/// <summary><c>validate FILE...</c>: reads scenarios and prints their errors and warnings.</summary>
internal static class ValidateCommand
{
    /// <summary>Creates the command.</summary>
    public static Command Create()
    {
        Argument<string[]> files = CommonArguments.Files();
        Option<string[]> set = CommonArguments.Set();
        Option<ulong?> seed = CommonArguments.Seed();
        Option<bool> json = CommonArguments.Json("Prints the errors and warnings as JSON.");
        var command = new Command("validate", "Checks scenarios without running them, and shows what their tables hold.")
        {
            files, set, seed, json,
        };
        command.SetAction(parsed =>
        {
            IReadOnlyList<string> overrides = CommonArguments.Overrides(parsed.GetValue(set), parsed.GetValue(seed));
            IReadOnlyList<string> distinct = CommonArguments.Distinct(parsed.GetValue(files)!);
            return parsed.GetValue(json) ? PrintDocument(distinct, overrides) : Validate(distinct, overrides);
        });
        return command;
    }

    private static int Validate(IReadOnlyList<string> files, IReadOnlyList<string> overrides)
    {
        int exit = ExitCode.Done;
        foreach (string file in files)
        {
            if (ScenarioLoading.Load(file, overrides) is not { } scenario)
            {
                exit = ExitCode.Usage;
                continue;
            }
            Console.Out.WriteLine($"{file}: valid; {scenario.Experiment.Name}, " +
                $"{Counted.Of(scenario.Experiment.Deployment.AllNodes.Count(), "node")} in " +
                Counted.Of(scenario.Experiment.Deployment.Containers.Count, "container"));
            Terminal.Print(StandIn.Lines(StandIn.Of(scenario.Experiment), "  "));
            Terminal.Print(scenario.Reading.Tables.Select(table => $"  read {table}"));
            Terminal.Print(Warnings(scenario.Reading).Select(w => $"  warning {w.Code}: {w.Text}"));
        }
        return exit;
    }

    private static IEnumerable<ScenarioWarning> Warnings(ScenarioReading reading) => reading.Warnings.Concat(NodeRefusals.Of(reading));

    private static int PrintDocument(IReadOnlyList<string> files, IReadOnlyList<string> overrides)
    {
        List<ScenarioReading> readings = [.. files.Select(f => ScenarioReader.Read(f, overrides))];
        Console.Out.Write(JsonText.Of(new JsonArray([.. files.Zip(readings, (file, reading) => StandIn.AddTo(new JsonObject
        {
            ["file"] = file,
            ["valid"] = reading.IsValid,
            ["scenario"] = reading.Experiment?.Name,
            ["errors"] = new JsonArray([.. reading.Errors.Select(e => new JsonObject
            {
                ["file"] = e.File, ["line"] = e.Line, ["column"] = e.Column, ["key"] = e.Path, ["message"] = e.Message,
            })]),
            ["tables"] = new JsonArray([.. reading.Tables.Select(t => new JsonObject
            {
                ["file"] = t.File, ["column"] = t.Column, ["rows"] = t.Rows, ["readAs"] = t.ReadAs, ["min"] = t.Min, ["max"] = t.Max,
                ["unit"] = t.Unit,
            })]),
            ["warnings"] = new JsonArray([.. Warnings(reading).Select(w => new JsonObject { ["code"] = w.Code, ["text"] = w.Text })]),
        }, reading.Experiment is { } experiment ? StandIn.Of(experiment) : null))])));
        return readings.TrueForAll(r => r.IsValid) ? ExitCode.Done : ExitCode.Usage;
    }
}
