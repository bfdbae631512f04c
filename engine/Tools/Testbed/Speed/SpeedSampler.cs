using Aurigraph.Live.Time;
using Aurigraph.Measurement;
using Aurigraph.Testbed.Sessions;
using Aurigraph.Testbed.Systems;
using Aurigraph.Units;

namespace Aurigraph.Testbed.Speed;

/// <summary>Times the <see cref="SpeedKernel"/> on each core in turn while a load runs. It takes about 1 % of one core.</summary>
internal sealed class SpeedSampler : IDisposable
{
    private const int RowsMax = 600;

    /// <summary>When the kernel takes stolen time off a thread's clock, a single sample can look arbitrarily fast.</summary>
    private const double AboveMedianMax = 2;

    /// <summary>No divisor of the period of CPU quotas, so that samples fall into every part of it.</summary>
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(37);

    private readonly ManualResetEventSlim _stop = new(initialState: false, spinCount: 0);
    private readonly SpeedKernel _kernel = new();
    private readonly IReadOnlyList<int> _cores = SystemCalls.Current.AllowedCores();
    private readonly List<SpeedRow> _rows = [];
    private readonly Thread _thread;
    private int _turn;

    /// <summary>Begins to sample a load that has started, or is about to.</summary>
    /// <param name="start">The start of the load, by the monotonic clock.</param>
    /// <param name="length">Its length.</param>
    public SpeedSampler(VirtualTime start, Duration length)
    {
        _thread = new Thread(() => Run(start, length)) { IsBackground = true, Name = "machine speed" };
        _thread.Start();
    }

    /// <summary>Stops sampling, and returns the rows that have a sample.</summary>
    public IReadOnlyList<SpeedRow> Stop()
    {
        _stop.Set();
        _thread.Join();
        return _rows;
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        Stop();
        _stop.Dispose();
    }

    private void Run(VirtualTime start, Duration length)
    {
        int seconds = (int)Math.Ceiling(length.Seconds / RowsMax);
        _stop.Wait(Duration.Max(Duration.Zero, start - MonotonicClock.Instance.Now).ToTimeSpan());
        for (int second = 0; second < length.Seconds && !_stop.IsSet; second += seconds)
        {
            ProcessorTicks? before = SystemCalls.Current.ReadTicks();
            List<double> speeds = SampleUntil(start + Duration.Min(length, Duration.FromSeconds(second + seconds)));
            if (speeds.Count == 0)
                continue;
            double highest = AboveMedianMax * Quantile.Median(speeds);
            _rows.Add(new SpeedRow(second, seconds, Math.Round(speeds.Average(speed => Math.Min(speed, highest)), 5), StolenSince(before)));
        }
    }

    private List<double> SampleUntil(VirtualTime end)
    {
        List<double> speeds = [];
        while (MonotonicClock.Instance.Now < end && !_stop.Wait(Pause))
        {
            if (_cores.Count > 0)
                SystemCalls.Current.BindToCore(_cores[_turn = (_turn + 1) % _cores.Count]);
            speeds.Add(_kernel.Sample());
        }
        return speeds;
    }

    private static double? StolenSince(ProcessorTicks? before) => before is not null && SystemCalls.Current.ReadTicks() is { } now
        ? Math.Round((double)(now.Stolen - before.Stolen) / Math.Max(1, now.All - before.All), 3) : null;
}
