using Aurigraph.Applications.Mixes;
using Aurigraph.Applications.Schedules;

namespace Aurigraph.Applications.Records;

/// <summary>Bounds the bytes of the records that a call names, from its kind and its number of keys. Batches are cut by these bounds.
/// Immutable.</summary>
internal sealed class NamedRecords
{
    // For each version that executes entries: its last entry, and the largest value of each kind.
    private readonly (long LastEntry, int[] ValueBytes)[] _versions;

    /// <summary>Reads the limits of an application with records.</summary>
    public NamedRecords(IApplication application, ExecutionSchedule schedule) => _versions =
    [
        (long.MaxValue, ValueBytesOf(application)),
        .. schedule.EarlierVersions.SelectMany(earlier => ScheduledApplication.VersionsOf(application)
            .Where(code => code.Version == earlier.Version).Select(code => (earlier.LastEntry, ValueBytesOf(code)))),
    ];

    /// <summary>The most bytes of keys and values that a call writes, or reads of what its own version has written.</summary>
    /// <param name="kind">Its kind; not negative.</param>
    /// <param name="keys">Its number of keys, or their mean number.</param>
    /// <param name="committed">An entry that is committed already. Versions that end there cannot execute the call.</param>
    public double BytesOf(int kind, double keys, long committed)
    {
        int valueBytes = 0;
        foreach ((long lastEntry, int[] ofKinds) in _versions)
            valueBytes = lastEntry > committed && kind < ofKinds.Length ? Math.Max(valueBytes, ofKinds[kind]) : valueBytes;
        return keys * (valueBytes + RecordKeys.BytesMax);
    }

    /// <summary>How many transactions of a mix fit into a batch on average, once the newest version executes them; at least 1.</summary>
    public int CallsPerBatch(TransactionMix mix)
    {
        double mean = mix.Kinds.Select((kind, place) => kind.Share * BytesOf(place, kind.Records.Named, long.MaxValue - 1)).Sum();
        return (int)Math.Clamp(RecordLimits.BatchBytesMax / mean, 1, int.MaxValue);
    }

    /// <summary>The sizes of a mix are no rule of its ledger, so its stand-ins state no limits for kinds.</summary>
    private static int[] ValueBytesOf(IApplication code) => code is RecordStandIns standIns
        ? [.. standIns.Mix.Kinds.Select(kind => kind.Records.ValueBytes)]
        : [.. Enumerable.Range(0, code.Kinds.Count).Select(kind => Math.Clamp(code.RecordBytesMaxOf(kind), 0, code.RecordBytesMax))];
}
