using Aurigraph.Calibration.Monitoring;
using Aurigraph.Measurement.Learning;

namespace Aurigraph.Calibration.Fitting.Prometheus;

/// <summary>Projects a history with costs that were fitted to its first part. The rest is the holdout, which has given the fit nothing but
/// its load.</summary>
/// <param name="Steps">All steps, with what was measured and what is projected.</param>
/// <param name="FittedUntil">The end of the last step before the holdout.</param>
internal sealed record Backtest(IReadOnlyList<CheckedStep> Steps, DateTimeOffset FittedUntil)
{
    /// <summary>The limits are about twice the errors of projections on a calibrated machine.</summary>
    private static readonly (string Name, double Limit, Func<StepFigures, double?> Of)[] Figures =
    [
        ("tps", 0.1, f => f.Tps), ("finality", 0.25, f => f.FinalityMs), ("cpu", 0.2, f => f.Cores), ("memory", 0.15, f => f.MemoryBytes),
    ];

    /// <summary>The error on the holdout of each figure that was measured and projected.</summary>
    public IEnumerable<PastError> Errors =>
        from figure in Figures
        let residuals = Residuals(figure.Of)
        where residuals.Length > 0
        select new PastError(figure.Name, residuals.Average(Math.Abs), residuals.Average(), figure.Limit);

    /// <summary>Projects all steps of a network.</summary>
    /// <param name="network">The network.</param>
    /// <param name="fit">A fit that has not seen the holdout.</param>
    /// <param name="fittedUntil">The end of the last step that it has seen.</param>
    public static Backtest Of(MonitoredNetwork network, CostFit fit, DateTimeOffset fittedUntil)
    {
        var grid = new CountedGrid(network, fit.Runs);
        (FinalityModel finality, CpuModel cpu, MemoryHistory memory) = (new(grid), new(grid), new(grid));
        var values = fit.Costs.ToDictionary(estimate => estimate.Cost, estimate => estimate.Value);
        bool knowsMemory = MemoryModel.Costs.Any(values.ContainsKey);
        return new Backtest([.. network.History.Steps.Select(Checked)], fittedUntil);

        CheckedStep Checked(HistoryStep step) => new(step.End, step.IsSteady, Measured(step), step.IsSteady ? Projected(step) : default);

        StepFigures Projected(HistoryStep step) => new(
            grid.Tps(step), step.Tps > 0 ? finality.At(step) : null, cpu.Cores(step, ValueOf),
            knowsMemory ? memory.Bytes(step, ValueOf) : null);

        double ValueOf(CostKey cost) => values.GetValueOrDefault(cost);
    }

    private static StepFigures Measured(HistoryStep step) =>
        new(step.Tps, step.FinalityMs, Total(step, c => c.Cores), Total(step, c => c.MemoryBytes));

    private static double? Total(HistoryStep step, Func<ContainerStep, double?> figure) =>
        step.Containers.All(c => figure(c) is not null) ? step.Containers.Sum(figure) : null;

    /// <summary>By how much each step of the holdout is projected too high, as a share.</summary>
    private double[] Residuals(Func<StepFigures, double?> figure)
    {
        IEnumerable<CheckedStep> holdout = Steps.Where(step => step.IsSteady && step.End > FittedUntil && figure(step.Measured) > 0);
        return [.. holdout.Select(step => (figure(step.Projected) / figure(step.Measured)) - 1).OfType<double>()];
    }
}
