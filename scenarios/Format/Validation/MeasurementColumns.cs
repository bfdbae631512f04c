namespace Aurigraph.Scenarios.Validation;

/// <summary>The columns of a table of measurements. Files may have them in any order.</summary>
internal static class MeasurementColumns
{
    public const string Row = "row";
    public const string Scenario = "scenario";
    public const string Set = "set";
    public const string Metric = "metric";
    public const string Measured = "measured";
    public const string Projected = "projected";
    public const string Repeated = "repeated";
    public const string Unit = "unit";
    public const string Use = "use";
    public const string ReadingError = "readingError";
    public const string Source = "source";
    public const string Note = "note";
    public const string Work = "work";
    public const string Corrected = "corrected";
    public const string Busiest = "busiest";
    public const string Protocol = "protocol";
    public const string Limit = "limit";

    /// <summary>Required columns.</summary>
    public static readonly IReadOnlyList<string> Required = [Row, Scenario, Metric, Measured, Unit, Use, Source];

    /// <summary>Columns with numbers.</summary>
    public static readonly IReadOnlyList<string> Numbers = [Measured, Projected, Repeated, ReadingError, Work, Busiest, Corrected];

    /// <summary>All columns, in their usual order.</summary>
    public static readonly IReadOnlyList<string> All =
        [Row, Scenario, Set, Metric, Measured, Unit, Use, ReadingError, Source, Note, Projected, Repeated, Work, Busiest, Protocol,
            Corrected, Limit];
}
