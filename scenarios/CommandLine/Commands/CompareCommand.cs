using System.CommandLine;
using System.CommandLine.Parsing;
using Aurigraph.CommandLine.Arguments;
using Aurigraph.CommandLine.Output;
using Aurigraph.History;
using Aurigraph.Reports.Checks;
using Aurigraph.Reports.Comparison;
using Aurigraph.Reports.Output;

namespace Aurigraph.CommandLine.Commands;

/// <summary><c>compare A B</c>: compares two results, as text and as a page.</summary>
internal static class CompareCommand
{
    private const int NameMax = 60;

    /// <summary>Creates the command.</summary>
    public static Command Create()
    {
        Argument<string> a = Result("A", "The first result: its folder, the JSON file in it, or its ID or tag in the history.");
        Argument<string> b = Result("B", "The second result. Changes are relative to the first.");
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
            Description = "Estimates the noise of runs from the history with this many seeds, and simulates those that are missing " +
                "[default: 3 for short runs, else 1].",
            HelpName = "N",
        };
        var command = new Command("compare", "Compares two results and reports what changed.") { a, b, failOn, seeds, output, json, junit };
        var history = new HistoryOptions();
        history.AddTo(command);
        command.SetAction(parsed => parsed.GetValue(seeds) is < 1 or > NamedResults.SeedsMax
            ? Terminal.Refuse($"aurigraph-sim: --seeds: a whole number from 1 to {NamedResults.SeedsMax} was expected.")
            : Run(new NamedResults(history.Location(parsed), parsed.GetValue(seeds), new ProgressDisplay()), parsed.GetValue(a)!,
                parsed.GetValue(b)!, parsed.GetValue(failOn) ?? [], parsed.GetValue(output), parsed.GetValue(json),
                parsed.GetValue(junit)));
        return command;
    }

    private static int Run(NamedResults results, string a, string b, string[] expressions, string? output, bool json, string? junit)
    {
        ResultComparison comparison;
        IReadOnlyList<ChangeOutcome> outcomes;
        try
        {
            List<ChangeRule> rules = [.. expressions.Select(ChangeRule.Parse)];
            comparison = ResultComparison.Of(results.Read(a), results.Read(b));
            if (rules.Count == 0 && results.UsedHistory)
                rules.AddRange(ChangeRule.Standard(comparison.A.Kind));
            outcomes = [.. rules.SelectMany(r => r.Judge(comparison))];
        }
        catch (ResultFileException fault)
        {
            return Terminal.Refuse($"aurigraph-sim: {fault.Message}");
        }
        catch (FormatException fault)
        {
            return Terminal.Refuse($"aurigraph-sim: {(expressions.Length > 0 ? "--fail-on " : "")}{fault.Message}");
        }

        string page = Path.Combine(output
            ?? Path.Combine("results", $"compare-{FileName(comparison.A.Name)}-{FileName(comparison.B.Name)}"), "compare.html");
        if (json)
            Console.Out.Write(ComparisonDocument.Text(comparison, outcomes));
        else
            Terminal.Print([.. ComparisonText.Lines(comparison, outcomes), $"  page  {page}"]);
        JUnitFile.EnsureWritable(junit);
        JUnitFile.Write(junit, "compare",
            [.. outcomes.Select(o => new CheckedCondition(comparison.B.Name, $"not: {o.Rule.Expression}", !o.Applies, o.Text))],
            TimeSpan.Zero);
        Directory.CreateDirectory(Path.GetDirectoryName(page)!);
        AtomicFile.Replace(page, ComparisonPage.Render(comparison, outcomes));
        return outcomes.Any(o => o.Applies) ? ExitCode.Failed : ExitCode.Done;
    }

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
