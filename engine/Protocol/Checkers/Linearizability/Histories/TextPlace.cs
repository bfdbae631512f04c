namespace Aurigraph.Checkers.Linearizability.Histories;

/// <summary>A place in a text.</summary>
/// <param name="Line">The line, from 1.</param>
/// <param name="Column">The character in the line, from 1.</param>
public readonly record struct TextPlace(int Line, int Column)
{
    /// <summary><c>line 3, column 5</c>.</summary>
    public override string ToString() => $"line {Line}, column {Column}";
}
