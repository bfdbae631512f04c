namespace Aurigraph.Calibration.Projection;

/// <summary>The factor on all CPU costs with which a simulation of a pilot uses the CPU time that the pilot did.</summary>
/// <param name="CpuFactor">The factor; above 0.</param>
/// <param name="MeasuredCores">Cores that the nodes of the pilot used.</param>
/// <param name="SimulatedCores">Cores that they use in the simulation with this factor.</param>
public sealed record PilotFit(double CpuFactor, double MeasuredCores, double SimulatedCores)
{
    /// <summary>A table that is further off than this describes another machine, or the pilot was disturbed.</summary>
    private const double FactorMax = 10;

    /// <summary>The relative difference in CPU time at which the search ends. Chance moves a short simulation by as much.</summary>
    private const double Tolerance = 0.03;

    private const int StepsMax = 8;

    /// <summary>Limits a step where CPU time hardly follows the costs, as on saturated cores.</summary>
    private const double SlopeMin = 0.2;

    /// <summary>The speed of the machine during the pilot, at which the corrected costs apply; null if it is not known.</summary>
    public double? MachineSpeed { get; init; }

    /// <summary>Whether the factor explains the measured CPU time.</summary>
    public bool Matches => Math.Abs(SimulatedCores - MeasuredCores) <= Tolerance * MeasuredCores;

    /// <summary>Finds the factor by the secant method. CPU time grows more slowly than the costs, because a busier node does more work at
    /// once.</summary>
    /// <param name="measuredCores">Cores that the nodes of the pilot used.</param>
    /// <param name="simulate">Returns the cores that they use in a simulation with a factor.</param>
    public static PilotFit Of(double measuredCores, Func<double, double> simulate)
    {
        ArgumentNullException.ThrowIfNull(simulate);
        var fit = new PilotFit(1, measuredCores, simulate(1));
        double slope = 1; // Of CPU time over the factor, both logarithmic.
        for (int step = 0; step < StepsMax && !fit.Matches && fit.SimulatedCores > 0; step++)
        {
            double wanted = fit.CpuFactor * Math.Pow(measuredCores / fit.SimulatedCores, 1 / slope);
            double factor = Math.Round(Math.Clamp(wanted, 1 / FactorMax, FactorMax), 3);
            if (factor == fit.CpuFactor)
                break;
            double cores = simulate(factor);
            slope = Math.Clamp(Math.Log(cores / fit.SimulatedCores) / Math.Log(factor / fit.CpuFactor), SlopeMin, 1);
            fit = new PilotFit(factor, measuredCores, cores);
        }
        return fit;
    }

    /// <inheritdoc/>
    public override string ToString() =>
        FormattableString.Invariant($"All CPU costs are {CpuFactor:0.###} times those of the table: ")
        + FormattableString.Invariant($"a pilot used {MeasuredCores:0.###} cores")
        + (Matches ? "." : FormattableString.Invariant(
            $", but its simulation still uses {SimulatedCores:0.###}. Calibrate this machine while it is quiet."));
}
