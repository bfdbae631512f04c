using System.Numerics;
using System.Runtime.CompilerServices;

namespace Aurigraph.Units;

/// <summary>The only source of randomness in a simulation: xoshiro256** (Blackman and Vigna, 2018), seeded by SplitMix64.</summary>
/// <remarks>It uses only integer arithmetic, so equal seeds draw equal values on every machine.</remarks>
public sealed class SeededGenerator
{
    private readonly ulong _seed;
    private ulong _s0;
    private ulong _s1;
    private ulong _s2;
    private ulong _s3;

    /// <summary>Starts the stream of a seed.</summary>
    public SeededGenerator(ulong seed)
    {
        _seed = seed;
        ulong state = seed;
        _s0 = SplitMix(ref state);
        _s1 = SplitMix(ref state);
        _s2 = SplitMix(ref state);
        _s3 = SplitMix(ref state);
    }

    /// <summary>An independent stream for a named purpose. It depends only on this generator's seed and the name, not on earlier draws, so
    /// adding a stream does not change the others.</summary>
    public SeededGenerator Derive(string purpose) => new(StableHash.Mix(StableHash.Of(purpose), _seed));

    /// <summary>An independent stream for a named and numbered purpose, for example one per node.</summary>
    public SeededGenerator Derive(string purpose, long number) =>
        new(StableHash.Mix(StableHash.Mix(StableHash.Of(purpose), _seed), number));

    /// <summary>64 uniform bits.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public ulong NextUInt64()
    {
        (ulong s0, ulong s1) = (_s0, _s1);
        (ulong s2, ulong s3) = (_s2 ^ s0, _s3 ^ s1);
        (_s0, _s1, _s2, _s3) = (s0 ^ s3, s1 ^ s2, s2 ^ (s1 << 17), BitOperations.RotateLeft(s3, 45));
        return BitOperations.RotateLeft(s1 * 5, 7) * 9;
    }

    /// <summary>Uniform in [0, 1), with 53 random bits.</summary>
    public double NextDouble() => (NextUInt64() >> 11) * (1.0 / (1UL << 53));

    /// <summary>Uniform in (0, 1], so that its logarithm is finite.</summary>
    public double NextPositiveDouble() => ((NextUInt64() >> 11) + 1) * (1.0 / (1UL << 53));

    /// <summary>Uniform in [0, <paramref name="exclusiveMax"/>). Takes the high half of a product (Lemire, 2019) without the rejection
    /// step, so probabilities differ by a factor of at most 1 + exclusiveMax / 2^64.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The limit is not positive.</exception>
    public long NextInt64(long exclusiveMax)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(exclusiveMax);
        return (long)Math.BigMul(NextUInt64(), (ulong)exclusiveMax, out _);
    }

    /// <summary>Uniform in [<paramref name="min"/>, <paramref name="exclusiveMax"/>);
    /// <paramref name="min"/> if the range is empty.</summary>
    public Duration NextDuration(Duration min, Duration exclusiveMax) =>
        exclusiveMax <= min ? min : new(min.Nanoseconds + NextInt64(exclusiveMax.Nanoseconds - min.Nanoseconds));

    private static ulong SplitMix(ref ulong state)
    {
        ulong z = state += 0x9E3779B97F4A7C15UL;
        z = (z ^ (z >> 30)) * 0xBF58476D1CE4E5B9UL;
        z = (z ^ (z >> 27)) * 0x94D049BB133111EBUL;
        return z ^ (z >> 31);
    }
}
