using Aurigraph.Runs.Jobs;

namespace Aurigraph.Studies.Accuracy;

/// <summary>Predicts measurements. One run provides all metrics.</summary>
public interface IPrediction
{
    /// <summary>Identifies the run. Predictions with equal keys share one run.</summary>
    string Key { get; }

    /// <summary>Runs the prediction.</summary>
    /// <returns>A function that returns the value of a metric; null if nothing was measured.</returns>
    /// <exception cref="OperationCanceledException">The token was cancelled.</exception>
    /// <exception cref="PredictionException">The run cannot be used as a prediction.</exception>
    Task<Func<string, double?>> RunAsync(IJobRunner runner, CancellationToken cancellation);
}
