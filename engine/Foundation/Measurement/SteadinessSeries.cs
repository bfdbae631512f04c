namespace Aurigraph.Measurement;

/// <summary>Data that shows whether a run reached a steady state. Finer than the timeline, and not part of the summary.</summary>
public sealed record SteadinessSeries
{
    /// <summary>Length of a slice, seconds. Slices cover the time from the start of the run to the end of the load.</summary>
    public const double SliceSeconds = 0.1;

    /// <summary>The most samples that a series has. A run that is planned to have more slices takes one sample for several.</summary>
    public const int SamplesMax = 4_000;

    /// <summary>Time from one sample of these series to the next, seconds: one slice, or several if the run is long.</summary>
    public double StepSeconds { get; init; } = SliceSeconds;

    /// <summary>The part of the measurement window that the run covered, seconds; null if that was not recorded.</summary>
    public double? WindowSeconds { get; init; }

    /// <summary>Transactions admitted and not yet final at the end of each step.</summary>
    public required IReadOnlyList<long> InFlight { get; init; }

    /// <summary>Transactions that were final at the end of each step, counted from the start of the run.</summary>
    public IReadOnlyList<long> Final { get; init; } = [];

    /// <summary>Mean finality of the transactions due in each step, milliseconds; null if none became final.</summary>
    public required IReadOnlyList<double?> MeanFinality { get; init; }

    /// <summary>95th percentile of finality of the transactions due in the first half of the measurement window, milliseconds; null without
    /// samples.</summary>
    public required double? FirstHalfP95 { get; init; }

    /// <summary>The same for the second half of the window.</summary>
    public required double? SecondHalfP95 { get; init; }

    /// <summary>Longest time in the measurement window in which nothing became final, milliseconds.</summary>
    public required double LongestGap { get; init; }

    /// <summary>Resources that fill up if more comes in than goes out, at the end of each step. Empty if none were recorded.</summary>
    public IReadOnlyList<FillSeries> Fills { get; init; } = [];

    /// <summary>How far the nodes of each role that follow the log are behind it. Empty if that was not recorded.</summary>
    public IReadOnlyList<LagSeries> Lags { get; init; } = [];

    /// <summary>The number of samples before an instant of the run.</summary>
    public int SamplesBefore(Units.Duration time) => (int)Math.Round(time.Seconds / StepSeconds);
}
