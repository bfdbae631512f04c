using System.Runtime.InteropServices;
using Aurigraph.Applications.Records;

namespace Aurigraph.Applications.Mixes;

/// <summary>Finds how long transactions take on any number of threads. Two transactions conflict if one changes an account or a record
/// that the other names, and the later one must then wait. Not thread-safe.</summary>
public sealed class ConflictChain
{
    // For each account: when its last change ends, and when its last use of any kind ends.
    private readonly Dictionary<int, (double Written, double Used)> _ends = [];

    /// <summary>The time of the longest chain of conflicts so far, in the unit of <see cref="Add"/>.</summary>
    public double Longest { get; private set; }

    /// <summary>Adds the next transaction of the log, with the time that it takes.</summary>
    public void Add(in Transaction transaction, double time)
    {
        ReadOnlySpan<int> writes = RecordKeys.WithAccounts(transaction.Writes, transaction.WriteKeys);
        ReadOnlySpan<int> reads = RecordKeys.WithAccounts(transaction.Reads, transaction.ReadKeys);
        double start = 0;
        foreach (int account in writes)
            start = Math.Max(start, _ends.GetValueOrDefault(account).Used);
        foreach (int account in reads)
            start = Math.Max(start, _ends.GetValueOrDefault(account).Written);
        double end = start + time;
        foreach (int account in reads)
        {
            ref double used = ref CollectionsMarshal.GetValueRefOrAddDefault(_ends, account, out _).Used;
            used = Math.Max(used, end);
        }
        foreach (int account in writes)
            _ends[account] = (end, end);
        Longest = Math.Max(Longest, end);
    }

    /// <summary>Forgets all transactions.</summary>
    public void Clear()
    {
        _ends.Clear();
        Longest = 0;
    }
}
