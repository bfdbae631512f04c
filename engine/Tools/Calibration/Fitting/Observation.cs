namespace Aurigraph.Calibration.Fitting;

/// <summary>A measured sum of counts times costs.</summary>
/// <param name="Name">What was measured, for messages.</param>
/// <param name="Counts">How often each cost was paid.</param>
/// <param name="Measured">The sum.</param>
/// <param name="Error">Its standard deviation; above 0.</param>
public sealed record Observation(string Name, CostCounts Counts, double Measured, double Error)
{
    /// <summary>The part of the sum that is known without the fit.</summary>
    public double Known { get; init; }

    /// <summary>The part of the sum that the fitted costs must explain.</summary>
    public double ToExplain => Measured - Known;
}
