using Aurigraph.Units;

namespace Aurigraph.Ordering;

/// <summary>Says how many bytes a disk gets at once: what it writes in a quarter of a second, judging by its last write. Windows are sized
/// by memory, and may hold many seconds of work for a slow disk. Written in one piece, that would be a standstill, it would look like a
/// hanging disk, and votes would wait for it. Pure, and not thread-safe.</summary>
/// <param name="slowdown">The factor of a scale model.</param>
public sealed class WriteBudget(double slowdown = 1)
{
    /// <summary>Small writes take the time of a sync, and say little about the bandwidth.</summary>
    private const long BytesMin = 1_000_000;

    private const long BytesMax = 32 << 20;

    private readonly Duration _target = Duration.FromMilliseconds(250) * slowdown;

    /// <summary>The bytes to write together. A larger write goes alone.</summary>
    public long Bytes { get; private set; } = BytesMin;

    /// <summary>The disk has made bytes durable in this time.</summary>
    public void OnWritten(long bytes, Duration took) =>
        Bytes = (long)Math.Clamp((double)bytes * _target.Nanoseconds / Math.Max(1, took.Nanoseconds), BytesMin, BytesMax);
}
