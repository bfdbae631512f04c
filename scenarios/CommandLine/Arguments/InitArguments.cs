using System.CommandLine;
using System.Globalization;
using Aurigraph.Scenarios;
using Aurigraph.Scenarios.Drafts;
using Aurigraph.Units;
using Spectre.Console;

namespace Aurigraph.CommandLine.Arguments;

/// <summary>Declares and reads the options of <c>init</c>. Asks for them on a terminal if none is given.</summary>
internal sealed class InitArguments
{
    private const int CountMax = 1_000;
    private const double CoresMax = 4_096;

    private readonly Option<int> _validators = Number("--validators", "Number of validator containers.", 4);
    private readonly Option<int> _business = Number("--business", "Number of containers that admit transactions.", 2);
    private readonly Option<double> _cores = Number("--cores", "Cores of each container, as `lscpu` shows them.", 2d);
    private readonly Option<double> _memory = Number("--memory", "Memory of each container in GB, as `free --giga` shows it.", 2d);
    private readonly Option<double> _rate = Number("--rate", "Load in transactions per second.", 1_000d);

    private readonly Option<string> _network = new("--network")
    {
        Description = "A network of the catalog (see `aurigraph-sim list`).",
        HelpName = "NAME",
        DefaultValueFactory = _ => "lan-10g",
    };

    /// <summary>Adds the options to the command.</summary>
    public void AddTo(Command command)
    {
        _network.AcceptOnlyFromAmong([.. Catalog.BuiltIn.Parts("networks")]);
        foreach (Option option in All)
            command.Add(option);
    }

    /// <summary>Whether the user gave none of the options.</summary>
    public bool AreAbsent(ParseResult parsed) => All.All(o => parsed.GetResult(o) is null or { Implicit: true });

    /// <summary>The options that the user gave, without defaults.</summary>
    public DraftChoices Given(ParseResult parsed, string name)
    {
        T? Own<T>(Option<T> option) where T : struct => parsed.GetResult(option) is { Implicit: false } ? parsed.GetValue(option) : null;
        return new(name)
        {
            Validators = Own(_validators),
            Business = Own(_business),
            Cores = Own(_cores),
            Memory = Own(_memory) is { } memory ? Gigabytes(memory) : null,
            Rate = Own(_rate),
            Network = parsed.GetResult(_network) is { Implicit: false } ? parsed.GetValue(_network) : null,
        };
    }

    /// <summary>Makes a scenario from the options.</summary>
    public ScenarioDraft Read(ParseResult parsed, string name) => Draft(name, parsed.GetValue(_validators), parsed.GetValue(_business),
        parsed.GetValue(_cores), parsed.GetValue(_memory), parsed.GetValue(_rate), parsed.GetValue(_network)!);

    /// <summary>Makes a scenario from the answers of the user.</summary>
    public static ScenarioDraft Ask(IAnsiConsole terminal, string name)
    {
        T Answer<T>(string question, T otherwise, double max) => terminal.Prompt(new TextPrompt<T>(question)
        {
            Culture = CultureInfo.InvariantCulture,
            Validator = v => Convert.ToDouble(v, CultureInfo.InvariantCulture) is var given && given > 0 && given <= max
                ? ValidationResult.Success() : ValidationResult.Error($"A number above 0, up to {max}."),
        }.DefaultValue(otherwise));
        int validators = Answer("How many servers run validators?", 4, CountMax);
        int business = Answer("How many servers admit transactions?", 2, CountMax);
        double cores = Answer("How many cores has each (lscpu)?", 2d, CoresMax);
        double memory = Answer("How many GB of memory has each (free --giga)?", 2d, CoresMax);
        double rate = Answer("How many transactions a second do you expect?", 1_000d, 1e9);
        string network = terminal.Prompt(new SelectionPrompt<string> { Title = "Which network is closest to yours?", PageSize = 12 }
            .AddChoices(["lan-10g", .. Catalog.BuiltIn.Parts("networks").Where(n => n != "lan-10g")]));
        return Draft(name, validators, business, cores, memory, rate, network);
    }

    private IEnumerable<Option> All => [_validators, _business, _cores, _memory, _rate, _network];

    private static ScenarioDraft Draft(
        string name, int validators, int business, double cores, double memory, double rate, string network)
    {
        ByteCount size = Gigabytes(memory);
        return new(name, [new(NodeRole.Validator, validators, cores, size), new(NodeRole.Business, business, cores, size)], rate)
        {
            Network = network,
        };
    }

    private static ByteCount Gigabytes(double count) => new((long)Math.Round(count * 1e9));

    private static Option<T> Number<T>(string name, string description, T otherwise)
    {
        var option = new Option<T>(name) { Description = description, HelpName = "N", DefaultValueFactory = _ => otherwise };
        double max = name == "--rate" ? 1e9 : name is "--cores" or "--memory" ? CoresMax : CountMax;
        option.Validators.Add(given =>
        {
            if (given.Tokens is not [var token])
                return;
            bool isNumber = double.TryParse(token.Value, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out double value);
            if (!isNumber || value <= 0 || value > max || (otherwise is int && value != Math.Floor(value)))
                given.AddError($"{name} {token.Value}: a {(otherwise is int ? "whole " : "")}number above 0, up to {max}, was expected.");
        });
        return option;
    }
}
