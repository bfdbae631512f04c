using Aurigraph.Experiment;
using Aurigraph.Measurement;

namespace Aurigraph.Capacity.SteadyStates;

/// <summary>Tells when a run has shown its throughput: it keeps up with its load, or it has committed at the same rate in both halves of
/// the window so far. It looks after each eighth of the window, from the second on. An overload is never drained.</summary>
/// <param name="experiment">An experiment with a steady load. An eighth of its window is a whole number of slices.</param>
internal sealed class ThroughputWatch(ExperimentDefinition experiment)
{
    /// <summary>A window is this many times as long as the shortest that can be judged.</summary>
    public const long Reserve = 4;

    private const double ShortfallMax = 0.01;
    private const double HalvesTolerance = 0.03;

    private readonly int _slicesPerLook = (int)Math.Round(experiment.Duration.Seconds / SteadinessSeries.SliceSeconds / (2 * Reserve));
    private readonly List<double> _final = [];
    private readonly List<double> _open = [];

    /// <summary>Takes the next report, and returns whether the throughput is known.</summary>
    public bool IsMeasuredAt(RunProgress progress)
    {
        if (progress.Time.Nanoseconds < experiment.Warmup.Nanoseconds)
            return false;
        _final.Add(progress.Final);
        _open.Add(progress.Submitted - progress.Final);
        int slices = _final.Count - 1;
        if (slices % _slicesPerLook != 0 || slices < 2 * _slicesPerLook)
            return false;
        double throughput = Slope(_final);
        bool keepsUp = Math.Abs(Slope(_open)) < ShortfallMax * throughput;
        double drift = Slope(_final[..((slices / 2) + 1)]) - Slope(_final[(slices / 2)..]);
        bool isOver = slices >= 2 * Reserve * _slicesPerLook;
        return keepsUp || isOver || Math.Abs(drift) < HalvesTolerance * throughput;
    }

    private static double Slope(List<double> counts) => BacklogTrend.Of(counts, SteadinessSeries.SliceSeconds).Slope;
}
