namespace Aurigraph.Calibration;

/// <summary>A measured figure that has no key in cost tables.</summary>
/// <param name="Key">Its name, such as <c>logWriteConstant</c>.</param>
/// <param name="Value">The figure, in <paramref name="Unit"/>.</param>
/// <param name="Unit"><see cref="Nanoseconds"/> or <see cref="PerSecond"/>.</param>
/// <param name="Uncertainty">Half the width of the uncertainty interval relative to the value; above 0 and below 1.</param>
/// <param name="Ratio">The figure divided by the time of the reference kernel; null if it was measured without it.</param>
/// <param name="Source">How it was measured.</param>
/// <param name="Samples">The number of samples.</param>
public sealed record MeasuredFact(string Key, double Value, string Unit, double Uncertainty, double? Ratio, string Source, int Samples)
{
    /// <summary>The unit of times.</summary>
    public const string Nanoseconds = "nanoseconds";

    /// <summary>The unit of rates.</summary>
    public const string PerSecond = "perSecond";
}
