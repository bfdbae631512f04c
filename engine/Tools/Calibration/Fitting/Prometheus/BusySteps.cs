using Aurigraph.Calibration.Monitoring;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Calibration.Fitting.Prometheus;

/// <summary>Finds the steps in which something else kept the hosts busy, by their slow syncs. A server that works in rounds then makes
/// fewer and dearer ones. If that happens to meet a high load, a fit would take it for a cost of transactions.</summary>
internal sealed class BusySteps
{
    /// <summary>Guess: on a quiet host, syncs stay within this factor of the fast ones. Cold code alone makes them that much
    /// slower.</summary>
    private const double Usual = 1.5;

    private readonly IReadOnlyList<HistoryStep> _steps;
    private readonly double _usualMs = double.PositiveInfinity;

    /// <summary>Takes the usual time of a sync from some steady steps. At least half of them count fully: hosts that are mostly busy
    /// are part of the network, and their best moments would flatter it. Where batches close by age, no step is busy.</summary>
    public BusySteps(IReadOnlyList<HistoryStep> steps, BatchingPolicy policy)
    {
        _steps = steps;
        double[] times = [.. steps.Select(step => step.SyncMs).OfType<double>().Where(time => time > 0)];
        if (policy == BatchingPolicy.Waiting && times.Length > 0)
            _usualMs = Math.Max(Usual * Quantile.Of(times, 0.1), Quantile.Median(times));
    }

    /// <summary>What this means for projections; null if under a tenth of the steps are busy.</summary>
    public string? Warning => _steps.Count(IsBusy) is var busy && 10 * busy < _steps.Count ? null
        : $"In {busy} of {_steps.Count} steps, syncs were much slower than usual, as on a busy host. Those steps count less, so the "
            + "costs describe the network at its quieter times. Expect a longer finality at others.";

    /// <summary>How much a step counts, above 0 and at most 1. It falls smoothly, so that no cost jumps with a little more data.</summary>
    public double Weight(HistoryStep step) => step.SyncMs > _usualMs ? Math.Pow(_usualMs / step.SyncMs.Value, 6) : 1;

    /// <summary>Whether a step counts less than half.</summary>
    public bool IsBusy(HistoryStep step) => Weight(step) < 0.5;
}
