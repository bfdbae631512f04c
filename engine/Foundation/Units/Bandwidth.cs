namespace Aurigraph.Units;

/// <summary>A transfer rate in bytes per second; infinity means unlimited.</summary>
public readonly record struct Bandwidth(double BytesPerSecond)
{
    /// <summary>No limit: every transfer takes no time.</summary>
    public static Bandwidth Unlimited => new(double.PositiveInfinity);

    /// <summary>Whether there is no limit.</summary>
    public bool IsUnlimited => double.IsPositiveInfinity(BytesPerSecond);

    /// <summary>Converts from bits per second, the usual unit of networks.</summary>
    public static Bandwidth FromBitsPerSecond(double bits) => new(bits / 8);

    /// <summary>The rate in bits per second.</summary>
    public double BitsPerSecond => BytesPerSecond * 8;

    /// <summary>The time to transfer this many bytes, rounded to the nearest nanosecond; zero if unlimited.</summary>
    public Duration TimeFor(ByteCount bytes) =>
        IsUnlimited ? Duration.Zero : new((long)Math.Round(bytes.Bytes / BytesPerSecond * 1e9));
}
