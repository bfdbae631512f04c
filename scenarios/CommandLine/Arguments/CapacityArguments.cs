using System.CommandLine;
using System.CommandLine.Parsing;
using Aurigraph.Capacity.Search;
using Aurigraph.Experiment;
using Aurigraph.Scenarios;
using Aurigraph.Studies.Capacity;
using Aurigraph.Studies.Capacity.Questions;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Arguments;

/// <summary>Declares and reads the options of <c>capacity</c>.</summary>
internal sealed class CapacityArguments
{
    private const int QuestionsMax = 50;

    private readonly Option<string> _slo = new("--slo")
    {
        Description = "Conditions that a load must meet to count as sustained. Separate them with commas, and use the same metrics as in " +
            $"a scenario's thresholds. Default: the finality thresholds of the scenarios, or else {DefaultServiceLevel.Standard.Text}. " +
            "If even the idle network misses that finality, twice its finality is allowed.",
        HelpName = "CONDITIONS",
    };

    private readonly Option<string[]> _require = new("--require")
    {
        Description = "Fails with exit code 3 unless every scenario meets this condition, for example \"knee >= 20K/s\" or " +
            "\"finality.at70.p95 < 100ms\". The knee is the highest sustained load. Can be repeated.",
        HelpName = "CONDITION",
        AllowMultipleArgumentsPerToken = false,
    };

    private readonly Option<string[]> _whatIf = new("--what-if")
    {
        Description = "Also simulates the scenario with a change, such as disk=nvme, clients=http, signatures=ml-dsa-87, or any scenario " +
            "key. Join changes with commas to make them together. Can be repeated; each question gets a row and a scenario file.",
        HelpName = "WORD=VALUE",
    };
    private readonly Option<string[]> _fix = new("--fix")
    {
        Description = "A scenario key that the searches for better settings and other hardware must not change, for example " +
            "storage.state. Can be repeated.",
        HelpName = "KEY",
    };
    private readonly Option<string> _seeds = new("--seeds")
    {
        Description = $"Searches for the highest load with this many seeds, from 1 to {CapacitySettings.SeedsMax}, and simulates the " +
            "same number of random samples of the uncertain inputs. By default, one seed gets a full search. If formulas do not " +
            $"explain its result, {StudyRequest.SeedsDefault - 1} more get a rough one.",
        HelpName = "N",
    };

    private readonly Option<bool> _thorough = new("--thorough")
    {
        Description = "Finds each highest load by bisection, with a resolution of 0.75 % instead of 3 %. Also simulates other " +
            "seeds, the bottleneck, the usual cases and the claims. Takes several times as long. With --live, all nodes run instead of " +
            "a slice.",
    };

    private readonly Option<bool> _curves = new("--curves")
    {
        Description = "Also finds how the highest load depends on validators, cores, batch settings, round trips and memory. " +
            "Takes several times as long.",
    };

    private readonly Option<bool> _noPlan = new("--no-plan")
    {
        Description = "Does not search for other hardware if no scenario sustains its planned load.",
    };

    private readonly Option<bool> _live = new("--live")
    {
        Description = "Confirms each highest load with real processes on this machine, in slow motion if they do not fit. Takes " +
            "minutes for each scenario.",
    };

    private readonly Option<bool> _details = new("--details")
    {
        Description = "Also prints the limit and the best settings of each scenario, and what the study cost.",
    };

    private readonly Option<string> _output = new("--out")
    {
        Description = "Folder for the report.",
        HelpName = "DIR",
        DefaultValueFactory = _ => "results/capacity",
    };

    private readonly Option<bool> _json = CommonArguments.Json("Prints only capacity.json to standard output.");

    private readonly Option<string> _measured = new("--measured")
    {
        Description = "A result of `run --live --compare` (its folder or summary.json). The report shows the prediction error of that " +
            "run. Default: the newest such result next to the report's folder or in `results`.",
        HelpName = "RESULT",
    };

    private readonly Option<string?> _junit = CommonArguments.JUnit();

    /// <summary>All options, in the order of the help.</summary>
    public IEnumerable<Option> All =>
        [_slo, _require, _whatIf, _fix, _seeds, _thorough, _curves, _noPlan, _live, _details, _output, _measured, _json, _junit];

