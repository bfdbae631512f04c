using System.Numerics;
using Aurigraph.Units;

namespace Aurigraph.Experiment;

/// <summary>Draws accounts by popularity: first a popularity group by its total probability, then an account of that group. Account numbers
/// are spread like hashes, so that accounts of similar popularity are far apart and a cached block mostly holds unrelated ones.</summary>
public sealed class AccountDraw
{
    private readonly SeededGenerator _generator;
    private readonly long[] _firsts;
    private readonly long[] _counts;
    private readonly double[] _until;
    private readonly long _accounts;
    private readonly long _step;

    /// <summary>Prepares the draws for some accounts.</summary>
    public AccountDraw(Accounts accounts, SeededGenerator generator)
        : this(new AccountPopularity(accounts.Count, accounts.Zipf), generator)
    {
    }

    /// <summary>Prepares the draws for accounts or records with a popularity.</summary>
    public AccountDraw(AccountPopularity popularity, SeededGenerator generator)
    {
        _generator = generator;
        IReadOnlyList<PopularityGroup> groups = popularity.Groups;
        (_accounts, _step) = (popularity.Accounts, StepOf(popularity.Accounts));
        (_firsts, _counts, _until) = (new long[groups.Count], new long[groups.Count], new double[groups.Count]);
        long first = 0;
        double sum = 0;
        for (int i = 0; i < groups.Count; i++)
        {
            (_firsts[i], _counts[i]) = (first, groups[i].Accounts);
            first += groups[i].Accounts;
            _until[i] = sum += groups[i].Accounts * groups[i].Probability;
        }
    }

    /// <summary>Draws the number of an account, from 0.</summary>
    public long Next()
    {
        int group = 0;
        if (_until.Length > 1)
        {
            group = Array.BinarySearch(_until, _generator.NextDouble() * _until[^1]);
            group = Math.Min(group < 0 ? ~group : group, _until.Length - 1);
        }
        long rank = _firsts[group] + _generator.NextInt64(_counts[group]);
        return _accounts <= int.MaxValue ? rank * _step % _accounts : (long)((UInt128)rank * (UInt128)_step % (UInt128)_accounts);
    }

    /// <summary>Draws several accounts. An account may come more than once.</summary>
    public long[] Next(int count)
    {
        long[] accounts = new long[count];
        for (int i = 0; i < count; i++)
            accounts[i] = Next();
        return accounts;
    }

    /// <summary>Returns a step that visits every account before it repeats one: close to the golden ratio of the count, and coprime to
    /// it.</summary>
    private static long StepOf(long accounts)
    {
        long step = Math.Max(1, (long)(accounts * 0.6180339887));
        while (!BigInteger.GreatestCommonDivisor(step, accounts).IsOne)
            step++;
        return step;
    }
}
