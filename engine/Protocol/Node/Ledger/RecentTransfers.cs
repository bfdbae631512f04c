using Aurigraph.Node.Transactions;

namespace Aurigraph.Node.Ledger;

/// <summary>Remembers the most recent transfers, so that a repeated one has no effect, even in another batch or from another origin.
/// Transfers are equal if payer, payee, amount and nonce are; the signature does not matter. This is part of the replicated state, so all
/// nodes remember the same transfers. Not thread-safe.</summary>
public sealed class RecentTransfers
{
    /// <summary>Maximum number of remembered transfers, a power of two. They take 256 KB in a checkpoint or snapshot.</summary>
    public const int Capacity = 8_192;

    // There are twice as many buckets as transfers.
    private readonly int _capacity;
    private readonly int _bucketBits;

    // Committed transfers that those of the current batch have pushed out of the ring.
    private readonly List<Transfer> _forgotten = [];

    // Transfers are numbered from 1 and lie in a ring. A bucket holds the number of its newest transfer, and each transfer that of the
    // previous one in its bucket. A search ends at a number that is too old, so nothing is ever removed. Both are empty until first used.
    private (Transfer Transfer, long Previous)[] _ring = [];
    private long[] _buckets = [];
    private long _added;
    private long _committed;

    /// <summary>Starts with the transfers of a state.</summary>
    /// <param name="oldestFirst">At most <see cref="Capacity"/> transfers.</param>
    public RecentTransfers(IReadOnlyList<Transfer> oldestFirst)
        : this(oldestFirst, Capacity)
    {
    }

    /// <summary>The same with another capacity, a power of two.</summary>
    internal RecentTransfers(IReadOnlyList<Transfer> oldestFirst, int capacity)
    {
        (_capacity, _bucketBits) = (capacity, int.Log2(capacity) + 1);
        foreach (Transfer transfer in oldestFirst)
            TryAdd(transfer);
        Commit();
    }

    /// <summary>Whether no transfer is remembered.</summary>
    public bool IsEmpty => _added == 0;

    /// <summary>The transfers remembered as of the last applied entry, oldest first. Excludes those of the batch that is being
    /// executed.</summary>
    public IReadOnlyList<Transfer> OldestFirst
    {
        get
        {
            if (_committed == 0)
                return [];
            var transfers = new Transfer[Math.Min(_committed, _capacity)];
            _forgotten.CopyTo(transfers);
            for (int i = _forgotten.Count; i < transfers.Length; i++)
                transfers[i] = Slot(_committed - transfers.Length + 1 + i).Transfer;
            return transfers;
        }
    }

    /// <summary>Remembers a transfer that is about to be executed, and forgets the oldest one if there are too many.</summary>
    /// <returns>False if the transfer was already executed and must not be executed again.</returns>
    public bool TryAdd(in Transfer transfer)
    {
        if (_added == 0)
            (_ring, _buckets) = (new (Transfer, long)[_capacity], new long[1 << _bucketBits]);
        ref long newest = ref _buckets[BucketOf(transfer)];
        long tooOld = Math.Max(0, _added - _capacity);
        for (long number = newest; number > tooOld; number = Slot(number).Previous)
        {
            if (Slot(number).Transfer == transfer)
                return false;
        }
        if (++_added > _capacity && _added - _capacity <= _committed)
            _forgotten.Add(Slot(_added).Transfer);
        Slot(_added) = (transfer, newest);
        newest = _added;
        return true;
    }

    /// <summary>Marks the transfers added so far as part of an applied entry.</summary>
    public void Commit()
    {
        if (_committed == _added)
            return;
        _forgotten.Clear();
        _committed = _added;
    }

    private ref (Transfer Transfer, long Previous) Slot(long number) => ref _ring[number & (_capacity - 1)];

    /// <summary>Fibonacci hashing: the high bits of the products depend on all bits of all fields.</summary>
    private int BucketOf(in Transfer transfer)
    {
        const ulong Golden = 0x9E3779B97F4A7C15;
        ulong accounts = (((ulong)transfer.From * Golden) + (ulong)transfer.To) * Golden;
        return (int)(((((accounts + (ulong)transfer.Amount) * Golden) + transfer.Nonce) * Golden) >> (64 - _bucketBits));
    }
}
