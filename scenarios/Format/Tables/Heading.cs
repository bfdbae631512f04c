using System.Text.RegularExpressions;

namespace Aurigraph.Scenarios.Tables;

/// <summary>What a header or a title says, word by word.</summary>
internal sealed partial class Heading
{
    /// <summary>Splits a text into words.</summary>
    public Heading(string text) =>
        (Text, Words) = (text, [.. Word().Matches(text).Select(word => word.Value == "%" ? "percent" : word.Value.ToLowerInvariant())]);

    /// <summary>The text.</summary>
    public string Text { get; }

    /// <summary>The words in lower case: <c>avg</c>, <c>rtt</c> and <c>ms</c> for <c>avgRtt (ms)</c>.</summary>
    public IReadOnlyList<string> Words { get; }

    /// <summary>Whether it has one of some words.</summary>
    public bool Has(params IReadOnlyList<string> words) => Words.Any(word => words.Contains(word, StringComparer.Ordinal));

    /// <summary>Whether it has one of some phrases, whose words are separated by one space.</summary>
    public bool Says(params IReadOnlyList<string> phrases)
    {
        string said = $" {string.Join(' ', Words)} ";
        return phrases.Any(phrase => said.Contains($" {phrase} ", StringComparison.Ordinal));
    }

    /// <summary>Whether it names a percentile, such as <c>p99</c> or <c>95th</c>.</summary>
    public bool HasPercentile => Words.Any(word => Percentile().IsMatch(word));

    // A capital after a small letter begins a word.
    [GeneratedRegex(@"%|[\p{L}\p{N}](?:(?<!\p{Ll})[\p{L}\p{N}]|[\p{Ll}\p{N}])*", RegexOptions.None, TableLines.MatchMilliseconds)]
    private static partial Regex Word();

    [GeneratedRegex("^(?:p[0-9]{2,3}|[0-9]{2}th|percentile)$", RegexOptions.None, TableLines.MatchMilliseconds)]
    private static partial Regex Percentile();
}
