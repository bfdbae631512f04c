namespace Aurigraph.Studies.Accuracy;

/// <summary>A run cannot be used as a prediction.</summary>
/// <param name="message">What happened and what to do.</param>
public sealed class PredictionException(string message) : Exception(message)
{
    /// <summary>Whether the run violated a safety property.</summary>
    public bool IsUnsafe { get; init; }
}
