using Aurigraph.Units;

namespace Aurigraph.Experiment;

/// <summary>The share of the lookups of existing records that neither recent writes nor the cached blocks answer.
/// <para>This extends <see cref="CheApproximation"/> to blocks that go out of date. A changed record moves to a new block, and a merge
/// replaces every block that it reads. New blocks are not in the cache. So a lookup hits only if, looking back in time, another lookup
/// in the same block comes before the record's last change, before the last merge of its block, and within Che's time T. All of these
/// count as Poisson processes. Time is counted in lookups.</para></summary>
/// <param name="Popularity">How often each record is used.</param>
/// <param name="RowsPerBlock">The number of records in a block; at least 1.</param>
/// <param name="Buffered">The recent changes that the write buffers or the cache of written records hold; not negative.</param>
internal sealed record RecordMisses(AccountPopularity Popularity, double RowsPerBlock, double Buffered)
{
    /// <summary>After so many lookups for each record, the rate of a block's lookups no longer depends on the time.</summary>
    private const double RoundsMax = 20;

    /// <summary>The share of the lookups whose record then moves to a block that is not cached, from 0 to 1.</summary>
    public double MovedShare { get; init; }

    /// <summary>How often a merge replaces a given block, per lookup; not negative.</summary>
    public double MergeRate { get; init; }

    /// <summary>The share, from 0 to 1.</summary>
    /// <param name="cached">The part of all blocks that the cache can hold, from 0 to 1.</param>
    public double With(double cached)
    {
        double stay = cached >= 1 ? double.PositiveInfinity
            : cached > 0 ? CheApproximation.CharacteristicTime(Popularity, RowsPerBlock, cached) : 0;
        double neighbours = RateOfNeighbours(Math.Min(stay, 1 / MergeRate));
        double missed = 0;
        foreach (PopularityGroup group in Popularity.Groups)
        {
            double outdating = (group.Probability * MovedShare) + MergeRate;
            double any = (group.Probability * (1 - MovedShare)) + neighbours + outdating;
            double evicted = double.IsFinite(stay) ? DeterministicMath.Exp(-any * stay) : 0;
            double uncached = evicted + (outdating > 0 ? (1 - evicted) * outdating / any : 0);
            missed += group.Accounts * group.Probability * DeterministicMath.Exp(-group.Probability * Buffered) * uncached;
        }
        return Math.Clamp(missed, 0, 1);
    }

    /// <summary>The steady rate of lookups that is as likely to reach a block within a time as the block's other records are.</summary>
    private double RateOfNeighbours(double time)
    {
        time = Math.Min(time, RoundsMax * Popularity.Accounts);
        return time > 0 ? -(RowsPerBlock - 1) * DeterministicMath.Log(CheApproximation.Unread(Popularity, time)) / time : 0;
    }
}
