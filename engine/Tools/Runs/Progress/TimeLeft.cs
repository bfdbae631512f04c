using System.Diagnostics;

namespace Aurigraph.Runs.Progress;

/// <summary>Estimates the remaining time of a task from its recent pace: the last third of the time so far, but at least 5 s. The first
/// seconds of a run are slower than the others, because its code is still being compiled.</summary>
public sealed class TimeLeft
{
    private const double RecentMin = 5;
    private const double SampleEvery = 0.5;
    private const double ProgressMin = 0.002;

    private readonly Stopwatch _watch = new();
    private readonly List<(double Seconds, double Share)> _samples = [];

    /// <summary>Seconds left; null while there is too little to go by.</summary>
    public double? Seconds { get; private set; }

    /// <summary>Takes the completed share, from 0 to 1; null if it is unknown.</summary>
    public void Update(double? share)
    {
        if (share is not { } known)
            return;
        _watch.Start();
        double now = _watch.Elapsed.TotalSeconds;
        if (_samples.Count == 0 || now - _samples[^1].Seconds >= SampleEvery)
            _samples.Add((now, known));
        double since = now - Math.Max(RecentMin, now / 3);
        while (_samples.Count > 1 && _samples[1].Seconds <= since)
            _samples.RemoveAt(0);
        double done = known - _samples[0].Share;
        Seconds = done >= ProgressMin ? (now - _samples[0].Seconds) * Math.Max(0, 1 - known) / done : null;
    }
}
