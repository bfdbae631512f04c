namespace Aurigraph.Measurement;

/// <summary>A distribution in milliseconds. Count and mean do not include <see cref="Unfinished"/> ones.</summary>
public sealed record Distribution(long Count, double? Mean, double? P50, double? P90, double? P95, double? P99, double? P999, double? Max)
{
    /// <summary>Names and percentiles of the fields, ascending.</summary>
    public static IReadOnlyList<(string Name, double Percentile)> Percentiles { get; } =
        [("p50", 50), ("p90", 90), ("p95", 95), ("p99", 99), ("p999", 99.9), ("max", 100)];

    /// <summary>The percentile of a field, 0 to 100; null for <c>mean</c> and unknown names.</summary>
    public static double? PercentileOf(string name) =>
        Percentiles.Where(p => p.Name == name).Select(p => (double?)p.Percentile).FirstOrDefault();

    /// <summary>The value of a field by its name, such as <c>p95</c> or <c>mean</c>; null without samples.</summary>
    /// <exception cref="ArgumentOutOfRangeException">There is no such field.</exception>
    public double? Of(string name) => name switch
    {
        "mean" => Mean,
        "p50" => P50,
        "p90" => P90,
        "p95" => P95,
        "p99" => P99,
        "p999" => P999,
        "max" => Max,
        _ => throw new ArgumentOutOfRangeException(nameof(name), name, "A distribution has a mean, p50, p90, p95, p99, p999 and max."),
    };

    /// <summary>How many had not finished at the end of the run; see <see cref="CensoredLatencies"/>.</summary>
    public long Unfinished { get; init; }

    /// <summary>The longest time that one of these has waited, milliseconds; null without any.</summary>
    public double? WaitedMs { get; init; }

    /// <summary>Whether a percentile is among the unfinished, so that its value is a lower bound.</summary>
    /// <param name="percentile">0 to 100.</param>
    public bool IsAtLeast(double percentile) => IsAmongUnfinished(percentile, Count, Unfinished);

    /// <summary>Names of the statistics that are lower bounds. Includes the mean if anything is unfinished.</summary>
    public IReadOnlyList<string> AtLeast => Count == 0 || Unfinished == 0 ? []
        : ["mean", .. Percentiles.Where(p => IsAtLeast(p.Percentile)).Select(p => p.Name)];

    internal static bool IsAmongUnfinished(double percentile, long finished, long unfinished) =>
        unfinished > 0 && Math.Max(1, Math.Ceiling(percentile / 100 * (finished + unfinished))) > finished;

    /// <summary>No samples.</summary>
    public static Distribution Empty { get; } = new(0, null, null, null, null, null, null, null);
}
