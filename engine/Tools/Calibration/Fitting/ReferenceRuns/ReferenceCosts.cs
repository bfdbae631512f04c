using Aurigraph.Experiment;

namespace Aurigraph.Calibration.Fitting.ReferenceRuns;

/// <summary>What a <see cref="CostFit"/> finds in reference runs.</summary>
/// <param name="Table">The timed costs, with the fitted ones in their place.</param>
/// <param name="Costs">The fitted costs. Those that no run paid are left out. The key of signatures is <c>verifySignature</c>.</param>
/// <param name="Unsettled">The costs, apart from those of memory, that the runs do not determine within a factor of two, or only together
/// with others.</param>
/// <param name="Residuals">For each measured CPU time of nodes, by how much the costs overstate it, as a share.</param>
public sealed record ReferenceCosts(
    CostTable Table, IReadOnlyList<MeasuredCost> Costs, IReadOnlyList<CostKey> Unsettled,
    IReadOnlyList<(string Name, double Share)> Residuals)
{
    private const int Recounts = 3;

    /// <summary>A residual is a share of at least this many errors, so that noise on a tiny CPU time does not look like a bad
    /// fit.</summary>
    private const double ErrorsMin = 5;

    /// <summary>Fits the costs. It takes some seconds for each run.</summary>
    /// <param name="runs">The live runs, at least one.</param>
    /// <param name="timed">The costs as they were timed in loops, with that of Ed25519 signatures.</param>
    /// <param name="cancellation">Cancels the fit.</param>
    /// <exception cref="OperationCanceledException">The fit was cancelled.</exception>
    public static ReferenceCosts Of(IReadOnlyList<ReferenceRun> runs, CostTable timed, CancellationToken cancellation)
    {
        var source = new ReferenceSource(runs, timed);
        var fit = CostFit.Of(source, Recounts, cancellation);
        CostTable table = source.TableWith(fit.Costs);
        return new ReferenceCosts(
            table,
            [.. fit.Costs.Select(estimate => Stated(estimate, runs))],
            [.. fit.Costs.Where(IsUnsettled).Select(estimate => estimate.Cost)],
            [.. source.CpuOfNodes(fit.Runs).Select(time => (time.Name, Residual(time, table)))]);
    }

    private static bool IsOfMemory(CostEstimate estimate) => MemoryModel.Costs.Contains(estimate.Cost);

    private static bool IsUnsettled(CostEstimate estimate) =>
        !IsOfMemory(estimate) && (estimate.MixedWith.Count > 0 || estimate.HalfWidth > estimate.Value);

    private static double Residual(Observation time, CostTable table) =>
        (time.Counts.Price(cost => cost.In(table)) - time.Measured) / Math.Max(time.Measured, ErrorsMin * time.Error);

    private static MeasuredCost Stated(CostEstimate estimate, IReadOnlyList<ReferenceRun> runs)
    {
        int containers = runs.Sum(run => run.Memory.Count);
        (string fittedTo, int samples) = IsOfMemory(estimate)
            ? (FormattableString.Invariant($"the peak memory of {containers} containers of live runs"), containers)
            : ("live reference networks", runs.Count);
        string mixed = estimate.MixedWith.Count == 0 ? "" : $"; known only together with {string.Join(", ", estimate.MixedWith)}";
        double relativeWidth = estimate.HalfWidth / Math.Max(estimate.Value, 1e-9);
        double uncertainty = Math.Clamp(relativeWidth, Calibrator.UncertaintyMin, CostTable.UncertaintyMax);
        return new MeasuredCost(estimate.Cost.Name, estimate.Value, uncertainty, null, $"measured: fitted to {fittedTo}{mixed}", samples);
    }
}
