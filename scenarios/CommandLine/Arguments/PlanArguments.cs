using System.CommandLine;
using System.Globalization;
using Aurigraph.Capacity.Hardware;
using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Search;
using Aurigraph.CommandLine.Output;
using Aurigraph.Experiment;
using Aurigraph.Runs;
using Aurigraph.Studies.Planning;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Arguments;

/// <summary>Declares and reads the options of <c>plan</c>.</summary>
internal sealed class PlanArguments
{
    private static readonly LossUnit[] Units = Enum.GetValues<LossUnit>();

    private readonly Option<string> _target = new("--target")
    {
        Description = "The load to sustain and the conditions to meet at that load, for example \"1M/s, finality.p95 < 200ms\". Default: " +
            "the highest load of the scenario, with its limits on finality.",
        HelpName = "TARGET",
    };

    private readonly Option<string> _survive = new("--survive")
    {
        Description = "A design must sustain the target after the loss of any one node, container, host, zone, region or organisation. " +
            "Default: a design tolerates as many failures as the scenario does.",
        HelpName = "UNIT",
    };

    private readonly Option<string[]> _fix = new("--fix")
    {
        Description = "A scenario key that must not change, with all keys below it, for example storage.state. May be repeated.",
        HelpName = "KEY",
        Arity = ArgumentArity.OneOrMore,
    };

    private readonly Option<string> _prices = new("--prices")
    {
        Description = "A CSV file with the columns item, size, price and currency. Its prices replace the guessed prices.",
        HelpName = "FILE",
    };

    private readonly Option<string[]> _release = new("--release")
    {
        Description = "Lets designs change what is normally kept: the `validators` or `archives` of each organisation, or which nodes " +
            "check `signatures`. May be repeated.",
        HelpName = "WHAT",
        Arity = ArgumentArity.OneOrMore,
    };

    private readonly Option<string> _confidence = new("--confidence")
    {
        Description = "The uncertain inputs are sampled at random. The recommended design must meet the target in this share of the " +
            "samples. Default: 90%.",
        HelpName = "SHARE",
    };

    private readonly Option<string> _utilisation = new("--max-utilisation")
    {
        Description = "The share of any resource that the recommendation may use. Default: 80%.",
        HelpName = "SHARE",
    };

    private readonly Option<bool> _details = new("--details") { Description = "Also prints all designs, their changes and the formulas." };

    private readonly Option<string> _out =
        new("--out")
        {
            Description = "Writes each design to this folder as a scenario, along with a report page and the bill.",
            HelpName = "DIR",
        };

    private readonly Option<string> _timeLimit = new("--time-limit")
    {
        Description = "Stops the search after this time, at most 24h, and reports the best designs so far. Default: 15m.",
        HelpName = "DURATION",
    };

    private readonly Option<bool> _json = new("--json") { Description = "Prints only the plan, as JSON, to standard output." };
    private readonly Option<bool> _verify = new("--verify") { Description = "Simulates each design at the target. This is the default." };
    private readonly Option<bool> _closedForm = new("--no-verify") { Description = "Only calculates the designs, without a simulation." };

    private readonly MachineListArguments _machines;
    private readonly HorizonOption _horizon;

    /// <summary>Adds the options to a command.</summary>
    public PlanArguments(Command command)
    {
        Option[] single = [_target, _survive, _prices, _confidence, _utilisation, _out, _timeLimit, _details, _json, _verify, _closedForm];
        ArgumentReading.Declare(command, single, reading =>
        {
            _ = (Share(reading, _confidence), Share(reading, _utilisation));
            if (reading.Text(_survive) is { } unit && !Units.Select(Tolerance.Word).Contains(unit))
                reading.Add(_survive, "`node`, `container`, `host`, `zone`, `region` or `organisation` was expected");
            if (TimeLimit(reading) is { Seconds: <= 0 or > 86_400 })
                reading.Add(_timeLimit, "a duration above 0 and up to 24h was expected, for example --time-limit 5m");
            if (reading.Text(_out) is { } folder && string.IsNullOrWhiteSpace(folder))
                reading.Add(_out, "a folder was expected, for example --out designs");
        });
        command.Add(_fix);
        _machines = new MachineListArguments(command);
        command.Add(_release);
        _horizon = new HorizonOption(command,
            "How long the load must be sustained, such as 48h or 90d. Designs are sized for the state and the archives of that age. " +
            "Default for the bill: 30d, or 365d if the load creates records, or the retention time if that is longer.");
        command.Validators.Add(parsed =>
        {
            var reading = new ArgumentReading(parsed);
            if (reading.Flag(_verify) && reading.Flag(_closedForm))
                parsed.AddError("--verify and --no-verify exclude each other.");
            if (reading.Text(_target) is { } text && TargetReading.Read(text, out IReadOnlyList<string> errors) is null)
            {
                foreach (string error in errors)
                    parsed.AddError($"--target: {error}.");
            }
        });
    }

