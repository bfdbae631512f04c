using Aurigraph.Applications.Schedules;

namespace Aurigraph.Applications.Records;

/// <summary>How many records a call of an application may name, and how large they may be. The default allows none.</summary>
/// <param name="ValueBytesMax">The largest value, in bytes.</param>
/// <param name="KeysMax">The most keys in a call.</param>
public readonly record struct RecordLimits(int ValueBytesMax, int KeysMax)
{
    /// <summary>The highest <see cref="ValueBytesMax"/> that an application may state.</summary>
    public const int ValueBytesCeiling = 1 << 20;

    /// <summary>The highest <see cref="KeysMax"/> that an application may state.</summary>
    public const int KeysCeiling = 128;

    /// <summary>A node holds all records of a batch in memory, and a small call can name large ones. So this bounds the records that the
    /// calls of one batch can name, in bytes.</summary>
    public const int BatchBytesMax = 8_000_000;

    /// <summary>The most bytes of changed records that a node lets wait for a checkpoint. They are on the managed heap, of which a small
    /// node has much less than of write buffers.</summary>
    public const int ChangedBytesMax = 32_000_000;

    /// <summary>Guess: the bytes that a changed record takes in memory beside its key and value.</summary>
    public const int OverheadBytes = 160;

    /// <summary>Whether there are records.</summary>
    public bool HasRecords => ValueBytesMax > 0;

    /// <summary>The most bytes of keys and values that one call can name.</summary>
    public long CallBytesMax => (long)KeysMax * (ValueBytesMax + RecordKeys.BytesMax);

    /// <summary>The calls whose records fit into <see cref="BatchBytesMax"/> even if each reaches both limits; at least 1.</summary>
    public int BatchCallsMax => HasRecords ? (int)Math.Max(1, BatchBytesMax / CallBytesMax) : int.MaxValue;

    /// <summary>The limits of one version.</summary>
    public static RecordLimits Of(IApplication version) =>
        version.RecordBytesMax is > 0 and int bytes ? new(bytes, version.KeysMax) : default;

    /// <summary>The highest limits of an application and its earlier versions; none for null.</summary>
    public static RecordLimits OfAllVersions(IApplication? application)
    {
        RecordLimits[] all = application is null ? [default] : [.. ScheduledApplication.VersionsOf(application).Select(Of)];
        return new RecordLimits(all.Max(limits => limits.ValueBytesMax), all.Max(limits => limits.KeysMax));
    }

    /// <summary>Says why the keys of a call make it invalid; null if they do not.</summary>
    public string? ProblemOf(in Transaction call)
    {
        if (call.KeyCount > KeysMax)
            return HasRecords ? $"The transaction names {call.KeyCount} keys, but {nameof(IApplication.KeysMax)} is {KeysMax}."
                : $"The transaction names keys, but {nameof(IApplication.RecordBytesMax)} is 0.";
        return ProblemOf(call.WriteKeys) ?? ProblemOf(call.ReadKeys);
    }

    /// <summary>Says why a value cannot be stored; null if it can.</summary>
    internal string? ProblemOf(string key, int valueBytes) => valueBytes <= ValueBytesMax && HasRecords ? null
        : $"The value of {RecordKeys.Quoted(key)} has {valueBytes} bytes, but {nameof(IApplication.RecordBytesMax)} is {ValueBytesMax}.";

    private static string? ProblemOf(ReadOnlySpan<string> keys)
    {
        foreach (string key in keys)
        {
            if (!RecordKeys.IsValid(key))
                return $"The transaction names {RecordKeys.Quoted(key)}, but a key is {RecordKeys.Rule}.";
        }
        return null;
    }
}
