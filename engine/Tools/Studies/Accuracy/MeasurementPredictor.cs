using Aurigraph.Measurement.Accuracy;
using Aurigraph.Runs.Jobs;
using Aurigraph.Runs.Progress;

namespace Aurigraph.Studies.Accuracy;

/// <summary>Predicts all measurements. Measurements with the same scenario and overrides share one run.</summary>
/// <param name="runner">Runs the predictions.</param>
/// <param name="display">Shows the progress; null for nowhere.</param>
public sealed class MeasurementPredictor(IJobRunner runner, IProgressDisplay? display)
{
    /// <summary>The predictions, in the order of the rows.</summary>
    /// <exception cref="OperationCanceledException">The token was cancelled.</exception>
    /// <exception cref="PredictionException">A run cannot be used as a prediction.</exception>
    public IReadOnlyList<PredictedRow> Predict(IReadOnlyList<(MeasuredRow Row, IPrediction Prediction)> rows,
        CancellationToken cancellation)
    {
        using IProgressTask? progress = display?.Begin("accuracy");
        Lock gate = new();
        int done = 0;
        (int Index, PredictedRow Row)[][] predicted = JobGroup.AllAsync(
            rows.Index().GroupBy(r => r.Item.Prediction.Key, StringComparer.Ordinal), async (alike, stop) =>
            {
                (MeasuredRow row, IPrediction prediction) = alike.First().Item;
                Func<string, double?> figures = await prediction.RunAsync(runner, stop).ConfigureAwait(false);
                lock (gate)
                {
                    done += alike.Count();
                    progress?.Show((double)done / rows.Count, $"{done} of {rows.Count}: {row.Table} {row.Id}");
                }
                return alike.Select(r => (r.Index, new PredictedRow(r.Item.Row, figures(r.Item.Row.Metric)))).ToArray();
            }, cancellation).GetAwaiter().GetResult();
        return [.. predicted.SelectMany(p => p).OrderBy(p => p.Index).Select(p => p.Row)];
    }
}
