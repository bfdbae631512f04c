using System.CommandLine;
using System.CommandLine.Parsing;
using System.Globalization;
using Aurigraph.Checkers.Linearizability;
using Aurigraph.Checkers.Linearizability.Histories;
using Aurigraph.Checkers.Linearizability.Verdicts;
using Aurigraph.CommandLine.Arguments;
using Aurigraph.CommandLine.Output;

namespace Aurigraph.CommandLine.Commands;

/// <summary><c>linearizability FILE...</c>: checks recorded histories for linearizability.</summary>
internal static class LinearizabilityCommand
{
    private const int BytesPerMegabyte = 1_000_000;

    /// <summary>Creates the command.</summary>
    public static Command Create()
    {
        var files = new Argument<string[]>("FILE")
        {
            Description = "Histories: EDN or JSON with a map for each event, or Jepsen logs.",
            Arity = ArgumentArity.OneOrMore,
            Validators = { RefuseEmpty },
        };
        var model = new Option<string?>("--model") { Description = "The model to check against. Default: inferred from the operations." };
        model.AcceptOnlyFromAmong([.. ModelChoice.Names]);
        var initial = new Option<string?>("--initial")
        {
            Description = "The initial value of each register or key, in EDN. Default: nil.",
            HelpName = "VALUE",
        };
        var keys = new Option<string?>("--keys")
        {
            Description = "Whether each value begins with its key (`values`) or not (`none`). Default: inferred from the operations.",
        };
        keys.AcceptOnlyFromAmong("values", "none");
        Option<long> states = Limit("--states", "Stops the search after this many states and reports `undecided` (exit code 3).",
            SearchBudget.Default.StatesMax);
        Option<long> memory = Limit("--memory", "Stops the search when it uses this many megabytes.",
            SearchBudget.Default.BytesMax / BytesPerMegabyte);
        var json = new Option<bool>("--json") { Description = "Prints only the verdicts, as JSON." };
        var command = new Command("linearizability",
            "Checks if recorded histories are linearizable. For a violation (exit code 4), " +
            "shows the shortest prefix that proves it.") { files, model, initial, keys, states, memory, json };
        command.Validators.Add(parsed =>
        {
            if (parsed.GetValue(initial) is { } value && ModelChoice.Of(null, value) is null)
                parsed.AddError($"--initial {value}: a value in EDN was expected, for example --initial 0.");
        });
        command.SetAction(parsed => Judge(
            parsed.GetValue(files)!,
            ModelChoice.Of(parsed.GetValue(model), parsed.GetValue(initial), PlaceOf(parsed.GetValue(keys)))!,
            new SearchBudget(parsed.GetValue(states), parsed.GetValue(memory) * BytesPerMegabyte),
            parsed.GetValue(json)));
        return command;
    }

    private static KeyPlace PlaceOf(string? keys) => keys switch
    {
        "values" => KeyPlace.Values,
        "none" => KeyPlace.None,
        _ => KeyPlace.Found,
    };

    private static Option<long> Limit(string name, string description, long value) => new(name)
    {
        Description = description,
        HelpName = "N",
        CustomParser = given => ReadLimit(name, given, value),
        DefaultValueFactory = _ => value,
    };

    private static int Judge(string[] files, ModelChoice choice, SearchBudget budget, bool json)
    {
        IReadOnlyList<string> distinct = CommonArguments.Distinct(files);
        var judged = new List<JudgedHistory>();
        int exit = ExitCode.Done;
        foreach (string file in distinct)
        {
            if (Load(file, choice) is not { } history)
            {
                exit = Math.Max(exit, ExitCode.Usage);
                continue;
            }
            var one = new JudgedHistory(file, history, history.Check(budget));
            exit = Math.Max(exit, ExitOf(one.Result.Verdict));
            judged.Add(one);
            if (!json)
                Print(one, isOnly: distinct.Count == 1);
        }
        if (json && judged.Count > 0)
            Console.Out.WriteLine(VerdictJson.Of(judged));
        return exit;
    }

    // The first line for a single file is only the verdict, so that scripts can compare it.
    private static void Print(JudgedHistory judged, bool isOnly)
    {
        if (isOnly)
            Console.Out.WriteLine(judged.Words);
        Terminal.Print(VerdictText.Lines(judged));
    }

    /// <summary>Reads a history. If it has errors, prints them and returns null.</summary>
    private static RecordedHistory? Load(string file, ModelChoice choice)
    {
        HistoryReading reading = HistoryFile.Read(file, choice);
        Terminal.Warn(reading.Errors.Select(f => f.Place is { } place ? $"{file}:{place.Line}:{place.Column}: {f.Message}."
            : $"{file}: {f.Message}."));
        if (reading.ErrorCount > reading.Errors.Count)
            Terminal.Warn($"and {reading.ErrorCount - reading.Errors.Count} more.");
        if (reading.History is null)
            Terminal.Warn($"{(reading.ErrorCount == 1 ? "1 error" : $"{reading.ErrorCount} errors")}; {file} was not judged.");
        return reading.History;
    }

    private static int ExitOf(Verdict verdict) => verdict switch
    {
        Verdict.Linearizable => ExitCode.Done,
        Verdict.NotLinearizable => ExitCode.Violation,
        _ => ExitCode.Failed,
    };

    private static void RefuseEmpty(ArgumentResult argument)
    {
        if (argument.Tokens.Any(t => string.IsNullOrWhiteSpace(t.Value)))
            argument.AddError("FILE: the name of a history was expected and an empty one was given.");
    }

    private static long ReadLimit(string name, ArgumentResult argument, long example)
    {
        string text = argument.Tokens[0].Value;
        if (long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out long limit)
            && limit is > 0 and <= long.MaxValue / BytesPerMegabyte)
            return limit;
        argument.AddError($"{name} {text}: a whole number of at least 1 was expected, for example {name} {example}.");
        return 1;
    }
}
