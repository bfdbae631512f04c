using Aurigraph.Units;

namespace Aurigraph.Applications.Mixes;

/// <summary>Chooses the records that one generator of a mix creates and deletes. A generator cannot look at the ledger, so it deletes what
/// it has created itself, the oldest record first. It only counts them, so its memory does not grow.
/// <para>A record that is deleted at once never reaches the disk, which would be too cheap. So a generator first deletes some of the
/// records that the ledger started with, while its own ones age. It also deletes those if it has created too few.</para></summary>
/// <param name="existing">The number of records that the ledger started with; not negative.</param>
/// <param name="draws">Makes the records of different generators differ.</param>
internal sealed class ExpiringRecords(long existing, SeededGenerator draws)
{
    /// <summary>Reads and changes choose among the first records, so only one in so many of them makes way for the generator's own.
    /// </summary>
    private const int ExistingPerAgeing = 16;

    /// <summary>A prime above any number of first records, so that steps of this size visit each of them once.</summary>
    private const long Stride = 2_654_435_761;

    private readonly ulong _seed = (ulong)draws.NextInt64(long.MaxValue);
    private long _lastExisting = draws.NextInt64(Math.Max(1, existing));
    private long _created, _deleted;

    // What earlier calls have created. A call does not delete its own records.
    private long _createdBefore;

    /// <summary>Begins the next call.</summary>
    public void Begin() => _createdBefore = _created;

    /// <summary>The number of the next record to create.</summary>
    public long NextCreated() => NumberOf(_created++);

    /// <summary>The number of the next record to delete. If there is none, no record has that number.</summary>
    public long NextDeleted()
    {
        if (_createdBefore - _deleted > existing / ExistingPerAgeing)
            return NumberOf(_deleted++);
        return existing > 0 ? _lastExisting = (_lastExisting + Stride) % existing : NumberOf(-1);
    }

    private long NumberOf(long position) =>
        existing + (long)(StableHash.Mix(StableHash.Mix(_seed, position), _seed) % (ulong)(long.MaxValue - existing));
}
