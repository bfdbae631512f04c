using System.Globalization;
using Aurigraph.Experiment;

namespace Aurigraph.Worlds.Intake;

/// <summary>The statuses of transactions that arrived alone. Any thread may look one up, or add one.</summary>
/// <param name="least">So many are kept however old they are.</param>
/// <param name="most">Up to so many, each is kept until <see cref="ProcessBudget.StatusRetention"/> after it has settled.</param>
/// <param name="time">Clock for the times in a status.</param>
internal sealed class StatusTable(int least, long most, TimeProvider time)
{
    /// <summary>Each share of the keys has a lock of its own, so that requests seldom wait for each other.</summary>
    private const int Shares = 32;

    private readonly Dictionary<UInt128, TrackedTransaction>[] _shares =
        [.. Enumerable.Range(0, Shares).Select(_ => new Dictionary<UInt128, TrackedTransaction>())];

    // Only one thread at a time uses these.
    private readonly Queue<GatheredGroup> _groups = new();
    private long _count;
    private long _bytes;

    /// <summary>Is told of each change of a status; null if statuses are not shared.</summary>
    public Action<IStatusSource>? Changed { get; init; }

    /// <summary>Whether statuses say what the ledger found for the nonce.</summary>
    public bool OrdersNonces { get; init; }

    /// <summary>The size of a transaction for which the limits are meant, in bytes. A status holds its transaction, so larger ones count
    /// as several.</summary>
    public long MeanBytes { get; init; } = long.MaxValue;

    public DateTime Now => time.GetUtcNow().UtcDateTime;

    /// <summary>Returns the status for an ID of 32 hex digits; null if it is unknown, or no longer remembered.</summary>
    public TransactionStatus? Find(string id) =>
        Find(UInt128.Parse(id, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture))?.Status;

    /// <summary>Returns the transaction with a key, unless it was rejected and so may come again.</summary>
    public TrackedTransaction? UnderWay(UInt128 key) => Find(key) is { IsRejected: false } known ? known : null;

    /// <summary>Adds a transaction, unless the same one is under way. Of several threads, one succeeds.</summary>
    public bool TryAdd(TrackedTransaction arrived)
    {
        Dictionary<UInt128, TrackedTransaction> share = ShareOf(arrived.Key);
        lock (share)
        {
            if (share.GetValueOrDefault(arrived.Key) is { IsRejected: false })
                return false;
            share[arrived.Key] = arrived;
            return true;
        }
    }

    /// <summary>Returns all remembered transactions.</summary>
    public IReadOnlyList<IStatusSource> Remembered()
    {
        List<IStatusSource> remembered = [];
        foreach (Dictionary<UInt128, TrackedTransaction> share in _shares)
        {
            lock (share)
                remembered.AddRange(share.Values);
        }
        return remembered;
    }

    /// <summary>Notes the newest group. Not at the same time as another call of this or of <see cref="ForgetExpired"/>.</summary>
    public void Keep(GatheredGroup group)
    {
        _groups.Enqueue(group);
        (_count, _bytes) = (_count + group.Members.Length, _bytes + group.Bytes);
    }

    /// <summary>Forgets the groups whose time is up. Only for the node's loop.</summary>
    /// <returns>Whether the time of others will be up later.</returns>
    public bool ForgetExpired()
    {
        DateTime expired = Now - ProcessBudget.StatusRetention.ToTimeSpan();
        while (_groups.TryPeek(out GatheredGroup? oldest) && Weight(_count - oldest.Members.Length, _bytes - oldest.Bytes) >= least)
        {
            if (!(oldest.SettledAt <= expired) && Weight(_count, _bytes) <= most)
                return true;
            (_count, _bytes) = (_count - _groups.Dequeue().Members.Length, _bytes - oldest.Bytes);
            foreach (TrackedTransaction member in oldest.Members)
                Forget(member);
        }
        return false;
    }

    private Dictionary<UInt128, TrackedTransaction> ShareOf(UInt128 key) => _shares[(ulong)key % Shares];

    private TrackedTransaction? Find(UInt128 key)
    {
        Dictionary<UInt128, TrackedTransaction> share = ShareOf(key);
        lock (share)
            return share.GetValueOrDefault(key);
    }

    /// <summary>A rejected transaction may have come again, and then the newer one stays.</summary>
    private void Forget(TrackedTransaction member)
    {
        Dictionary<UInt128, TrackedTransaction> share = ShareOf(member.Key);
        lock (share)
        {
            if (share.GetValueOrDefault(member.Key) == member)
                share.Remove(member.Key);
        }
    }

    private long Weight(long count, long bytes) => Math.Max(count, bytes / MeanBytes);
}
