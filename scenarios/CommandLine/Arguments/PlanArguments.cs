using System.CommandLine;
using Aurigraph.Capacity.Planning;
using Aurigraph.CommandLine.Output;
using Aurigraph.Runs;
using Aurigraph.Studies.Planning;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Arguments;

/// <summary>Declares and reads the options of <c>plan</c>.</summary>
internal sealed class PlanArguments
{
    private static readonly LossUnit[] Units = [LossUnit.Node, LossUnit.Container, LossUnit.Host];

    private readonly Option<string> _target = new("--target")
    {
        Description = "A rate and conditions that must hold at it, for example \"1M/s, finality.p95 < 200ms\".",
        HelpName = "TARGET",
        Required = true,
    };

    private readonly Option<string> _survive = new("--survive")
    {
        Description = "A design must carry the target after the loss of any one of these. Default: it tolerates as much as the scenario.",
        HelpName = "node|container|host",
    };

    private readonly Option<string[]> _fix = new("--fix")
    {
        Description = "A scenario key that must not change, with all keys below it, for example storage.state. May be repeated.",
        HelpName = "KEY",
        Arity = ArgumentArity.OneOrMore,
    };

    private readonly Option<string> _prices = new("--prices")
    {
        Description = "A CSV file of prices that replaces the guessed ones, with the columns item, size, price and currency.",
        HelpName = "FILE",
    };

    private readonly Option<string> _out =
        new("--out") { Description = "Writes each design as a scenario into this folder, and a page with a chart.", HelpName = "DIR" };

    private readonly Option<string> _timeLimit = new("--time-limit")
    {
        Description = "Ends the search with the best designs so far. At most 24h. Default: 15m.",
        HelpName = "DURATION",
    };

    private readonly Option<bool> _json = new("--json") { Description = "Prints only the plan, as JSON, to standard output." };
    private readonly Option<bool> _verify = new("--verify") { Description = "Simulates each design at the target. This is the default." };
    private readonly Option<bool> _closedForm = new("--no-verify") { Description = "Only calculates the designs, without a simulation." };

    private readonly HorizonOption _horizon;

    /// <summary>Adds the options to a command.</summary>
    public PlanArguments(Command command)
    {
        ArgumentReading.Declare(command, [_target, _survive, _prices, _out, _timeLimit, _json, _verify, _closedForm], reading =>
        {
            if (reading.Text(_survive) is { } unit && !Units.Select(Tolerance.Word).Contains(unit))
                reading.Add(_survive, "`node`, `container` or `host` was expected");
            if (TimeLimit(reading) is { Seconds: <= 0 or > 86_400 })
                reading.Add(_timeLimit, "a duration above 0 and up to 24h was expected, for example --time-limit 5m");
            if (reading.Text(_out) is { } folder && string.IsNullOrWhiteSpace(folder))
                reading.Add(_out, "a folder was expected, for example --out designs");
        });
        command.Add(_fix);
        _horizon = new HorizonOption(command);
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
        string text = reading.Text(_target)!;
        PlanTarget target = TargetReading.Read(text, out _)!;
        string[] keys = [.. (parsed.GetValue(_fix) ?? []).SelectMany(k => k.Split(',', StringSplitOptions.TrimEntries)).Distinct()];
        IReadOnlyList<string> ofPrices = [];
        PriceTable? prices = reading.Text(_prices) is { } file ? PriceFile.Read(file, out ofPrices) : PriceTable.Reference;
        List<string> errors = [.. FixedKeyReading.Errors(keys, scenario), .. ofPrices];
        var rules = new PlanRules
        {
            Survive = Units.Cast<LossUnit?>().FirstOrDefault(u => Tolerance.Word(u!.Value) == reading.Text(_survive)),
            Fixed = keys,
            Horizon = _horizon.Read(parsed),
            Prices = prices ?? PriceTable.Reference,
        };
        if (errors.Count == 0
            && new Planner(scenario.Experiment, scenario.Reading.ContainerGroups, target, rules).Contradiction() is var (key, cause))
            errors.Add($"--fix {key}: {cause}; remove the option, or give the key another value with --set");
        bool simulates = !reading.Flag(_closedForm);
        if (!simulates && rules.Horizon is not null)
            errors.Add("--horizon needs a simulation, which --no-verify leaves out; remove one of the two");
        if (errors.Count == 0)
            return new PlanRequest(text, target, rules, reading.Text(_out), TimeLimit(reading), reading.Flag(_json), simulates);
        Terminal.Warn([.. errors.Select(e => $"aurigraph-sim: {e}{(e.EndsWith('?') ? "" : ".")}"), "Nothing was run."]);
        return null;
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
    string Text, PlanTarget Target, PlanRules Rules, string? Folder, Duration TimeLimit, bool Json, bool Simulates);
