namespace Aurigraph.Measurement.Accuracy;

/// <summary>How a measurement may be used to judge predictions.</summary>
public enum RowUse
{
    /// <summary>A cost or setting of the scenario was fitted to this row. Its error shows how good the fit is, but not how good predictions
    /// are.</summary>
    Fitted,

    /// <summary>Nothing in the scenario was fitted to this row. Its error is a prediction error.</summary>
    HeldOut,

    /// <summary>A measurement of something that the scenario does not describe, such as another implementation. Shown beside the
    /// prediction, but not part of any error.</summary>
    Compared,
}
