using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Worlds.Recording;

/// <summary>Records what shows whether a run is steady: transactions in flight and mean finality per slice, the finality in each half of
/// the measurement window, and the longest time in which nothing became final.</summary>
public sealed class SteadinessRecorder(RunWindow window)
{
    /// <summary>Length of a slice.</summary>
    public static readonly Duration Slice = Duration.FromMilliseconds(100);

    private readonly VirtualTime _middle = window.Start + (window.Length / 2);
    private readonly LatencyHistogram[] _halves = [new(), new()];
    private readonly List<long> _inFlight = [];
    private readonly List<long> _final = [];
    private readonly List<(long Count, double SumMs)> _finality = [];
    private VirtualTime _lastFinal = window.Start;
    private Duration _longestGap;
    private long _slices;
    private long _slicesPerSample = Math.Max(1, (long)Math.Ceiling(window.End.Seconds / Slice.Seconds / SteadinessSeries.SamplesMax));

    /// <summary>Limits the time between two samples, even if that gives more than <see cref="SteadinessSeries.SamplesMax"/> of them. Call
    /// it before the run starts.</summary>
    /// <param name="step">At least one slice.</param>
    public void LimitStep(Duration step) => _slicesPerSample = Math.Min(_slicesPerSample, step.Nanoseconds / Slice.Nanoseconds);

    /// <summary>Returns the finality of the transactions due in the measurement window.</summary>
    public LatencyHistogram Whole()
    {
        var whole = new LatencyHistogram();
        whole.Add(_halves[0]);
        whole.Add(_halves[1]);
        return whole;
    }

    /// <summary>A slice has ended. Takes the number of transactions in flight, and of all that are final.</summary>
    /// <returns>Whether a sample was taken. To bound memory, a long run takes one for several slices.</returns>
    public bool OnSlice(long inFlight, long final)
    {
        if (++_slices % _slicesPerSample != 0)
            return false;
        _inFlight.Add(inFlight);
        _final.Add(final);
        return true;
    }

    /// <summary>Transactions became final.</summary>
    public void OnFinal(VirtualTime now)
    {
        if (now < window.Start)
            return;
        _longestGap = Duration.Max(_longestGap, VirtualTime.Min(now, window.End) - _lastFinal);
        _lastFinal = VirtualTime.Min(now, window.End);
    }

    /// <summary>Transactions of the measurement window became final. Takes their due times in nanoseconds, in ascending order.</summary>
    public void InWindow(ReadOnlySpan<long> scheduled, VirtualTime now)
    {
        int early = DueTimes.Before(scheduled, _middle);
        _halves[0].Record(scheduled[..early], now);
        _halves[1].Record(scheduled[early..], now);
    }

    /// <summary>Records the finality of a group of transactions that were due at about the same time.</summary>
    /// <param name="scheduled">When the first one was due, in nanoseconds.</param>
    /// <param name="count">Number of transactions.</param>
    /// <param name="sumNanoseconds">Sum of their finality.</param>
    public void OnGroup(long scheduled, int count, double sumNanoseconds)
    {
        int slice = (int)(scheduled / (Slice.Nanoseconds * _slicesPerSample));
        while (_finality.Count <= slice)
            _finality.Add(default);
        (long had, double sum) = _finality[slice];
        _finality[slice] = (had + count, sum + (sumNanoseconds / 1e6));
    }

    /// <summary>Returns the series up to the end of the load, or up to <paramref name="end"/> if the run ended earlier.</summary>
    public SteadinessSeries Series(VirtualTime end)
    {
        var until = VirtualTime.Min(end, window.End);
        Duration silence = until > _lastFinal ? until - _lastFinal : Duration.Zero;
        return new SteadinessSeries
        {
            StepSeconds = SteadinessSeries.SliceSeconds * _slicesPerSample,
            WindowSeconds = window.Until(end).Length.Seconds,
            InFlight = [.. _inFlight],
            Final = [.. _final],
            MeanFinality =
            [
                .. Enumerable.Range(0, _inFlight.Count)
                    .Select(i => i < _finality.Count && _finality[i].Count > 0 ? _finality[i].SumMs / _finality[i].Count : (double?)null),
            ],
            FirstHalfP95 = _halves[0].Percentile(95)?.Milliseconds,
            SecondHalfP95 = _halves[1].Percentile(95)?.Milliseconds,
            LongestGap = Duration.Max(_longestGap, silence).Milliseconds,
        };
    }
}
