namespace Aurigraph.Calibration.Fitting.Solvers;

/// <summary>The costs that explain measurements best.</summary>
/// <param name="Costs">The costs, in the order of the priors.</param>
/// <param name="Residuals">For each observation, the explained less the measured value.</param>
public sealed record FitResult(IReadOnlyList<CostEstimate> Costs, IReadOnlyList<double> Residuals)
{
    /// <summary>The factor by which the intervals were widened, because the residuals are larger than the errors; at least 1.</summary>
    public double Scatter { get; init; } = 1;
}
