using Aurigraph.Capacity.Accuracy;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Measurement.Accuracy;
using Aurigraph.Reports.Judgement;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Tables;
using Aurigraph.Units;

namespace Aurigraph.Reports.Accuracy;

/// <summary>Gives the main figures of a simulated run their 90 % intervals from a ledger of live runs, and shows them.</summary>
public static class RunIntervals
{
    /// <summary>The result with its intervals, and with what is far outside the validated range.</summary>
    /// <param name="result">The result of a simulation.</param>
    /// <param name="experiment">The experiment.</param>
    /// <param name="ledger">The ledger; null if none applies.</param>
    public static RunResult AddTo(RunResult result, ExperimentDefinition experiment, ErrorLedger? ledger)
    {
        if (ledger is null || result.Partial || result.MemoryShortages.Count > 0)
            return result;
        // Under overload, finality is the length of a queue, and the ledger has no such rows.
        bool isCarried = RunJudgement.IsCarried(result);
        IEnumerable<ModelInterval> Of(LedgerMetric metric, double? projected) =>
            projected is > 0 and double value
            && ledger.ErrorOf(metric)?.FactorsAt(FinalityWork.Of(metric, result, experiment)) is { } factors
                ? [new ModelInterval(metric.Key, value, value * factors.Low, value * factors.High)] : [];
        ModelInterval[] median = [.. Of(LedgerMetric.P50, isCarried ? result.Finality.P50 : null)];
        // At the same rate, CPU time is off by as much per second as per transaction.
        LedgerMetric cpu = ledger.ErrorOf(LedgerMetric.CpuPerTransaction)?.Metric ?? LedgerMetric.Cpu;
        double cores = result.Containers.Sum(c => c.Cores);
        return result with
        {
            ModelIntervals =
            [
                .. median,
                .. Of(LedgerMetric.P95, isCarried ? result.Finality.P95 : null).Select(tail => median.Aggregate(tail, NotBelow)),
                .. Of(cpu, result.Containers.Sum(c => c.CpuUtilisation * c.Cores))
                    .Select(i => i with { Low = Math.Min(i.Low, cores), High = Math.Min(i.High, cores) }),
                .. Of(LedgerMetric.Memory, result.Containers.Sum(c => c.MemoryPeak)),
            ],
            OutsideValidated = ledger.Outside(experiment, result.Throughput.CommittedTps),
        };
    }

    /// <summary>For the terminal: at most one fact with the intervals.</summary>
    internal static IEnumerable<Fact> Summary(RunResult result) => result.ModelIntervals.Count == 0 ? []
        : [new Fact("90 % range", string.Join(", ", result.ModelIntervals.Select(i => $"{Short(i)} {Range(i)}")))];

    internal static ReportTable Table(RunResult result) => new("model-intervals", "Where a measurement is expected",
        "90 % intervals from the errors of projections without a pilot, on small designs without faults and a calibrated machine",
        [new("Figure", ColumnKind.Head), new("Projected", ColumnKind.Number), new("90 % interval", ColumnKind.Strong)],
        [.. result.ModelIntervals.Select(i => new[] { Name(i), Figure(i, i.Projected), Range(i) })]);

    private static ModelInterval NotBelow(ModelInterval tail, ModelInterval median) =>
        tail with { Low = Math.Max(tail.Low, median.Low), High = Math.Max(tail.High, median.High) };

    private static string Short(ModelInterval interval) => interval.Figure == LedgerMetric.Cpu.Key ? "CPU" : interval.Figure;

    private static string Name(ModelInterval interval) => LedgerMetric.All.First(m => m.Key == interval.Figure).Words
        + (interval.Figure == LedgerMetric.Cpu.Key || interval.Figure == LedgerMetric.Memory.Key ? " of all containers" : "");

    private static string Range(ModelInterval interval) =>
        NumberFormat.Range(Figure(interval, interval.Low), Figure(interval, interval.High));

    private static string Figure(ModelInterval interval, double value) =>
        interval.Figure == LedgerMetric.Cpu.Key ? FormattableString.Invariant($"{value:0.00} cores")
        : interval.Figure == LedgerMetric.Memory.Key ? NumberFormat.Bytes(value) : NumberFormat.Milliseconds(value);
}
