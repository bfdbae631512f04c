using System.Globalization;
using Aurigraph.Runs.Jobs;
using Aurigraph.Simulation.Elections;

namespace Aurigraph.Studies.Accuracy;

/// <summary>Predicts measurements with an election study, as the command <c>elections</c> runs it.</summary>
public sealed class ElectionPrediction(ElectionSettings settings) : IPrediction
{
    /// <inheritdoc/>
    public string Key => $"elections {settings}";

    /// <inheritdoc/>
    public async Task<Func<string, double?>> RunAsync(IJobRunner runner, CancellationToken cancellation)
    {
        ElectionJobResult result = await runner.RunAsync(new ElectionJob(settings), cancellation).ConfigureAwait(false);
        ElectionDistribution times = result.Times ?? throw new PredictionException($"{result.Problem}.");
        return metric => metric switch
        {
            "min" => times.Min.Milliseconds,
            "mean" => times.MeanMilliseconds,
            "max" => times.Max.Milliseconds,
            "splitVoteRate" => times.SplitVoteRate,
            _ => times.Percentile(int.Parse(metric[1..], NumberStyles.None, CultureInfo.InvariantCulture)).Milliseconds,
        };
    }
}
