using Aurigraph.Units;

namespace Aurigraph.Experiment;

/// <summary>How often each account is read. Accounts of about the same popularity form a group, so that a few hundred numbers describe
/// billions of accounts. The first <see cref="Exact"/> accounts are groups of their own. Each later group spans a twelfth of its
/// rank.</summary>
public sealed class AccountPopularity
{
    private const int Exact = 64;
    private const double Span = 1.0 / 12;
    private const double NearlyOne = 1e-6;

    private readonly double _exponent;
    private readonly double[] _headSums = new double[Exact + 1];
    private readonly List<PopularityGroup> _groups = [];

    /// <summary>Divides the accounts into groups.</summary>
    /// <param name="accounts">Number of accounts; at least 1.</param>
    /// <param name="zipf">Zipf exponent: the k-th account is read in proportion to k to the power of minus this. Not negative; 0 if all
    /// accounts are equally popular.</param>
    /// <exception cref="ArgumentOutOfRangeException">An argument is out of range.</exception>
    public AccountPopularity(long accounts, double zipf)
        : this(accounts, zipf, accounts)
    {
    }

    /// <summary>The same for a distribution over more ranks than there are accounts. The ranks beyond the accounts are spread evenly over
    /// them, as by the hash in YCSB's <c>ScrambledZipfianGenerator</c>.</summary>
    internal AccountPopularity(long accounts, double zipf, long ranks)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(accounts, 1);
        if (!(zipf >= 0))
            throw new ArgumentOutOfRangeException(nameof(zipf), zipf, "The exponent must not be negative.");
        _exponent = zipf;
        Accounts = accounts;
        if (zipf == 0)
            _groups.Add(new PopularityGroup(accounts, 1.0 / accounts));
        else
            Group(accounts, Math.Max(accounts, ranks));
    }

    /// <summary>Number of accounts.</summary>
    public long Accounts { get; }

    /// <summary>All accounts, the most popular first. Their probabilities add up to 1.</summary>
    public IReadOnlyList<PopularityGroup> Groups => _groups;

    private void Group(long accounts, long ranks)
    {
        for (int k = 1; k <= Exact; k++)
            _headSums[k] = _headSums[k - 1] + DeterministicMath.Pow(k, -_exponent);
        double all = Weight(0, ranks), even = ranks > accounts ? Weight(accounts, ranks) / all / accounts : 0;
        for (long from = 0; from < accounts;)
        {
            long to = Math.Min(accounts, from + (from < Exact ? 1 : (long)(from * Span)));
            _groups.Add(new PopularityGroup(to - from, (Weight(from, to) / all / (to - from)) + even));
            from = to;
        }
    }

    /// <summary>The sum of k to the power of -exponent over the ranks above <paramref name="from"/> up to <paramref name="to"/>. Adds the
    /// first ranks one by one and approximates the others by an integral, with an error below 0.001 % for exponents up to 2.</summary>
    private double Weight(long from, long to)
    {
        if (to <= Exact)
            return _headSums[to] - _headSums[from];
        double head = from < Exact ? _headSums[Exact] - _headSums[from] : 0;
        double low = Math.Max(from, Exact) + 0.5;
        double high = to + 0.5;
        double power = 1 - _exponent;
        return head + (Math.Abs(power) < NearlyOne
            ? DeterministicMath.Log(high / low)
            : (DeterministicMath.Pow(high, power) - DeterministicMath.Pow(low, power)) / power);
    }
}

/// <summary>Accounts that are read equally often.</summary>
/// <param name="Accounts">Number of accounts; at least 1.</param>
/// <param name="Probability">The probability that a read is for a particular one of them.</param>
public readonly record struct PopularityGroup(long Accounts, double Probability);
