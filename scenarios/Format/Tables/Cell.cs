using Aurigraph.Scenarios.Yaml;

namespace Aurigraph.Scenarios.Tables;

/// <summary>A cell of a table and its position.</summary>
/// <param name="Line">Line on which its row begins, from 1.</param>
/// <param name="Column">Position of its first character in the row, from 1.</param>
/// <param name="Text">The content, without surrounding spaces and quotes.</param>
public readonly record struct Cell(int Line, int Column, string Text)
{
    private static readonly HashSet<string> NoValue = new(StringComparer.OrdinalIgnoreCase)
    {
        "", "-", "--", "\u2013", "\u2014", "n/a", "#n/a", "na", "nan", "null", "none", "timeout",
    };

    /// <summary>Whether the cell is empty, or says that nothing was measured.</summary>
    public bool IsMissing => NoValue.Contains(Text);

    /// <summary>The text for a message: shortened, and in backticks.</summary>
    public string Shown => $"`{ScalarNode.Shorten(Text)}`";

    /// <summary>Creates an error at the cell.</summary>
    public TableError Error(string message) => new(Line, Column, message);
}
