namespace Aurigraph.Scenarios.Tables;

/// <summary>What a header or a title says, word by word.</summary>
internal sealed class Heading
{
    private readonly List<(int Start, int End)> _spans = [];

    /// <summary>Splits a text into words.</summary>
    public Heading(string text)
    {
        for (int i = 0; i < text.Length; i++)
        {
            // A capital after a small letter begins a word.
            bool continues = i > 0 && IsInWord(text[i - 1]) && IsInWord(text[i])
                && (!char.IsLower(text[i - 1]) || char.IsLower(text[i]) || char.IsNumber(text[i]));
            if (continues)
                _spans[^1] = (_spans[^1].Start, i + 1);
            else if (IsInWord(text[i]) || text[i] == '%')
                _spans.Add((i, i + 1));
        }
        Text = text;
        Words = [.. _spans.Select(span => text[span.Start] == '%' ? "percent" : text[span.Start..span.End].ToLowerInvariant())];
    }

    /// <summary>The text.</summary>
    public string Text { get; }

    /// <summary>The words in lower case: <c>avg</c>, <c>rtt</c> and <c>ms</c> for <c>avgRtt (ms)</c>.</summary>
    public IReadOnlyList<string> Words { get; }

    /// <summary>Whether it names a percentile, such as <c>p99</c> or <c>95th</c>.</summary>
    public bool HasPercentile => Words.Any(IsPercentile);

    /// <summary>Whether a word names a percentile.</summary>
    public static bool IsPercentile(string word) => word is "percentile" or [>= '0' and <= '9', >= '0' and <= '9', 't', 'h']
        || (word is ['p', _, _] or ['p', _, _, _] && word.Skip(1).All(char.IsAsciiDigit));

    /// <summary>Whether it has one of some words.</summary>
    public bool Has(params IReadOnlyList<string> words) => Words.Any(word => words.Contains(word, StringComparer.Ordinal));

    /// <summary>Whether it has one of some phrases, whose words are separated by one space.</summary>
    public bool Says(params IReadOnlyList<string> phrases)
    {
        string said = $" {string.Join(' ', Words)} ";
        return phrases.Any(phrase => said.Contains($" {phrase} ", StringComparison.Ordinal));
    }

    /// <summary>A word as it is written.</summary>
    public string Written(int index) => Text[_spans[index].Start.._spans[index].End];

    /// <summary>What stands between a word and the one before. For the number of words, it is what follows the last.</summary>
    public string Before(int index) => Text[(index == 0 ? 0 : _spans[index - 1].End)..(index < _spans.Count ? _spans[index].Start : ^0)];

    private static bool IsInWord(char c) => char.IsLetter(c) || char.IsNumber(c);
}
