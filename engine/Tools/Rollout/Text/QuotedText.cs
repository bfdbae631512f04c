using System.Text;

namespace Aurigraph.Rollout.Text;

/// <summary>Escapes text from a scenario for use in generated files.</summary>
internal static class QuotedText
{
    /// <summary>The text on a single line, for a comment or a sentence.</summary>
    public static string OneLine(string text) => string.Concat(text.Select(c => char.IsControl(c) || IsSeparator(c) ? ' ' : c)).Trim();

    /// <summary>Escapes text so that Markdown shows it as it is.</summary>
    public static string Markdown(string text)
    {
        StringBuilder escaped = new(text.Length + 8);
        foreach (char c in OneLine(text))
        {
            _ = c switch
            {
                '<' => escaped.Append("&lt;"),
                '>' => escaped.Append("&gt;"),
                '&' => escaped.Append("&amp;"),
                '\\' or '|' or '`' or '*' or '_' or '[' or ']' or '#' or '!' => escaped.Append('\\').Append(c),
                _ => escaped.Append(c),
            };
        }
        return escaped.ToString();
    }

    private static bool IsSeparator(char c) =>
        c is '\u2028' or '\u2029' or '\ufeff' or (>= '\u202a' and <= '\u202e') or (>= '\u2066' and <= '\u2069');
}
