using System.CommandLine;
using System.Text.Json.Nodes;
using Aurigraph.CommandLine.Arguments;
using Aurigraph.CommandLine.Execution;
using Aurigraph.CommandLine.Output;
using Aurigraph.Experiment;
using Aurigraph.Reports.Checks;
using Aurigraph.Reports.Model;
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
        var command = new Command("validate", "Checks scenarios without running them, and summarises the data tables that they read.")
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
            ExperimentDefinition experiment = scenario.Experiment;
            string outcome = $"valid; {experiment.Name}, {Counted.Of(experiment.Deployment.AllNodes.Count(), "node")} in "
                + Counted.Of(experiment.Deployment.Containers.Count, "container");
            IEnumerable<string> tables = scenario.Reading.Tables.Select(table => $"read {table}");
            IEnumerable<string> warnings = Warnings(scenario.Reading).Select(w => $"warning {w.Code}: {w.Text}");
            Terminal.Print(CheckReport.Of(file, experiment, outcome, tables.Concat(warnings)));
        }
        return exit;
    }

    private static IEnumerable<ScenarioWarning> Warnings(ScenarioReading reading) => reading.Warnings.Concat(NodeRefusals.Of(reading));

    private static Caveats CaveatsOf(ScenarioReading reading) => reading.Experiment is { } valid ? Caveats.Of(valid) : Caveats.None;

    private static int PrintDocument(IReadOnlyList<string> files, IReadOnlyList<string> overrides)
    {
        List<ScenarioReading> readings = [.. files.Select(f => ScenarioReader.Read(f, overrides))];
        Console.Out.Write(JsonText.Of(new JsonArray([.. files.Zip(readings, (file, reading) => CaveatsOf(reading).AddTo(new JsonObject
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
        }))])));
        return readings.TrueForAll(r => r.IsValid) ? ExitCode.Done : ExitCode.Usage;
    }
}
