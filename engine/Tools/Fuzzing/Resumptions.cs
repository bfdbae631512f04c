namespace Aurigraph.Fuzzing;

/// <summary>How soon commits resumed in the seeds of a campaign. Waits are counted in longest election timeouts.</summary>
/// <param name="SlowSeeds">The number of seeds with a wait above <see cref="QuickWait"/>.</param>
/// <param name="LongestWait">The longest wait of all seeds.</param>
/// <param name="LongestSeed">The lowest seed with that wait; null if no seed waited.</param>
public sealed record Resumptions(long SlowSeeds, double LongestWait, ulong? LongestSeed)
{
    /// <summary>The wait within which commits should usually resume. Elections are random, so a single seed may take longer.</summary>
    public const int QuickWait = 5;

    /// <summary>The share of seeds that should stay within <see cref="QuickWait"/>.</summary>
    public const double QuickShare = 0.99;

    /// <summary>The figures of a campaign without seeds.</summary>
    public static Resumptions None { get; } = new(0, 0, null);

    /// <summary>Whether enough of the given number of seeds were quick.</summary>
    public bool AreUsuallyQuick(long seeds) => seeds - SlowSeeds >= QuickShare * seeds;

    /// <summary>Adds a seed. The result does not depend on the order of the seeds.</summary>
    internal Resumptions With(SeedRun run)
    {
        long slowSeeds = SlowSeeds + (run.LongestWait > QuickWait ? 1 : 0);
        bool isLongest = run.LongestWait > LongestWait || (run.LongestWait >= LongestWait && run.Seed < LongestSeed);
        return isLongest ? new Resumptions(slowSeeds, run.LongestWait, run.Seed) : this with { SlowSeeds = slowSeeds };
    }
}