    /// <summary>Reads the options.</summary>
    /// <param name="command">The parsed command line.</param>
    /// <param name="settings">The settings; do not use them if there are errors.</param>
    /// <returns>All errors, each with its option.</returns>
    public IReadOnlyList<string> Read(CommandResult command, out CapacitySettings settings)
    {
        var reading = new ArgumentReading(command);
        reading.RefuseRepetition(All.Where(o => o is not Option<string[]>));
        Question[] questions = Questions(command);
        IEnumerable<string> ofQuestions = from question in questions
                                          let error = question.Error
                                          where error is not null
                                          select $"--what-if {question.Text}: {error}{(error.EndsWith('?') ? "" : ".")}";
        if (questions.Length > QuestionsMax)
            ofQuestions = [$"--what-if: at most {Counted.Of(QuestionsMax, "question")} are allowed; use `sweep` for more."];
        foreach (string text in command.GetValue(_require) ?? [])
        {
            if (ThresholdReader.ReadOfStudy(text, out _) is { } error)
                reading.Add(_require, error);
        }
        IReadOnlyList<Threshold> conditions = Conditions(reading);
        int seeds = reading.Count(_seeds, CapacitySettings.SeedsMax, StudyRequest.SeedsDefault);
        settings = new CapacitySettings(conditions, seeds)
        {
            Fixed = [.. Texts(command, _fix).SelectMany(keys => keys.Split(',', StringSplitOptions.TrimEntries))],
            WithCurves = reading.Flag(_curves),
            PlansHardware = !reading.Flag(_noPlan),
            IsThorough = reading.Flag(_thorough),
            SearchesEachSeed = reading.Text(_seeds) is not null,
        };
        if (string.IsNullOrWhiteSpace(reading.Text(_measured) ?? "results"))
            reading.Add(_measured, "the name of a result was expected and an empty one was given");
        return [.. reading.Errors, .. ofQuestions];
    }

    /// <summary>The different questions, in the order in which they were asked.</summary>
    public Question[] Questions(CommandResult command) => [.. Texts(command, _whatIf).Distinct().Select(text => new Question(text))];

    /// <summary>The service level as the user wrote it; null if there is none.</summary>
    public string? ServiceLevel(ParseResult parsed) => parsed.GetValue(_slo)?.Trim();

    /// <summary>Reads what the user wants to get from the study.</summary>
    public CapacityOutput Wanted(ParseResult parsed) => new(
        parsed.GetValue(_output)!, parsed.GetValue(_measured), parsed.GetValue(_json), parsed.GetValue(_junit),
        [.. (parsed.GetValue(_require) ?? [])
            .Select(text => ThresholdReader.ReadOfStudy(text, out Threshold? limit) is null ? limit : null).OfType<Threshold>()])
    {
        HasDetails = parsed.GetValue(_details),
        IsLive = parsed.GetValue(_live),
    };

    private static IEnumerable<string> Texts(CommandResult command, Option option) =>
        (command.GetResult(option)?.Tokens ?? []).Select(token => token.Value.Trim());

    private IReadOnlyList<Threshold> Conditions(ArgumentReading reading)
    {
        if (reading.Text(_slo) is not { } text)
            return DefaultServiceLevel.Standard.Conditions;
        IReadOnlyList<Threshold> conditions = ServiceLevelReader.Read(text, out IReadOnlyList<string> faults);
        foreach (string error in faults)
            reading.Add(_slo, error);
        return conditions;
    }
}

/// <summary>What a user wants to get from a capacity study.</summary>
/// <param name="Folder">Folder for the report.</param>
/// <param name="Measured">The live result whose projection error the report shows; null for the newest.</param>
/// <param name="Json">Whether to print only capacity.json.</param>
/// <param name="JUnit">File for the conditions as JUnit XML; null for none.</param>
/// <param name="Requirements">What the figures of every scenario must meet.</param>
internal sealed record CapacityOutput(string Folder, string? Measured, bool Json, string? JUnit, IReadOnlyList<Threshold> Requirements)
{
    /// <summary>Whether to print more than the first screen.</summary>
    public bool HasDetails { get; init; }

    /// <summary>Whether real processes confirm the knees.</summary>
    public bool IsLive { get; init; }
}
