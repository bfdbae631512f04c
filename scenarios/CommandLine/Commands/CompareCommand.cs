using System.CommandLine;
using System.CommandLine.Parsing;
using Aurigraph.CommandLine.Arguments;
using Aurigraph.CommandLine.Execution;
using Aurigraph.CommandLine.Output;
using Aurigraph.History;
using Aurigraph.Reports.Checks;
using Aurigraph.Reports.Comparison;
using Aurigraph.Reports.Comparison.Changes;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Output;
using Aurigraph.Reports.Writers;
using Aurigraph.Scenarios;
using Aurigraph.Studies.Changes;

namespace Aurigraph.CommandLine.Commands;

/// <summary><c>compare A B</c>: compares two results or two scenarios, as text and as a page.</summary>
internal static class CompareCommand
{
    private const int NameMax = 60;

    /// <summary>Creates the command.</summary>
    public static Command Create()
    {
        Argument<string> a = Result("A", "The first result: its folder, the JSON file in it, or its ID or tag in the history. Or the " +
            "first scenario: a YAML file, or a name in the catalog.");
        Argument<string> b = Result("B", "The second result or scenario. Changes are relative to the first.");
        var failOn = new Option<string[]>("--fail-on")
        {
            Description = "Fails with exit code 3 on this change, for example \"throughput.committedTps drops 5%\" or \"finality.p95 " +
                "rises 20ms\". Percentages are relative to A. Can be repeated.",
            HelpName = "RULE",
            AllowMultipleArgumentsPerToken = false,
        };
        var output = new Option<string?>("--out")
        {
            Description = "Folder for compare.html [default: results/compare-A-B].",
            HelpName = "DIR",
        };
        Option<bool> json = CommonArguments.Json();
        Option<string?> junit = CommonArguments.JUnit();
        var seeds = new Option<int?>("--seeds")
        {
            Description = "For runs from the history: estimates their random variation with this many seeds, and simulates any missing " +
                "seeds [default: 3 for short runs, else 1]. For scenarios: runs each with this many seeds [default: 3].",
            HelpName = "N",
        };
        Option<string[]> set = CommonArguments.Set();
        set.Description = "Overrides a key in both scenarios, for example --set duration=3s. Can be repeated.";
        var rate = new RateOption();
        var force = new Option<bool>("--force")
        {
            Description = "For scenarios: runs them even if they are estimated to need too much memory.",
        };
        var command = new Command("compare", "Compares two results, or simulates two scenarios and shows the effect of each change.")
        {
            a, b, failOn, seeds, rate.Option, set, output, json, junit, force,
        };
        var history = new HistoryOptions();
        history.AddTo(command);
        var jobs = new JobOptions(command);
        command.SetAction(parsed =>
        {
            if (parsed.GetValue(seeds) is < 1 or > NamedResults.SeedsMax)
                return Terminal.Refuse($"aurigraph-sim: --seeds: a whole number from 1 to {NamedResults.SeedsMax} was expected.");
            string[] overrides = [.. parsed.GetValue(set) ?? [], .. rate.Overrides(parsed)];
            var request = new Request(parsed.GetValue(a)!, parsed.GetValue(b)!, parsed.GetValue(failOn) ?? [], overrides,
                parsed.GetValue(seeds), parsed.GetValue(output), parsed.GetValue(json), parsed.GetValue(junit), parsed.GetValue(force))
            {
                OverridingOption = parsed.GetValue(set) is [_, ..] ? set.Name : rate.Option.Name,
            };
            return Run(request, new NamedResults(history.Location(parsed), request.Seeds, new ProgressDisplay()),
                jobs.Read(parsed, "results"));
        });
        return command;
    }

    private sealed record Request(
        string A, string B, string[] FailOn, string[] Overrides, int? Seeds, string? Output, bool Json, string? JUnit, bool Force)
    {
        public required string OverridingOption { get; init; }
    }

    private static int Run(Request request, NamedResults results, JobPlace place)
    {
        try
        {
            List<ChangeRule> rules = [.. request.FailOn.Select(ChangeRule.Parse)];
            string[] names = [request.A, request.B];
            // A result comes before a catalog scenario of the same name, such as the tag `baseline`.
            if (names.FirstOrDefault(n => IsScenarioFile(n) || (IsInCatalog(n) && !results.Has(n))) is not { } scenario)
            {
                return request.Overrides.Length == 0 ? CompareResults(request, results, rules) : Terminal.Refuse(
                    $"aurigraph-sim: {request.OverridingOption}: it changes scenarios, but {request.A} and {request.B} are taken for " +
                    "results. Remove it, or name two scenario files.");
            }
            return names.FirstOrDefault(n => !IsScenarioFile(n) && !IsInCatalog(n) && results.Has(n)) is { } result
                ? Terminal.Refuse($"aurigraph-sim: {scenario} is a scenario and {result} is a result. Name two scenarios or two results; " +
                    "the folder of a run has its scenario.yaml.")
                : CompareScenarios(request, place, rules);
        }
        catch (ResultFileException fault)
        {
            return Terminal.Refuse($"aurigraph-sim: {fault.Message}");
        }
        catch (FormatException fault)
        {
            return Terminal.Refuse($"aurigraph-sim: {(request.FailOn.Length > 0 ? "--fail-on " : "")}{fault.Message}");
        }
    }

