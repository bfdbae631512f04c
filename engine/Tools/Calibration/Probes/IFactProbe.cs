namespace Aurigraph.Calibration.Probes;

/// <summary>Measures a figure that has no key in cost tables.</summary>
public interface IFactProbe : ICostProbe
{
    /// <summary>The unit of a sample.</summary>
    string Unit => MeasuredFact.Nanoseconds;
}
