using System.Text;
using System.Text.RegularExpressions;

namespace Aurigraph.Reports.Page;

/// <summary>Builds text for a page. Text from a scenario or a result is untrusted until it is escaped with <see cref="Escape"/>.</summary>
internal static partial class Html
{
    private static readonly string[] Units = ["%", "us", "ms", "s", "min", "B", "KB", "MB", "GB", "MB/s", "GB/s", "TPS"];

    /// <summary>Escapes text for use as content or as a quoted attribute. Characters that browsers do not display are replaced.</summary>
    public static string Escape(string text)
    {
        StringBuilder escaped = new(text.Length + 16);
        foreach (char c in text)
        {
            _ = c switch
            {
                '&' => escaped.Append("&amp;"),
                '<' => escaped.Append("&lt;"),
                '>' => escaped.Append("&gt;"),
                '"' => escaped.Append("&quot;"),
                '\'' => escaped.Append("&#39;"),
                '\n' or '\t' => escaped.Append(c),
                // Control characters and marks that change the text direction could make a page misleading.
                _ when char.IsControl(c) || c is (>= '\u202a' and <= '\u202e') or (>= '\u2066' and <= '\u2069') => escaped.Append('\ufffd'),
                _ => escaped.Append(c),
            };
        }
        return escaped.ToString();
    }

    /// <summary>Escapes a sentence and keeps each unit on the same line as its number.</summary>
    public static string Prose(string text)
    {
        string[] words = text.Split(' ');
        StringBuilder prose = new(words[0], text.Length + 16);
        foreach ((string before, string word) in words.Zip(words.Skip(1)))
            prose.Append(BelongTogether(before, word) ? '\u00a0' : ' ').Append(word);
        return Escape(prose.ToString());
    }

    /// <summary>Escapes a sentence in large type. Also keeps the names of nodes and containers on one line.</summary>
    public static string Headline(string text) => NodeName().Replace(Prose(text), "<span class=\"name\">$0</span>");

    private static bool BelongTogether(string before, string word) =>
        before == "±" || (before.Length > 0 && char.IsAsciiDigit(before[^1]) && Units.Contains(word.TrimEnd('.', ',', ';', ':', ')')));

    [GeneratedRegex("\\b(validator|business|slim)-(container-)?[0-9]+\\b", RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture,
        Timeout.Infinite)]
    private static partial Regex NodeName();
}
