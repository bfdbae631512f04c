namespace Aurigraph.Measurement.Learning;

/// <summary>The costs that were fitted to the metrics of a running network, and how well they project its past.</summary>
public sealed record LearnedNetwork
{
    /// <summary>Name of the scenario.</summary>
    public required string Scenario { get; init; }

    /// <summary>Name of the software; null if it is this project's node.</summary>
    public string? Software { get; init; }

    /// <summary>The fitted costs.</summary>
    public required IReadOnlyList<LearnedCost> Costs { get; init; }

    /// <summary>All steps of the range, oldest first.</summary>
    public required IReadOnlyList<CheckedStep> Steps { get; init; }

    /// <summary>The end of the last step that the projections were fitted to. Later steps are held out. The costs use all steps.</summary>
    public required DateTimeOffset FittedUntil { get; init; }

    /// <summary>The errors on the held-out steps, for each figure that was measured.</summary>
    public required IReadOnlyList<PastError> Errors { get; init; }

    /// <summary>Whether no error is large.</summary>
    public bool IsWellDescribed => Errors.All(error => !error.IsLarge);

    /// <summary>Sentences on what the data cannot determine, and on what load would settle it.</summary>
    public required IReadOnlyList<string> Open { get; init; }

    /// <summary>Sentences on the data, and on where the scenario differs from it.</summary>
    public required IReadOnlyList<string> Notes { get; init; }
}

/// <summary>A fitted cost with its 90 % interval.</summary>
/// <param name="Key">Its key in cost tables.</param>
/// <param name="Unit"><c>nanoseconds</c> or <c>bytes</c>.</param>
/// <param name="Value">The value; not negative.</param>
/// <param name="Low">The low end.</param>
/// <param name="High">The high end.</param>
/// <param name="IsDetermined">Whether the data determines it. If not, it is mostly a guess.</param>
/// <param name="MixedWith">The costs that the data cannot tell from it.</param>
public sealed record LearnedCost(
    string Key, string Unit, double Value, double Low, double High, bool IsDetermined, IReadOnlyList<string> MixedWith);

/// <summary>What was measured in a step, and what is projected for its load.</summary>
/// <param name="End">When it ended.</param>
/// <param name="IsSteady">Whether it counts. Steps with a gap, a restart or an election do not.</param>
/// <param name="Measured">The measured figures.</param>
/// <param name="Projected">The projected figures.</param>
public sealed record CheckedStep(DateTimeOffset End, bool IsSteady, StepFigures Measured, StepFigures Projected);

/// <summary>The figures of a whole network in one step; null where unknown.</summary>
/// <param name="Tps">Final transactions per second.</param>
/// <param name="FinalityMs">Mean finality in milliseconds.</param>
/// <param name="Cores">CPU seconds per second of all nodes.</param>
/// <param name="MemoryBytes">Memory of all containers.</param>
public readonly record struct StepFigures(double? Tps, double? FinalityMs, double? Cores, double? MemoryBytes);

/// <summary>The error of one figure on the held-out steps.</summary>
/// <param name="Figure"><c>tps</c>, <c>finality</c>, <c>cpu</c> or <c>memory</c>.</param>
/// <param name="MeanAbsolute">Mean size of (projected - measured) / measured.</param>
/// <param name="Bias">Its mean.</param>
/// <param name="Limit">The size from which the error is large.</param>
public sealed record PastError(string Figure, double MeanAbsolute, double Bias, double Limit)
{
    /// <summary>Whether the figure is not well described.</summary>
    public bool IsLarge => MeanAbsolute > Limit;
}
