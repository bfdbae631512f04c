using System.Collections.Concurrent;
using System.Globalization;
using Aurigraph.Experiment;
using Aurigraph.Live.Nodes;
using Aurigraph.Live.Statuses;

namespace Aurigraph.Live.Intake;

/// <summary>The statuses of transactions that arrived alone. Readers take no lock.</summary>
/// <param name="least">So many are kept however old they are.</param>
/// <param name="most">Up to so many, each is kept until <see cref="ProcessBudget.StatusRetention"/> after it has settled.</param>
/// <param name="time">Clock for the times in a status.</param>
internal sealed class StatusTable(int least, long most, TimeProvider time)
{
    private readonly ConcurrentDictionary<UInt128, TrackedTransaction> _byKey = new();

    // Only one thread at a time uses these.
    private readonly Queue<GatheredGroup> _groups = new();
    private long _count;
    private long _bytes;

    /// <summary>Is told of each change of a status; null if statuses are not shared.</summary>
    public SharedStatuses? Shared { get; init; }

    /// <summary>Whether statuses say what the ledger found for the nonce.</summary>
    public bool OrdersNonces { get; init; }

    /// <summary>The size of a transaction for which the limits are meant, in bytes. A status holds its transaction, so larger ones count
    /// as several.</summary>
    public long MeanBytes { get; init; } = long.MaxValue;

    public DateTime Now => time.GetUtcNow().UtcDateTime;

    /// <summary>Returns the status for an ID of 32 hex digits; null if it is unknown, or no longer remembered.</summary>
    public TransactionStatus? Find(string id) =>
        _byKey.GetValueOrDefault(UInt128.Parse(id, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture))?.Status;

    /// <summary>Returns the transaction with a key, unless it was rejected and so may come again.</summary>
    public TrackedTransaction? UnderWay(UInt128 key) => _byKey.GetValueOrDefault(key) is { IsRejected: false } known ? known : null;

    /// <summary>Adds a transaction, unless the same one is under way. Of several threads, one succeeds.</summary>
    public bool TryAdd(TrackedTransaction arrived) =>
        _byKey.AddOrUpdate(arrived.Key, static (_, fresh) => fresh, static (_, known, fresh) => known.IsRejected ? fresh : known, arrived)
        == arrived;

    /// <summary>Returns all remembered transactions.</summary>
    public IReadOnlyList<IStatusSource> Remembered() => [.. _byKey.Select(pair => pair.Value)];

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
                _byKey.TryRemove(KeyValuePair.Create(member.Key, member));
        }
        return false;
    }

    private long Weight(long count, long bytes) => Math.Max(count, bytes / MeanBytes);
}
