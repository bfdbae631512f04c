using Aurigraph.Measurement.Profiles;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Profiling;

/// <summary>How long one resource had been busy or stopped, at evenly spaced instants from the start of the run.</summary>
/// <param name="reason">What it means to wait for this resource.</param>
/// <param name="stepMs">The time between two readings, in milliseconds.</param>
/// <param name="read">Returns the total so far.</param>
internal sealed class Gauge(WaitReason reason, double stepMs, Func<Duration> read)
{
    // The first is the start of the run. The rounding error of a total stays far below one step.
    private float[] _totalsMs = new float[256];
    private int _count = 1;

    public WaitCause Cause => reason.Cause;

    /// <summary>The gauges of the kinds of work that this resource does; empty if they are not told apart.</summary>
    public IReadOnlyList<Gauge> Parts { get; init; } = [];

    /// <summary>Takes the next reading.</summary>
    public void Look()
    {
        if (_count == _totalsMs.Length)
            Array.Resize(ref _totalsMs, 2 * _count);
        _totalsMs[_count++] = read().Nanoseconds * 1e-6f;
    }

    /// <summary>The busy time in the steps that an interval touches, in milliseconds.</summary>
    public double BusyMs(double fromMs, double untilMs) => _totalsMs[After(untilMs)] - _totalsMs[Before(fromMs)];

    /// <summary>The same as a share of those steps, from 0 to 1.</summary>
    public double Share(double fromMs, double untilMs) => BusyMs(fromMs, untilMs) / (stepMs * Math.Max(1, After(untilMs) - Before(fromMs)));

    /// <summary>The reason for a wait in an interval, with the kind of work that took most of it.</summary>
    public WaitReason ReasonIn(double fromMs, double untilMs) =>
        Parts.MaxBy(part => part.BusyMs(fromMs, untilMs))?.ReasonIn(fromMs, untilMs) ?? reason;

    private int Before(double milliseconds) => (int)Math.Clamp(milliseconds / stepMs, 0, _count - 1);

    private int After(double milliseconds) => Before(milliseconds + stepMs);
}
