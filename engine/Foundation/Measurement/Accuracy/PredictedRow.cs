namespace Aurigraph.Measurement.Accuracy;

/// <summary>A measurement with its prediction.</summary>
/// <param name="Row">The measurement.</param>
/// <param name="Predicted">The predicted value, in the unit of the measurement; null if the run gave none.</param>
public sealed record PredictedRow(MeasuredRow Row, double? Predicted)
{
    /// <summary>The error relative to the measured value. A missing prediction counts as 0 and gives -1.</summary>
    public double Error => ((Predicted ?? 0) - Row.Measured) / Row.Measured;
}
