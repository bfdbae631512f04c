namespace Aurigraph.Measurement.Profiles;

/// <summary>Where the finished transactions or queries of the measurement window waited.</summary>
/// <param name="Bands">All of them, the quickest first.</param>
internal sealed record WaitProfile(IReadOnlyList<WaitBand> Bands)
{
    public static WaitProfile Empty { get; } = new([]);

    /// <summary>The waits of the tenth around the median.</summary>
    public IReadOnlyList<WaitPart> Median => Between(0.45, 0.55);

    /// <summary>The waits of the slowest 1 %.</summary>
    public IReadOnlyList<WaitPart> Slowest => Between(0.99, 1);

    /// <summary>The mean waits between two quantiles from 0 to 1, by phase; empty if nothing has finished.</summary>
    public IReadOnlyList<WaitPart> Between(double low, double high)
    {
        double all = Bands.Sum(band => band.Count), below = 0;
        List<WaitPart> parts = [];
        foreach (WaitBand band in Bands)
        {
            double above = below + (band.Count / all), weight = (Math.Min(high, above) - Math.Max(low, below)) / (high - low);
            if (weight > 0)
                parts.AddRange(band.Parts.Select(part => part with { Ms = part.Ms * weight }));
            below = above;
        }
        return [.. WaitPart.Joined(parts, byPhase: true).OrderBy(part => (int)part.Phase)];
    }

    /// <summary>The waits that decide a percentile with this value in milliseconds. They are the waits of the quicker half of all that took
    /// at least as long, because a few much slower ones do not move a percentile.</summary>
    public IReadOnlyList<WaitPart> From(double milliseconds)
    {
        // The band that contains the value may have a slightly lower mean.
        const double HalfBand = 1.04;
        double all = Bands.Sum(band => band.Count);
        double quicker = Bands.SkipLast(1).TakeWhile(band => band.Ms * HalfBand < milliseconds).Sum(band => band.Count) / Math.Max(1, all);
        return Between(quicker, (1 + quicker) / 2);
    }
}
