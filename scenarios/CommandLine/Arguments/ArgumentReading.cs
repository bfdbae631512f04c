using System.CommandLine;
using System.CommandLine.Parsing;
using System.Globalization;
using Aurigraph.Scenarios;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Arguments;

/// <summary>Reads options from their text and collects the errors, so that all errors on a command line are reported at once. Missing and
/// invalid options have their default.</summary>
internal sealed class ArgumentReading(CommandResult command)
{
    private readonly List<string> _errors = [];
    private readonly SortedSet<string> _invalid = new(StringComparer.Ordinal);

    /// <summary>All errors so far, each with its option.</summary>
    public IReadOnlyList<string> Errors => _errors;

    /// <summary>Adds options to a command that may each be given once, and a check of their values.</summary>
    public static void Declare(Command command, IReadOnlyList<Option> options, Action<ArgumentReading> check)
    {
        foreach (Option option in options)
            command.Add(option);
        command.Validators.Add(parsed =>
        {
            var reading = new ArgumentReading(parsed);
            reading.RefuseRepetition(options);
            check(reading);
            foreach (string error in reading.Errors)
                parsed.AddError(error);
        });
    }

    /// <summary>The value of an option; null unless exactly one was given. The parser reports missing values.</summary>
    public string? Text(Option option) => command.GetResult(option) is { Tokens: [var token] } ? token.Value : null;

    /// <summary>Whether a flag was given.</summary>
    public bool Flag(Option<bool> option) => command.GetResult(option) is { Implicit: false, Errors: var errors } && !errors.Any()
        && command.GetValue(option);

    /// <summary>Whether an option has an error.</summary>
    public bool IsInvalid(Option option) => _invalid.Contains(option.Name);

    /// <summary>Adds an error for an option.</summary>
    public void Add(Option option, string what)
    {
        _invalid.Add(option.Name);
        _errors.Add($"{option.Name}{(Text(option) is { } text ? $" {text}" : "")}: {what}{(what.EndsWith('?') ? "" : ".")}");
    }

    /// <summary>Adds an error for each option that was given more than once.</summary>
    public void RefuseRepetition(IEnumerable<Option> options)
    {
        foreach (Option option in options)
        {
            if (command.GetResult(option) is { Tokens.Count: > 1 and var times })
                Add(option, $"it was given {times} times; only one is allowed");
        }
    }

    /// <summary>Reads a whole number.</summary>
    /// <param name="option">The option.</param>
    /// <param name="max">Largest valid value.</param>
    /// <param name="otherwise">Default value.</param>
    /// <param name="range">Valid range as text, such as "from 1 to 9".</param>
    public ulong Whole(Option option, ulong max, ulong otherwise, string range)
    {
        if (Text(option) is not { } text)
            return otherwise;
        if (ulong.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out ulong number) && number <= max)
            return number;
        Add(option, $"a whole number {range} was expected, for example {option.Name} {otherwise}");
        return otherwise;
    }

    /// <summary>Reads a whole number of at least 1, or of another positive minimum.</summary>
    public int Count(Option option, int max, int otherwise, int min = 1)
    {
        int count = (int)Whole(option, (ulong)max, (ulong)otherwise, $"from {min} to {max}");
        if (count >= min)
            return count;
        Add(option, $"a whole number from {min} to {max} was expected, for example {option.Name} {otherwise}");
        return otherwise;
    }

    /// <summary>Reads a duration.</summary>
    public Duration Time(Option option, Duration otherwise)
    {
        if (Text(option) is not { } text)
            return otherwise;
        return Ends(option, [text]) is [var time] ? time : otherwise;
    }

    /// <summary>Reads MIN..MAX.</summary>
    public (Duration Min, Duration Max) Range(Option option, (Duration Min, Duration Max) otherwise)
    {
        if (Text(option) is not { } text)
            return otherwise;
        if (Split(text) is not { } ends)
        {
            Add(option, "a shortest and a longest duration were expected, for example 150ms..300ms");
            return otherwise;
        }
        return Ends(option, ends) is [var min, var max] ? (min, max) : otherwise;
    }

    /// <summary>Reads a duration or uniform:MIN..MAX.</summary>
    public (Duration Min, Duration Max) Latency(Option option, (Duration Min, Duration Max) otherwise)
    {
        const string Uniform = "uniform:";
        if (Text(option) is not { } text)
            return otherwise;
        string[]? ends = text.StartsWith(Uniform, StringComparison.Ordinal) ? Split(text[Uniform.Length..]) : [text, text];
        if (ends is null
            || (ends[0] == text && (text.Contains("..", StringComparison.Ordinal) || text.Contains(':', StringComparison.Ordinal))))
        {
            Add(option, "a duration such as 1.6ms or a range such as uniform:30ms..40ms was expected");
            return otherwise;
        }
        return Ends(option, ends) is [var min, var max] ? (min, max) : otherwise;
    }

    /// <summary>Reads on or off.</summary>
    public bool Switch(Option option, bool otherwise)
    {
        switch (Text(option))
        {
            case null:
                return otherwise;
            case "on":
                return true;
            case "off":
                return false;
            default:
                Add(option, "`on` or `off` was expected");
                return otherwise;
        }
    }

    private static string[]? Split(string text) =>
        text.IndexOf("..", StringComparison.Ordinal) is var dots and > 0 ? [text[..dots], text[(dots + 2)..]] : null;

    /// <summary>Reads several durations. If one is invalid, adds all errors and returns null.</summary>
    private Duration[]? Ends(Option option, string[] texts)
    {
        var times = new Duration[texts.Length];
        var faults = new List<string>();
        for (int i = 0; i < texts.Length; i++)
        {
            if (DurationReader.Read(texts[i], out times[i]) is { } error)
                faults.Add(error);
        }
        if (faults.Count == 0)
            return times;
        foreach (string error in faults.Distinct(StringComparer.Ordinal))
            Add(option, error);
        return null;
    }
}
