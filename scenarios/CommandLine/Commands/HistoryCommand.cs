using System.CommandLine;
using System.Globalization;
using Aurigraph.CommandLine.Arguments;
using Aurigraph.CommandLine.Output;
using Aurigraph.History;
using Aurigraph.Reports.Comparison;
using Aurigraph.Reports.Output;
using Aurigraph.Reports.Trends;
using Aurigraph.Reports.Writers;

namespace Aurigraph.CommandLine.Commands;

/// <summary><c>history list | show ID | trend FIGURE | tag ID NAME</c>: earlier results.</summary>
internal static class HistoryCommand
{
    /// <summary>Creates the command.</summary>
    public static Command Create() => new("history", "Lists, shows, tags and charts earlier results.")
    {
        List(), Show(), Trend(), Tag(),
    };

    private static Command List()
    {
        Option<int> last = Last(20);
        var scenario = new Option<string?>("--scenario") { Description = "Lists only results of this scenario.", HelpName = "NAME" };
        Option<bool> json = CommonArguments.Json();
        return Reading(new Command("list", "Lists results, the newest first.") { last, scenario, json }, (history, parsed) =>
        {
            IReadOnlyList<RecordedResult> results = history.List(parsed.GetValue(last), parsed.GetValue(scenario));
            if (parsed.GetValue(json))
                Console.Out.Write(HistoryDocument.Text(results));
            else
                Terminal.Print(HistoryText.Lines(results));
        });
    }

    private static Command Show()
    {
        Argument<string> id = Result();
        var scenario = new Option<bool>("--scenario") { Description = "Prints the scenario instead, ready to run again." };
        Option<bool> json = CommonArguments.Json("Prints the result with all its figures, as JSON.");
        return Reading(new Command("show", "Shows a result.") { id, scenario, json }, (history, parsed) =>
        {
            RecordedResult result = history.Get(parsed.GetValue(id)!);
            if (parsed.GetValue(scenario) && result.Facts.IsStudy)
                throw new HistoryException($"--scenario: result {result.Id} is a capacity study, and only runs keep their scenario.");
            if (parsed.GetValue(scenario))
                Console.Out.Write(history.ScenarioOf(result.Id));
            else if (parsed.GetValue(json))
                Console.Out.Write(HistoryDocument.Text(result, history.DocumentOf(result.Id)));
            else
                Terminal.Print(HistoryText.Lines(result));
        });
    }

    private static Command Trend()
    {
        var figure = new Argument<string>("FIGURE")
        {
            Description = "A metric as written in thresholds, such as finality.p95, or `knee` for the highest sustained load.",
        };
        Option<int> last = Last(200);
        var scenario = new Option<string?>("--scenario")
        {
            Description = "The scenario to show. Default: the scenario of the newest result.",
            HelpName = "NAME",
        };
        var page = new Option<string?>("--html") { Description = "Also writes the chart to this file, as a page.", HelpName = "FILE" };
        Option<bool> json = CommonArguments.Json();
        return Reading(new Command("trend", "Shows a figure over time, and when it changed.") { figure, scenario, last, page, json },
            (history, parsed) =>
        {
            Trend trend = TrendReading.Read(history, parsed.GetValue(figure)!, parsed.GetValue(scenario), parsed.GetValue(last));
            if (parsed.GetValue(page) is { } file)
            {
                Directory.CreateDirectory(Path.GetDirectoryName(Path.GetFullPath(file)) ?? file);
                AtomicFile.EnsureReplaceable(file, TrendReport.Mark);
                AtomicFile.Replace(file, HtmlWriter.Page(TrendReport.Of(trend)));
            }
            if (parsed.GetValue(json))
                Console.Out.Write(TrendDocument.Text(trend));
            else
                Terminal.Print(TrendReport.Of(trend));
        });
    }

    private static Command Tag()
    {
        Argument<string> id = Result();
        var name = new Argument<string>("NAME") { Description = "The name, such as before or release-2." };
        var move = new Option<bool>("--move") { Description = "If another result already has this name, moves the name to this result." };
        Option<bool> json = CommonArguments.Json();
        return Reading(new Command("tag", "Names a result, so that `compare` and `history show` find it.") { id, name, move, json },
            (history, parsed) =>
        {
            (RecordedResult result, string tag) = (history.Get(parsed.GetValue(id)!), parsed.GetValue(name)!);
            history.Tag(result.Id, tag, parsed.GetValue(move));
            if (parsed.GetValue(json))
                Console.Out.Write(HistoryDocument.Text([history.Get(tag)]));
            else
                Terminal.Print($"Result {result.Id} of {result.Facts.Scenario} has the tag {tag}.");
        });
    }

    private static Option<int> Last(int otherwise) => new("--last")
    {
        Description = "Uses only the newest N results.",
        HelpName = "N",
        DefaultValueFactory = _ => otherwise,
        CustomParser = given =>
        {
            string text = given.Tokens[0].Value;
            if (!int.TryParse(text, CultureInfo.InvariantCulture, out int count) || count is < 1 or > ResultHistory.ListMax)
                given.AddError($"--last {text}: a whole number from 1 to {ResultHistory.ListMax} was expected.");
            return count;
        },
    };

    private static Argument<string> Result() => new("ID") { Description = "ID or tag of a result, or `latest`." };

    /// <summary>Completes a command that uses an existing history.</summary>
    private static Command Reading(Command command, Action<ResultHistory, ParseResult> use)
    {
        var options = new HistoryOptions();
        options.AddTo(command);
        foreach (Option option in command.Options)
            option.Validators.Add(CommonArguments.RefuseEmptyPath);
        command.SetAction(parsed =>
        {
            try
            {
                using var history = ResultHistory.Open(options.Existing(parsed), creates: false);
                use(history, parsed);
                return ExitCode.Done;
            }
            catch (ResultFileException problem)
            {
                return Terminal.Refuse($"aurigraph-sim: {problem.Message}");
            }
        });
        return command;
    }
}