    private static int CompareResults(Request request, NamedResults results, List<ChangeRule> rules)
    {
        var comparison = ResultComparison.Of(results.Read(request.A), results.Read(request.B));
        if (rules.Count == 0 && results.UsedHistory)
            rules.AddRange(ChangeRule.Standard(comparison.A.Kind));
        IReadOnlyList<ChangeOutcome> outcomes = [.. rules.SelectMany(r => r.Judge(comparison))];
        string page = PagePath(request, comparison.A.Name, comparison.B.Name);
        Report report = ComparisonReport.Of(comparison, outcomes, page);
        if (request.Json)
            Console.Out.Write(ComparisonDocument.Text(comparison, outcomes));
        else
            Terminal.Print(report);
        JUnitFile.EnsureWritable(request.JUnit);
        return Write(request, comparison.B.Name, outcomes, page, report);
    }

    private static int CompareScenarios(Request request, JobPlace place, List<ChangeRule> rules)
    {
        if (ScenarioLoading.LoadAtFullSpeed(request.A, request.Overrides) is not { } a
            || ScenarioLoading.LoadAtFullSpeed(request.B, request.Overrides) is not { } b)
            return ExitCode.Usage;
        Terminal.Warn(new[] { a, b }.SelectMany(s => s.Reading.Warnings.Where(w => w.Code == ScenarioWarning.NoEffect)
            .Select(w => $"aurigraph-sim: {s.File}: {w.Text}")));
        var study = new ChangeStudy(a, b, request.Seeds ?? ChangeStudy.DefaultSeeds);
        if (place.WithinMemory(study.PeakMemory, request.Force) is not { } fitting)
            return ExitCode.Usage;
        string page = PagePath(request, a.Experiment.Name, b.Experiment.Name);
        JUnitFile.EnsureWritable(request.JUnit);
        Directory.CreateDirectory(Path.GetDirectoryName(page)!);
        using var interrupt = new Interrupt();
        ChangeAttribution attribution;
        ResultComparison ends;
        try
        {
            (attribution, ends) = fitting.Run(runner => study.RunAsync(runner, place.Display, interrupt.Token).GetAwaiter().GetResult());
        }
        catch (OperationCanceledException)
        {
            Terminal.Warn("aurigraph-sim: cancelled; no comparison was written. With --cache DIR, finished runs are kept.");
            return ExitCode.Cancelled;
        }
        IReadOnlyList<ChangeOutcome> outcomes = [.. rules.SelectMany(r => r.Judge(ends))];
        Report report = AttributionReport.Of(attribution, outcomes, page);
        if (request.Json)
            Console.Out.Write(AttributionDocument.Text(attribution, outcomes));
        else
            Terminal.Print(report);
        Terminal.Warn(attribution.Violations.Select(v => $"SAFETY VIOLATION: {v}"));
        int code = Write(request, request.B, outcomes, page, report);
        return attribution.Violations.Count > 0 ? ExitCode.Violation : code;
    }

    private static int Write(Request request, string name, IReadOnlyList<ChangeOutcome> outcomes, string page, Report report)
    {
        JUnitFile.Write(request.JUnit, "compare",
            [.. outcomes.Select(o => new CheckedCondition(name, $"not: {o.Rule.Expression}", !o.Applies, o.Text))], TimeSpan.Zero);
        Directory.CreateDirectory(Path.GetDirectoryName(page)!);
        AtomicFile.Replace(page, HtmlWriter.Page(report));
        return outcomes.Any(o => o.Applies) ? ExitCode.Failed : ExitCode.Done;
    }

    private static bool IsScenarioFile(string name) => File.Exists(name) && Path.GetExtension(name).ToUpperInvariant() is ".YAML" or ".YML";

    private static bool IsInCatalog(string name) => Catalog.BuiltIn.Scenarios().Any(s => s.Name == name);

    private static string PagePath(Request request, string a, string b) =>
        Path.Combine(request.Output ?? Path.Combine("results", $"compare-{FileName(a)}-{FileName(b)}"), "compare.html");

    // Names come from folders and may contain characters that are not valid here.
    private static string FileName(string name)
    {
        string plain = string.Concat(name.Select(c => char.IsAsciiLetterOrDigit(c) || c is '-' or '_' or '.' ? c : '-')).Trim('.', '-');
        return plain.Length == 0 ? "result" : plain.Length <= NameMax ? plain : plain[..NameMax];
    }

    private static Argument<string> Result(string name, string description) =>
        new(name) { Description = description, Validators = { RefuseEmpty } };

    private static void RefuseEmpty(ArgumentResult argument)
    {
        if (argument.Tokens.Any(t => string.IsNullOrWhiteSpace(t.Value)))
            argument.AddError("A, B: the names of two results were expected and an empty one was given.");
    }
}
