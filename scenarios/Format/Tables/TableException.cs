namespace Aurigraph.Scenarios.Tables;

/// <summary>An error at one position of a table.</summary>
/// <param name="Line">Line, from 1.</param>
/// <param name="Column">Position in the line at which the cell begins, from 1.</param>
/// <param name="Message">What was found, what was expected, and what to do.</param>
public sealed record TableError(int Line, int Column, string Message);

/// <summary>A table cannot be read.</summary>
public sealed class TableException : Exception
{
    /// <summary>How many errors of a table are listed.</summary>
    public const int ErrorsMax = 20;

    /// <summary>Creates the exception from at least one error.</summary>
    public TableException(params IReadOnlyList<TableError> errors)
        : base($"line {errors[0].Line}, column {errors[0].Column}: {errors[0].Message}") =>
        Errors = [.. errors.OrderBy(e => e.Line).ThenBy(e => e.Column).Take(ErrorsMax)];

    /// <summary>The first errors, in the order of the text.</summary>
    public IReadOnlyList<TableError> Errors { get; }

    /// <summary>Throws if there are errors.</summary>
    internal static void ThrowIfAny(IReadOnlyList<TableError> errors)
    {
        if (errors.Count > 0)
            throw new TableException(errors);
    }
}
