using System.CommandLine;
using System.CommandLine.Parsing;
using System.Globalization;
using Aurigraph.Scenarios;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Arguments;

/// <summary>The option <c>--rate</c>, which replaces the stages of a scenario with one constant load.</summary>
internal sealed class RateOption
{
    /// <summary>Names that people try instead.</summary>
    private static readonly string[] Guesses = ["--tps", "--load", "--throughput"];

    /// <summary>The option. Its value is the override that it stands for.</summary>
    public Option<string?> Option { get; } = new("--rate")
    {
        Description = "Offers this constant load instead of `workload.stages`, in transactions per second, for example --rate 50K.",
        HelpName = "TPS",
        CustomParser = Read,
    };

    /// <summary>Whether a word of the command line probably means this option.</summary>
    public static bool IsMeantBy(string word) => Guesses.Contains(word.Split('=')[0], StringComparer.OrdinalIgnoreCase);

    /// <summary>The override that the option stands for; empty if it was not given.</summary>
    public IReadOnlyList<string> Overrides(ParseResult parsed) => parsed.GetValue(Option) is { } change ? [change] : [];

    private static string? Read(ArgumentResult argument)
    {
        string text = argument.Tokens[0].Value;
        if (RateReader.Read(text, out Rate rate) is null && rate.PerSecond > 0)
            return string.Create(CultureInfo.InvariantCulture, $"workload.stages=[{{rate: {rate.PerSecond:0.#########}/s, for: rest}}]");
        argument.AddError($"--rate {text}: a number of transactions per second above 0 was expected, for example --rate 50K.");
        return null;
    }
}
