using System.Globalization;

namespace Aurigraph.Scenarios.Yaml;

/// <summary>Makes text of a user safe for a YAML comment or a line on a terminal.</summary>
public static class CommentText
{
    /// <summary>The text with <c>?</c> for each character that ends a line, controls a terminal or is not allowed in YAML.</summary>
    public static string Of(string text) => string.Concat(text.Select(c => char.GetUnicodeCategory(c) is UnicodeCategory.Control
        or UnicodeCategory.Format or UnicodeCategory.LineSeparator or UnicodeCategory.ParagraphSeparator or UnicodeCategory.Surrogate
        or UnicodeCategory.OtherNotAssigned ? '?' : c));
}
