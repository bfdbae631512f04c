using Aurigraph.Measurement.Learning;

namespace Aurigraph.Calibration.Fitting.Prometheus;

/// <summary>Compares projections with the steps that were held out.</summary>
internal static class PastErrors
{
    /// <summary>The limits are about twice the errors of projections on a calibrated machine.</summary>
    private static readonly (string Name, double Limit, Func<StepFigures, double?> Of)[] Figures =
    [
        ("tps", 0.1, f => f.Tps), ("finality", 0.25, f => f.FinalityMs), ("cpu", 0.2, f => f.Cores), ("memory", 0.15, f => f.MemoryBytes),
    ];

    /// <summary>The error of each figure that was measured and projected.</summary>
    public static IEnumerable<PastError> Of(IEnumerable<CheckedStep> heldOut) =>
        from figure in Figures
        let errors = heldOut.Where(step => figure.Of(step.Measured) > 0)
            .Select(step => (figure.Of(step.Projected) / figure.Of(step.Measured)) - 1).OfType<double>().ToArray()
        where errors.Length > 0
        select new PastError(figure.Name, errors.Average(Math.Abs), errors.Average(), figure.Limit);
}
