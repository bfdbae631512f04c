namespace Aurigraph.Calibration.Fitting.Solvers;

/// <summary>The costs that explain measurements best.</summary>
/// <param name="Costs">The costs, in the order of the unknowns.</param>
/// <param name="Residuals">For each observation, the explained less the measured value.</param>
public sealed record FitResult(IReadOnlyList<FittedCost> Costs, IReadOnlyList<double> Residuals)
{
    /// <summary>The factor by which the intervals were widened, because the residuals are larger than the errors; at least 1.</summary>
    public double Scatter { get; init; } = 1;
}

/// <summary>A cost that was solved for.</summary>
/// <param name="Key">Its name.</param>
/// <param name="Value">Its value; not negative.</param>
/// <param name="HalfWidth">Half the width of its 90 % interval, in the unit of the value.</param>
/// <param name="MixedWith">The costs that the measurements cannot tell from it.</param>
public sealed record FittedCost(string Key, double Value, double HalfWidth, IReadOnlyList<string> MixedWith);
