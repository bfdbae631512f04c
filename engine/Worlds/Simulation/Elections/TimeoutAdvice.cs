using Aurigraph.Units;

namespace Aurigraph.Simulation.Elections;

/// <summary>
/// Recommends a range of election timeouts for a network and a disk. It tries ranges from T to 2 T. T is a multiple of one exchange (a
/// message, the write of a vote, and the reply), but at least <see cref="OneWayMultiple"/> one-way latencies: the Raft paper (section 5.6)
/// asks for timeouts an order of magnitude above the broadcast time, the thesis (section 9.4) for ten to twenty one-way latencies. Short
/// timeouts split votes and long ones detect a crash late, so the 99th percentile has a minimum in between.
/// </summary>
public sealed record TimeoutAdvice
{
    /// <summary>The shortest timeout, as a multiple of the longest one-way latency.</summary>
    public const int OneWayMultiple = 10;

    /// <summary>A 99th percentile counts as near the lowest up to this multiple of it.</summary>
    public const double NearBest = 1.25;

    /// <summary>A split-vote rate counts as near the lowest up to this much above it, as a share of all trials.</summary>
    public const double NearFewest = 0.10;

    /// <summary>The rule in one sentence.</summary>
    public const string Rule =
        "the shortest range T..2T, T at least 10 one-way latencies, whose split votes are within 10 points of the fewest of all ranges " +
        "tried and, among those, whose p99 is within 25% of the lowest";

    private static readonly double[] Multiples = [1, 1.5, 2, 3, 4, 6, 8, 12, 16, 24];

    private TimeoutAdvice(IReadOnlyList<TimeoutCandidate> candidates)
    {
        Candidates = candidates;
        Recommended = Choose(candidates);
    }

    /// <summary>All ranges tried, shortest first.</summary>
    public IReadOnlyList<TimeoutCandidate> Candidates { get; }

    /// <summary>The recommended range; null when no leader was elected with any of them.</summary>
    public TimeoutCandidate? Recommended { get; }

    /// <summary>Trials per range. Large groups get fewer, because the messages of a trial grow with the square of the group size.</summary>
    public static int TrialsFor(int servers) => servers <= 25 ? 1000 : 200;

    /// <summary>Tries the ranges and recommends one.</summary>
    /// <param name="settings">The experiment. Its own timeouts and number of trials are ignored.</param>
    /// <param name="cancellation">Checked between trials.</param>
    /// <exception cref="ArgumentException">The settings are invalid. The message lists all errors.</exception>
    /// <exception cref="OperationCanceledException">The token was cancelled.</exception>
    public static TimeoutAdvice For(ElectionSettings settings, CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(settings);
        return new([.. Shortest(settings).Select(min =>
            Try(settings with { TimeoutMin = min, TimeoutMax = min * 2, Trials = TrialsFor(settings.Servers) }, cancellation))]);
    }

    /// <summary>The shortest timeouts to try: rounded up to two digits, without duplicates, from a millisecond to half an hour.</summary>
    internal static IReadOnlyList<Duration> Shortest(ElectionSettings settings)
    {
        Duration exchange = settings.OneWayMin + settings.OneWayMax + settings.VoteDisk;
        var floor = Duration.Max(settings.OneWayMax * OneWayMultiple, Duration.FromMilliseconds(1));
        return [.. Multiples
            .Select(m => Duration.Min(RoundedUp(Duration.Max(exchange * m, floor)), ElectionSettings.DurationMax / 2))
            .Distinct()];
    }

    /// <summary>Applies the rule.</summary>
    internal static TimeoutCandidate? Choose(IReadOnlyList<TimeoutCandidate> candidates)
    {
        List<(TimeoutCandidate It, ElectionDistribution Times)> able =
            [.. candidates.Where(c => c.Distribution is not null).Select(c => (c, c.Distribution!))];
        if (able.Count == 0)
            return null;
        double fewest = able.Min(c => c.Times.SplitVoteRate);
        able.RemoveAll(c => c.Times.SplitVoteRate > fewest + NearFewest);
        Duration best = able.Min(c => c.Times.Percentile(99));
        return able.Where(c => c.Times.Percentile(99) <= best * NearBest).MinBy(c => c.It.Min).It;
    }

    private static Duration RoundedUp(Duration time)
    {
        long step = 1;
        while (time.Nanoseconds / step >= 100)
            step *= 10;
        return new Duration((time.Nanoseconds + step - 1) / step * step);
    }

    private static TimeoutCandidate Try(ElectionSettings settings, CancellationToken cancellation)
    {
        ElectionDistribution? distribution = null;
        try
        {
            distribution = ElectionStudy.Run(settings, cancellation);
        }
        catch (NoLeaderException)
        {
            // Not an error: the candidate reports that no leader was elected with this range.
        }
        return new TimeoutCandidate(settings.TimeoutMin, settings.TimeoutMax, distribution);
    }
}
