using Aurigraph.Calibration.Monitoring;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Calibration.Fitting.Prometheus;

/// <summary>The simulations of a <see cref="LoadGrid"/>. It gives their figures at the load of any steady step.</summary>
/// <param name="network">The network.</param>
/// <param name="runs">A run for each point of its grid.</param>
internal sealed class CountedGrid(MonitoredNetwork network, IReadOnlyList<CountedRun> runs)
{
    private readonly Traffic[] _traffic = [.. runs.Select(TrafficOf)];

    /// <summary>The network.</summary>
    public MonitoredNetwork Network => network;

    /// <summary>A run for each point.</summary>
    public IReadOnlyList<CountedRun> Runs => runs;

    /// <summary>A figure at the load of a step; null if the runs around it have none.</summary>
    public double? At(HistoryStep step, Func<CountedRun, double?> figure) => Between(step, point => figure(runs[point]));

    /// <summary>Batches per second.</summary>
    public double? Batches(HistoryStep step) => Between(step, point => _traffic[point].Batches);

    /// <summary>Groups of batches per second that the leader makes durable together; null if batches close by age.</summary>
    public double? Rounds(HistoryStep step) => Between(step, point => _traffic[point].Rounds);

    /// <summary>Messages per second that the nodes send to each other.</summary>
    public double? SentMessages(HistoryStep step) => Between(step, point => _traffic[point].Messages);

    /// <summary>Bytes per second that the nodes send to each other.</summary>
    public double? SentBytes(HistoryStep step) => Between(step, point => _traffic[point].Bytes);

    /// <summary>What the simulations carry of the load of a step, in transactions per second.</summary>
    public double Tps(HistoryStep step) => network.Grid.Around(step).Where(at => at.Weight > 0 && runs[at.Point].IsOverloaded)
        .Select(at => runs[at.Point].CommittedTps).Append(step.Tps!.Value).Min();

    private double? Between(HistoryStep step, Func<int, double?> figureOfPoint)
    {
        (int Point, double Weight)[] known = [.. network.Grid.Around(step).Where(at => figureOfPoint(at.Point) is not null)];
        double weight = known.Sum(at => at.Weight);
        return weight > 0 ? known.Sum(at => at.Weight * figureOfPoint(at.Point)!.Value) / weight : null;
    }

    private static Traffic TrafficOf(CountedRun run)
    {
        ExperimentDefinition experiment = run.Experiment;
        double seconds = experiment.Duration.Seconds, batches = run.Result.Batches.Count / seconds;
        CostCounts work = run.InWindow(experiment.Deployment.AllNodes).Times(1 / seconds);
        // Both ends count a message and its bytes, and the admitting node the bytes of a transaction.
        double submitted = run.Result.Throughput.OfferedTps * experiment.Workload.MeanSize.Bytes;
        double? rounds = experiment.Batching.Policy == BatchingPolicy.Waiting && run.Leader is NodeId leader
            ? Math.Min(batches, run.InWindow([leader])[NodeCost.SyncCpu] / seconds) : null;
        return new Traffic(batches, rounds, work[CostKey.MessageConstant] / 2, (work[CostKey.MessagePerByte] - submitted) / 2);
    }

    private sealed record Traffic(double Batches, double? Rounds, double Messages, double Bytes);
}
