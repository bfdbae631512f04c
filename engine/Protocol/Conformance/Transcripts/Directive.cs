using System.Globalization;

namespace Aurigraph.Conformance.Transcripts;

/// <summary>A command of a transcript with its expected answer.</summary>
public sealed record Directive
{
    private const long NumberMax = 1_000_000_000;

    /// <summary>The line number of the command, from 1.</summary>
    public required int Line { get; init; }

    /// <summary>The command.</summary>
    public required string Command { get; init; }

    /// <summary>The arguments, in order.</summary>
    public required IReadOnlyList<Argument> Arguments { get; init; }

    /// <summary>The input: the lines between the command and the separator.</summary>
    public required IReadOnlyList<string> Input { get; init; }

    /// <summary>The lines of the expected answer.</summary>
    public required IReadOnlyList<string> Expected { get; init; }

    /// <summary>The line number at which the answer starts, from 1: the line after the separator.</summary>
    public required int AnswerLine { get; init; }

    /// <summary>The line number after the answer and its closing separators.</summary>
    public required int EndLine { get; init; }

    /// <summary>The command and its arguments as text.</summary>
    public string Text => string.Join(' ', [Command, .. Arguments.Select(a => a.ToString())]);

    /// <summary>Returns the values of an argument, or null if it is missing.</summary>
    public IReadOnlyList<string>? Values(string key) => Arguments.FirstOrDefault(a => a.Key == key)?.Values;

    /// <summary>Returns the single value of an argument, or null if it is missing.</summary>
    /// <exception cref="TranscriptException">The argument has no value or several.</exception>
    public string? Value(string key) => Values(key) switch
    {
        null => null,
        [var value] => value,
        _ => throw Wrong($"the argument `{key}` takes one value: {key}=VALUE"),
    };

    /// <summary>Returns a boolean argument: false if it is missing, true if it has no value.</summary>
    /// <exception cref="TranscriptException">The value is neither true nor false.</exception>
    public bool Switch(string key) => Values(key) switch
    {
        null or ["false"] => false,
        [] or ["true"] => true,
        _ => throw Wrong($"the argument `{key}` is true or false"),
    };

    /// <summary>Returns an argument as a non-negative whole number, or null if it is missing.</summary>
    /// <exception cref="TranscriptException">The value is not such a number.</exception>
    public long? Number(string key) => Value(key) is { } text ? NumberOf(text) : null;

    /// <summary>Returns an argument as a list of whole numbers; empty if it is missing.</summary>
    /// <exception cref="TranscriptException">A value is not a whole number.</exception>
    public IReadOnlyList<long> Numbers(string key) => [.. (Values(key) ?? []).Select(NumberOf)];

    /// <summary>Returns the arguments without a value as numbers.</summary>
    /// <exception cref="TranscriptException">One of them is not a whole number.</exception>
    public IReadOnlyList<long> BareNumbers => [.. Arguments.Where(a => a.Values.Count == 0).Select(a => NumberOf(a.Key))];

    /// <summary>Returns the argument without a value at a position.</summary>
    /// <exception cref="TranscriptException">There are too few such arguments.</exception>
    public string Bare(int position, string what)
    {
        string[] bare = [.. Arguments.Where(a => a.Values.Count == 0).Select(a => a.Key)];
        return position < bare.Length ? bare[position] : throw Wrong($"`{Command}` needs {what}");
    }

    /// <summary>Returns the argument without a value at a position, as a number.</summary>
    /// <exception cref="TranscriptException">There are too few such arguments, or it is not a whole number.</exception>
    public long BareNumber(int position, string what) => NumberOf(Bare(position, what));

    /// <summary>Parses a whole number from 0 to 1,000,000,000.</summary>
    /// <exception cref="TranscriptException">The text is not such a number.</exception>
    public long NumberOf(string text) =>
        long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out long number) && number <= NumberMax
        ? number
        : throw Wrong($"expected a whole number of at most {NumberMax}; found `{text}`");

    /// <summary>Creates an exception for an error in this directive.</summary>
    public TranscriptException Wrong(string what) => new(Line, what);
}
