namespace Aurigraph.Measurement.Accuracy;

/// <summary>The recorded error of a table, for comparison with later errors.</summary>
/// <param name="Table">The table.</param>
/// <param name="Use">Whether the rows are fitted or held out.</param>
/// <param name="Rows">Number of rows.</param>
/// <param name="MeanAbsolute">Mean of the absolute errors.</param>
/// <param name="Bias">Mean of the signed errors.</param>
/// <param name="Worst">The error that is furthest from 0.</param>
public sealed record RecordedError(string Table, RowUse Use, int Rows, double MeanAbsolute, double Bias, double Worst)
{
    /// <summary>Mean errors that differ by no more than this count as the same. Records are rounded to 0.01 %.</summary>
    public const double Tolerance = 0.0005;

    /// <summary>Compares an error with its record.</summary>
    /// <param name="now">The current error.</param>
    /// <param name="recorded">Its record; null if there is none.</param>
    public static ErrorChange Compare(ErrorSummary now, RecordedError? recorded)
    {
        ArgumentNullException.ThrowIfNull(now);
        if (recorded is null)
            return ErrorChange.NotRecorded;
        if (recorded.Rows != now.Rows)
            return ErrorChange.OtherRows;
        double change = now.MeanAbsolute - recorded.MeanAbsolute;
        return change > Tolerance ? ErrorChange.Worse : change < -Tolerance ? ErrorChange.Better : ErrorChange.Same;
    }
}

/// <summary>How an error compares with its record.</summary>
public enum ErrorChange
{
    /// <summary>It is the same.</summary>
    Same,

    /// <summary>It is smaller.</summary>
    Better,

    /// <summary>It is larger.</summary>
    Worse,

    /// <summary>There is no record.</summary>
    NotRecorded,

    /// <summary>The record has another number of rows, so the two cannot be compared.</summary>
    OtherRows,
}
