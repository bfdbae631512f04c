using Aurigraph.Experiment;
using Aurigraph.NetworkModels;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Shapes;

/// <summary>The kinds of numbers in scenario files, with their ranges.</summary>
internal static class Quantities
{
    /// <summary>A duration of up to ten years, so that sums do not overflow.</summary>
    public static QuantityShape<Duration> Time { get; } =
        new QuantityShape<Duration>(Unit.Time, d => new Duration((long)d), v => v.Nanoseconds)
            .AtMost(new Duration(87_600L * 3_600_000_000_000L));

    /// <summary>A latency of up to an hour, the longest that latency models draw.</summary>
    public static QuantityShape<Duration> Latency { get; } = Time.AtMost(LatencyModel.LatencyMax);

    /// <summary>A duration or a word.</summary>
    public static QuantityShape<Duration?> OptionalTime { get; } =
        new QuantityShape<Duration?>(Unit.Time, d => new Duration((long)d), v => v!.Value.Nanoseconds)
            .AtMost(new Duration(87_600L * 3_600_000_000_000L));

    /// <summary>CPU time in fractions of a nanosecond, up to a second.</summary>
    public static QuantityShape<double> Cost { get; } = new QuantityShape<double>(Unit.Cost, Unit.Nearest, Unit.Exact).AtMost(1e9);

    /// <summary>A size of up to 1 TB.</summary>
    public static QuantityShape<ByteCount> Size { get; } =
        new QuantityShape<ByteCount>(Unit.Size, d => new ByteCount((long)d), v => v.Bytes).AtMost(new ByteCount(1_000_000_000_000));

    /// <summary>The size of a disk, or of several that are used as one; above 0.</summary>
    public static QuantityShape<ByteCount> DiskSize { get; } = Size.AtMost(DiskFootprint.SizeMax).Positive();

    /// <summary>A size or a word.</summary>
    public static QuantityShape<ByteCount?> OptionalSize { get; } =
        new QuantityShape<ByteCount?>(Unit.Size, d => new ByteCount((long)d), v => v!.Value.Bytes).AtMost(new ByteCount(1_000_000_000_000));

    /// <summary>A network bandwidth in bits per second, or <c>unlimited</c>.</summary>
    public static QuantityShape<Bandwidth> NetworkBandwidth { get; } =
        new QuantityShape<Bandwidth>(Unit.NetworkBandwidth, d => Bandwidth.FromBitsPerSecond(Unit.Nearest(d)),
            v => Unit.Exact(v.BitsPerSecond))
            .Positive().Or("unlimited", Bandwidth.Unlimited);

    /// <summary>A disk bandwidth in bytes per second, or <c>unlimited</c>.</summary>
    public static QuantityShape<Bandwidth> DiskBandwidth { get; } =
        new QuantityShape<Bandwidth>(Unit.DiskBandwidth, d => new Bandwidth(Unit.Nearest(d)), v => Unit.Exact(v.BytesPerSecond))
            .Positive().Or("unlimited", Bandwidth.Unlimited);

    /// <summary>A rate of up to 1 billion per second.</summary>
    public static QuantityShape<Rate> Rate { get; } =
        new QuantityShape<Rate>(Unit.Rate, d => new Rate(Unit.Nearest(d)), v => Unit.Exact(v.PerSecond)).AtMost(new Rate(1e9));

    /// <summary>Disk operations per second, or <c>unlimited</c>.</summary>
    public static QuantityShape<Rate> DiskRate { get; } =
        new QuantityShape<Rate>(Unit.Rate, d => new Rate(Unit.Nearest(d)), v => Unit.Exact(v.PerSecond)).AtMost(new Rate(1e9))
            .Positive().Or("unlimited", new Rate(double.PositiveInfinity));

    /// <summary>Concurrent disk requests, or <c>unlimited</c>.</summary>
    public static QuantityShape<double> DiskDepth { get; } =
        new QuantityShape<double>(Unit.Number, Unit.Nearest, Unit.Exact).Between(1, 1e6).Or("unlimited", double.PositiveInfinity);

    /// <summary>A count of up to 2 billion.</summary>
    public static QuantityShape<int> Count { get; } = new QuantityShape<int>(Unit.Count, d => (int)d, v => v).AtMost(2_000_000_000);

    /// <summary>A whole number without a suffix.</summary>
    public static QuantityShape<int> Integer { get; } = new QuantityShape<int>(Unit.Integer, d => (int)d, v => v).AtMost(2_000_000_000);

    /// <summary>The index of a log entry.</summary>
    public static QuantityShape<long> LogIndex { get; } =
        new QuantityShape<long>(Unit.Integer, d => (long)d, v => v).Between(1, 1_000_000_000_000_000);

    /// <summary>A number of up to 1 million.</summary>
    public static QuantityShape<double> Number { get; } = new QuantityShape<double>(Unit.Number, Unit.Nearest, Unit.Exact).AtMost(1e6);

    /// <summary>A number of up to 1 billion, of which only the ratio to others matters.</summary>
    public static QuantityShape<double> Relative { get; } = new QuantityShape<double>(Unit.Number, Unit.Nearest, Unit.Exact).AtMost(1e9);

    /// <summary>A number of up to 1 million, or a word.</summary>
    public static QuantityShape<double?> OptionalNumber { get; } =
        new QuantityShape<double?>(Unit.Number, d => Unit.Nearest(d), v => Unit.Exact(v!.Value)).AtMost(1e6);

    /// <summary>A ratio from 0 to 1, or from 0 % to 100 %.</summary>
    public static QuantityShape<double> Probability { get; } = new QuantityShape<double>(Unit.Ratio, Unit.Nearest, Unit.Exact).AtMost(1);
}
