using System.CommandLine;
using System.CommandLine.Parsing;
using System.Diagnostics;
using System.Globalization;
using System.Text.Json.Nodes;
using Aurigraph.CommandLine.Arguments;
using Aurigraph.CommandLine.Execution;
using Aurigraph.CommandLine.Output;
using Aurigraph.History;
using Aurigraph.History.Regression;
using Aurigraph.Measurement;
using Aurigraph.Reports.Checks;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Writers;
using Aurigraph.Runs;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Commands;

/// <summary><c>check FILE...</c>: runs scenarios again and compares them with their golden files.</summary>
internal static class CheckCommand
{
    /// <summary>Creates the command.</summary>
    public static Command Create()
    {
        Argument<string[]> files = CommonArguments.Files();
        Option<string[]> set = CommonArguments.Set();
        Option<ulong?> seed = CommonArguments.Seed();
        var within = new Option<double?>("--figures-within")
        {
            Description = "Compares only the figures, and allows this relative difference, for example 2%.",
            HelpName = "PERCENT",
            CustomParser = ReadShare,
        };
        Option<bool> json = CommonArguments.Json();
        Option<string?> junit = CommonArguments.JUnit();
        var command = new Command("check",
            "Runs scenarios again and reports how the results differ from the golden files that `record` wrote.")
        {
            files, set, seed, within, json, junit,
        };
        var history = new HistoryOptions();
        history.AddToRecorder(command);
        command.SetAction(parsed => Check(parsed.GetValue(files)!, CommonArguments.Overrides(parsed.GetValue(set), parsed.GetValue(seed)),
            parsed.GetValue(within), parsed.GetValue(json), parsed.GetValue(junit), history.Recorder(parsed)));
        return command;
    }

    private static double? ReadShare(ArgumentResult argument)
    {
        string text = argument.Tokens[0].Value;
        if (text.EndsWith('%') && double.TryParse(text[..^1], NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture,
            out double percent) && double.IsFinite(percent))
            return percent / 100;
        argument.AddError(double.TryParse(text, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out _)
            ? $"--figures-within {text}: the % is missing; a percentage was expected, such as --figures-within {text}%."
            : $"--figures-within {text}: a percentage was expected, for example --figures-within 2%.");
        return null;
    }

    private static int Check(string[] files, IReadOnlyList<string> overrides, double? tolerance, bool json, string? junit,
        HistoryRecorder history)
    {
        List<RecordedScenario?> recorded = [.. CommonArguments.Distinct(files).Select(file => Load(file, overrides))];
        if (recorded.Contains(null))
            return ExitCode.Usage;
        history.EnsureUsable();
        JUnitFile.EnsureWritable(junit);
        using var interrupt = new Interrupt();
        var watch = Stopwatch.StartNew();
        List<CheckedRun> runs = [];
        foreach (RecordedScenario one in recorded.OfType<RecordedScenario>())
        {
            if (Check(one, tolerance, history, interrupt.Token) is not { } run)
                return ExitCode.Cancelled;
            runs.Add(run);
            if (!json)
                Terminal.Print(run.Report);
        }
        if (json)
            Console.Out.Write(JsonText.Of(new JsonArray([.. runs.Select(Document)])));
        JUnitFile.Write(junit, "check", [.. runs.Select(r => new CheckedCondition(r.Scenario, "same as recorded", r.Differences.Count == 0,
            string.Join('\n', TerminalWriter.Lines(r.Report))))], watch.Elapsed);
        return runs.Max(r => r.ExitCode);
    }

    /// <summary>Reads a scenario and its golden file. If one has errors, prints them and returns null.</summary>
    private static RecordedScenario? Load(string file, IReadOnlyList<string> overrides)
    {
        if (ScenarioLoading.Load(file, overrides) is not { } scenario)
            return null;
        string path = GoldenFile.PathFor(file, scenario.Experiment.Name);
        try
        {
            return new RecordedScenario(scenario, GoldenFile.Read(path), path);
        }
        catch (GoldenFileException problem)
        {
            Terminal.Warn($"aurigraph-sim: {problem.Message}");
            return null;
        }
    }

    /// <summary>Runs a scenario and compares it. Null if that was cancelled.</summary>
    private static CheckedRun? Check(RecordedScenario recorded, double? tolerance, HistoryRecorder history, CancellationToken cancellation)
    {
        LoadedScenario scenario = recorded.Scenario;
        CompletedRun run = Simulator.Run(scenario, null, new ProgressDisplay(), cancellation);
        RunResult result = run.Result;
        Terminal.Warn(ReplayCommand.AfterViolation(result, scenario));
        if (result.Partial)
        {
            Console.Error.WriteLine($"aurigraph-sim: cancelled; {scenario.File} was not compared.");
            return null;
        }
        var now = Golden.Of(run, scenario.Reading.ResolvedYaml, scenario.Experiment.OwnApplication());
        bool passes = GoldenComparison.Passes(recorded.Golden, now, tolerance);
        int answer = result.Safety.Violations.Count > 0 ? ExitCode.Violation : passes ? ExitCode.Done : ExitCode.Failed;
        history.Add("check", result, scenario, answer);
        if (passes)
        {
            string same = tolerance is null ? $"same trace {now.TraceHash}" : $"figures within {tolerance * 100:0.####} %";
            return new CheckedRun(scenario.File, now.TraceHash, [], CheckReport.Of(scenario.File, scenario.Experiment, same), answer);
        }
        var earlier = EarlierTableRun.Of(recorded, new ProgressDisplay(), cancellation);
        IReadOnlyList<string> differences = GoldenComparison.Differences(recorded.Golden, now, tolerance, earlier);
        IReadOnlyList<string> divergence = tolerance is null ? DivergenceSearch.Find(recorded, now, cancellation) : [];
        Report report = CheckReport.Of(scenario.File, scenario.Experiment, $"differs from {recorded.Path}", differences.Concat(divergence));
        return new CheckedRun(scenario.File, now.TraceHash, differences, report, answer);
    }

    private static JsonObject Document(CheckedRun run) => run.Report.Caveats.AddTo(new JsonObject
    {
        ["file"] = run.Scenario,
        ["same"] = run.Differences.Count == 0,
        ["traceHash"] = run.TraceHash,
        ["differences"] = new JsonArray([.. run.Differences.Select(d => JsonValue.Create(d))]),
    });

    /// <summary>A run that was compared with its golden file.</summary>
    private sealed record CheckedRun(string Scenario, string TraceHash, IReadOnlyList<string> Differences, Report Report, int ExitCode);
}
