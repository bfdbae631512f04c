namespace Aurigraph.Calibration.Probes;

/// <summary>Measures one cost. Prepares everything when it is created, so that samples are short.</summary>
public interface ICostProbe : IDisposable
{
    /// <summary>The name of the cost in cost tables, such as <c>hashPerByte</c> or <c>verifySignature.ed25519</c>.</summary>
    string Key { get; }

    /// <summary>How the cost is measured, as text for the cost table.</summary>
    string Source { get; }

    /// <summary>Relative uncertainty because the measured work differs from what a node does; 0 if they are the same.</summary>
    double Substitute { get; }

    /// <summary>How many rounds there are to one sample. Above 1 for samples that take long on a busy machine.</summary>
    int Period => 1;

    /// <summary>Takes one sample, which needs only a short time.</summary>
    /// <returns>The cost, in the unit of its key: nanoseconds for a time, bytes per second for a bandwidth.</returns>
    double Sample();
}
