namespace Aurigraph.Measurement.Accuracy;

/// <summary>A measurement that predictions are compared with.</summary>
public sealed record MeasuredRow
{
    /// <summary>Name of its table: the file name without extension.</summary>
    public required string Table { get; init; }

    /// <summary>Name of the row, unique in the table.</summary>
    public required string Id { get; init; }

    /// <summary>What predicts it, as written: a scenario file, or the study of elections.</summary>
    public required string Scenario { get; init; }

    /// <summary>Changes to that scenario, each as <c>key=value</c>.</summary>
    public required IReadOnlyList<string> Set { get; init; }

    /// <summary>The predicted figure to compare with.</summary>
    public required string Metric { get; init; }

    /// <summary>The unit of both figures, for readers: <c>ms</c>, <c>/s</c>, <c>B</c>, <c>B/s</c>, or nothing.</summary>
    public required string Unit { get; init; }

    /// <summary>The measured value; above 0.</summary>
    public required double Measured { get; init; }

    /// <summary>Whether it is a live run of a drawn design, which was projected before it ran.</summary>
    public bool IsDrawn { get; init; }

    /// <summary>What was projected then; null if nothing was.</summary>
    public double? Projected { get; init; }

    /// <summary>What is projected at the speed that the machine had in the live run; null if that is not known.</summary>
    public double? Corrected { get; init; }

    /// <summary>What a second live run measured; null if there was none.</summary>
    public double? Repeated { get; init; }

    /// <summary>The share of the projected finality that costs decide, above 0 and at most 1; null if it is not stated.</summary>
    public double? WorkShare { get; init; }

    /// <summary>The projected utilisation of the busiest resource, above 0 and at most 1; null if it is not stated.</summary>
    public double? Busiest { get; init; }

    /// <summary>How the clients submitted; null if it is not stated.</summary>
    public string? Protocol { get; init; }

    /// <summary>What was meant to limit an overloaded design, such as "cores"; null if it is not stated.</summary>
    public string? Limit { get; init; }

    /// <summary>The rows that its error is averaged with: those of its table, and for drawn designs only those of its metric.</summary>
    public string Series => IsDrawn ? $"{Table}:{Metric}" : Table;

    /// <summary>Whether anything was fitted to it.</summary>
    public required RowUse Use { get; init; }

    /// <summary>Relative error of the measured value because it was read from a chart or rounded; null if not stated.</summary>
    public double? ReadingError { get; init; }

    /// <summary>Where it was published.</summary>
    public required string Source { get; init; }

    /// <summary>A note for readers; may be empty.</summary>
    public string Note { get; init; } = "";
}
