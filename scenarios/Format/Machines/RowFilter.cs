using System.IO.Enumeration;

namespace Aurigraph.Scenarios.Machines;

/// <summary>A condition on the rows of a list, such as <c>region=east-1</c> or <c>family!=t3,t3a</c>.</summary>
/// <param name="Key">A key of <c>--column</c>, or the header of a column.</param>
/// <param name="Values">The values, of which a row must have one. Letter case does not matter, and <c>*</c> stands for any text.</param>
/// <param name="Excludes">Whether a row must have none of them instead.</param>
public sealed record RowFilter(string Key, IReadOnlyList<string> Values, bool Excludes)
{
    /// <summary>Reads a condition; null if it lacks a key or a value.</summary>
    public static RowFilter? Read(string text)
    {
        ArgumentNullException.ThrowIfNull(text);
        if (text.Split('=', 2, StringSplitOptions.TrimEntries) is not [[_, ..] key, var all] || key == "!")
            return null;
        string[] values = all.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        return values.Length == 0 ? null : new RowFilter(key.TrimEnd('!', ' '), values, key.EndsWith('!'));
    }

    /// <summary>Whether a cell has a value. A cell may list several, such as the regions in which a machine is sold.</summary>
    internal static bool Has(string cell, string value) => Is(cell, value)
        || (cell.AsSpan().ContainsAny(",;") && cell.Split([',', ';'], StringSplitOptions.TrimEntries).Any(part => Is(part, value)));

    /// <summary>Whether the name of a machine begins with a family: <c>m7i.large</c> with <c>m7i</c>, <c>n2-standard-8</c> with <c>n2</c>,
    /// <c>CX22</c> with <c>CX</c>, and <c>Standard_D4s_v5</c> with <c>D</c>.</summary>
    internal static bool IsOfFamily(string name, string family)
    {
        const string Prefix = "Standard_";
        string own = name.StartsWith(Prefix, StringComparison.OrdinalIgnoreCase) ? name[Prefix.Length..] : name;
        if (own.IndexOf('.', StringComparison.Ordinal) is > 0 and int dot && !family.Contains('.', StringComparison.Ordinal))
            return Is(own[..dot], family);
        return Enumerable.Range(1, own.Length).Any(end => Is(own[..end], family)
            && (end == own.Length || !char.IsLetterOrDigit(own[end]) || (char.IsLetter(own[end - 1]) && char.IsDigit(own[end]))));
    }

    private static bool Is(string text, string pattern) => FileSystemName.MatchesSimpleExpression(pattern, text);
}