    /// <summary>Reads valid options. If they do not suit the scenario, prints why and returns null.</summary>
    public PlanRequest? Read(ParseResult parsed, LoadedScenario scenario)
    {
        var reading = new ArgumentReading(parsed.CommandResult);
        List<string> errors = [];
        string text = reading.Text(_target) ?? TargetReading.StatedIn(scenario.Experiment);
        PlanTarget? target = TargetReading.Read(text, out IReadOnlyList<string> ofTarget);
        errors.AddRange(ofTarget);
        errors.AddRange(KindMetrics.UnknownKinds(target?.Conditions ?? [], scenario.Experiment.Workload));
        PlanRules rules = Rules(parsed, reading, errors);
        errors.AddRange(FixedKeyReading.Errors(rules.Fixed, scenario));
        if (errors.Count == 0)
            errors.AddRange(Contradictions(new Planner(scenario.Experiment, scenario.Reading.ContainerGroups, target!, rules), scenario));
        if (errors.Count > 0)
        {
            Terminal.Warn([.. errors.Select(e => $"aurigraph-sim: {e}{(e.EndsWith('?') ? "" : ".")}"), "Nothing was run."]);
            return null;
        }
        Terminal.Warn((rules.Machines?.Remarks ?? rules.Prices.Remarks).Select(remark => $"note: {remark}."));
        if (TracePeak.Factor(scenario.Experiment.Workload) is > 1 and double peak)
        {
            Terminal.Warn($"note: the designs carry {NumberFormat.Count(target!.Tps)} TPS without a break. That is the peak of the trace "
                + $"if its mean is {NumberFormat.Count(target.Tps / peak)} TPS.");
        }
        string[] words = [.. parsed.Tokens.Select(token => token.Value)];
        bool simulates = !reading.Flag(_closedForm);
        return new PlanRequest(text, target!, rules, reading.Text(_out), TimeLimit(reading), reading.Flag(_json), simulates)
        {
            IsBrief = !reading.Flag(_details),
            Command = Line(words),
            CommandWithoutTarget = Line(words.Where((word, at) => word != _target.Name && (at == 0 || words[at - 1] != _target.Name))),
        };
    }

    private static string Line(IEnumerable<string> words) => string.Join(' ', words.Select(ReplayCommand.Word).Prepend(ProgramName.Text));

    private static string[] Listed(string[]? values) =>
        [.. (values ?? []).SelectMany(value => value.Split(',', StringSplitOptions.TrimEntries)).Distinct()];

    private static string Word(Safeguard kept) => kept.ToString().ToLowerInvariant();

    private static IEnumerable<string> Contradictions(Planner planner, LoadedScenario scenario)
    {
        if (planner.Contradiction() is var (key, cause))
            yield return $"--fix {key}: {cause}; remove the option, or give the key another value with --set";
        else if (planner.Unsurvivable() is { } reason)
            yield return $"{scenario.File}: --survive {Tolerance.Word(planner.Rules.Survive!.Value)}: {reason}";
    }

    private static double? Share(ArgumentReading reading, Option<string> option)
    {
        if (reading.Text(option) is not { } text)
            return null;
        if (double.TryParse(text.TrimEnd('%', ' '), NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out double number)
            && (text.EndsWith('%') || number > 1 ? number / 100 : number) is >= 0.1 and <= 1 and double share)
            return share;
        reading.Add(option, $"a share from 10% to 100% was expected, for example {option.Name} 75%");
        return null;
    }

    private PlanRules Rules(ParseResult parsed, ArgumentReading reading, List<string> errors)
    {
        IReadOnlyList<string> ofPrices = [];
        PriceTable? prices = reading.Text(_prices) is { } file ? PriceFile.Read(file, out ofPrices) : null;
        MachineList? machines = _machines.Read(parsed, errors);
        string[] released = Listed(parsed.GetValue(_release));
        errors.AddRange(ofPrices);
        errors.AddRange(released.Except(Enum.GetValues<Safeguard>().Select(Word))
            .Select(unknown => $"--release {unknown}: `validators`, `signatures` or `archives` was expected"));
        if (prices is not null && machines is not null)
            errors.Add("--prices and --machines both say what is for sale; remove one of the two");
        return new PlanRules
        {
            Survive = Units.Cast<LossUnit?>().FirstOrDefault(u => Tolerance.Word(u!.Value) == reading.Text(_survive)),
            Fixed = Listed(parsed.GetValue(_fix)),
            Horizon = _horizon.Read(parsed),
            Prices = prices ?? PriceTable.Reference,
            Machines = machines,
            Kept = [.. Enum.GetValues<Safeguard>().ExceptBy(released, Word)],
            Confidence = Share(reading, _confidence) ?? PlanRules.Default.Confidence,
            UtilisationMax = Share(reading, _utilisation) ?? PlanRules.Default.UtilisationMax,
        };
    }

    private Duration TimeLimit(ArgumentReading reading) => reading.Time(_timeLimit, Duration.FromSeconds(900));
}

/// <summary>What the user asks of <c>plan</c>.</summary>
/// <param name="Text">The target as written.</param>
/// <param name="Target">The target.</param>
/// <param name="Rules">The rules, without a deadline.</param>
/// <param name="Folder">Where to write the designs; null for nowhere.</param>
/// <param name="TimeLimit">How long the search may take.</param>
/// <param name="Json">Whether to print the JSON document instead of text.</param>
/// <param name="Simulates">Whether to confirm designs by simulation.</param>
internal sealed record PlanRequest(
    string Text, PlanTarget Target, PlanRules Rules, string? Folder, Duration TimeLimit, bool Json, bool Simulates)
{
    /// <summary>Whether to print only the first screen.</summary>
    public required bool IsBrief { get; init; }

    /// <summary>The command as a shell takes it.</summary>
    public required string Command { get; init; }

    /// <summary>The same without the option <c>--target</c>.</summary>
    public required string CommandWithoutTarget { get; init; }
}
