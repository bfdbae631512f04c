using Aurigraph.Units;

namespace Aurigraph.Experiment;

/// <summary>The hit ratio of a cache of blocks that evicts the least recently used block (LRU), if reads are independent of each other.
/// <para>Che's approximation: a block is in the cache if it was read within the last T reads, with the same T for all blocks. T is chosen
/// so that the expected number of cached blocks is what the cache holds. Source: H. Che, Y. Tung, Z. Wang, Hierarchical Web caching
/// systems, IEEE Journal on Selected Areas in Communications 20(7), 2002.</para>
/// <para>Keys are hashes, so the b accounts of a block are unrelated, and a popular account keeps unpopular ones in the cache. The
/// expectation over all placements of accounts has a closed form. Let f(T) be the mean of exp(-p T) over accounts. A block is absent with
/// probability f(T)^b, so 1 - f(T)^b = cache / data. The hit ratio is 1 - f(T)^(b - 1) times the sum of p exp(-p T) over accounts. For b =
/// 1 these are Che's equations. If all accounts are equally popular, the hit ratio is exactly cache / data.</para></summary>
public static class CheApproximation
{
    private const int Halvings = 60;

    /// <summary>The hit ratio in the steady state.</summary>
    /// <param name="popularity">How often each account is read.</param>
    /// <param name="accountsPerBlock">Mean number of accounts in a block; at least 1.</param>
    /// <param name="share">The part of all blocks that the cache can hold; not negative. From 1 on, it holds all.</param>
    /// <returns>0 to 1.</returns>
    /// <exception cref="ArgumentOutOfRangeException">An argument is out of range.</exception>
    public static double HitRatio(AccountPopularity popularity, double accountsPerBlock, double share)
    {
        if (!(share >= 0))
            throw new ArgumentOutOfRangeException(nameof(share), share, "The share must not be negative.");
        if (!(accountsPerBlock >= 1))
            throw new ArgumentOutOfRangeException(nameof(accountsPerBlock), accountsPerBlock, "A block must hold at least one account.");
        if (share >= 1 || share == 0 || popularity.Groups.Count == 1)
            return Math.Min(share, 1);
        double time = CharacteristicTime(popularity, accountsPerBlock, share);
        double missed = 0;
        foreach (PopularityGroup group in popularity.Groups)
            missed += group.Accounts * group.Probability * DeterministicMath.Exp(-group.Probability * time);
        return Math.Clamp(1 - (missed * DeterministicMath.Pow(Unread(popularity, time), accountsPerBlock - 1)), 0, 1);
    }

    /// <summary>How many reads it takes until a block leaves the cache, unless it is read again.</summary>
    internal static double CharacteristicTime(AccountPopularity popularity, double accountsPerBlock, double share)
    {
        double high = 1;
        // This ends: over time every account is read, so the share of absent blocks approaches 0.
        while (IsShort(high) && double.IsFinite(high))
            high *= 2;
        // A cache that is smaller than one block keeps it for less than one read.
        double low = high > 1 ? high / 2 : 0;
        for (int i = 0; i < Halvings; i++)
        {
            double middle = low + ((high - low) / 2);
            if (IsShort(middle))
                low = middle;
            else
                high = middle;
        }
        return high;

        bool IsShort(double time) => 1 - DeterministicMath.Pow(Unread(popularity, time), accountsPerBlock) < share;
    }

    /// <summary>The probability that an account is not read within so many reads; the mean over all accounts.</summary>
    internal static double Unread(AccountPopularity popularity, double time)
    {
        double sum = 0;
        foreach (PopularityGroup group in popularity.Groups)
            sum += group.Accounts * DeterministicMath.Exp(-group.Probability * time);
        return sum / popularity.Accounts;
    }
}
