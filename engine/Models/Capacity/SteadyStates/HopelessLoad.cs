using Aurigraph.Experiment;
using Aurigraph.Measurement;

namespace Aurigraph.Capacity.SteadyStates;

/// <summary>Watches a run with a steady load, and tells when the rest of the window can no longer make it sustained: too many transactions
/// were refused or late. It counts only what has happened and extrapolates no trend.</summary>
/// <param name="experiment">The experiment. Its thresholds are the service level.</param>
public sealed class HopelessLoad(ExperimentDefinition experiment)
{
    /// <summary>Covers a window with more random arrivals than expected.</summary>
    private const double Margin = 1.25;

    /// <summary>A second has no percentiles if none of its transactions is final. Half of them have then waited longer than this.</summary>
    private const double WaitedMs = 400;

    private readonly double _due = experiment.Workload.PeakRate * experiment.Duration.Seconds * Margin;
    private readonly double[] _late = new double[experiment.Thresholds.Count];
    private double _refused;

    /// <summary>Takes the next second of the run, and returns whether the load is now known not to be sustained.</summary>
    /// <param name="second">The second that has just ended. Its percentiles may be lower bounds.</param>
    public bool IsProvedBy(TimelineRow second)
    {
        ArgumentNullException.ThrowIfNull(second);
        // With retries, bursts or other uneven arrivals, the rate does not tell how many transactions the window will hold.
        if (second.Second < experiment.Warmup.Seconds
            || experiment.Workload
                is not { Retry: null, Burst: null, Trace: null, Arrival: ArrivalProcess.Poisson or ArrivalProcess.Constant })
            return false;
        _refused += second.RejectedTps;
        bool isProved = _refused > (1 - SteadyState.FinalShareInsufficient) * _due;
        for (int i = 0; i < _late.Length; i++)
        {
            Threshold condition = experiment.Thresholds[i];
            _late[i] += LateShare(second, condition.Limit) * (second.OfferedTps - second.RejectedTps);
            isProved |= _late[i] > AllowedShare(condition) * _due;
        }
        return isProved;
    }

    /// <summary>At least this share of the transactions of a second took longer than a limit.</summary>
    private static double LateShare(TimelineRow second, double limitMs) =>
        (second.FinalityP50 ?? (second.Unfinished > 0 ? WaitedMs : 0)) > limitMs ? 0.5
        : second.FinalityP95 > limitMs ? 0.05 : second.FinalityP99 > limitMs ? 0.01 : 0;

    /// <summary>The share of transactions that may take longer than the limit; null if the condition limits no percentile.</summary>
    private static double? AllowedShare(Threshold condition) => condition.LimitedFinality switch
    {
        "p90" => 0.1,
        "p95" => 0.05,
        "p99" => 0.01,
        "p999" => 0.001,
        "max" => 0,
        _ => null,
    };
}
