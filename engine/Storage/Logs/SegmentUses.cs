using System.Runtime.InteropServices;

namespace Aurigraph.Storage.Logs;

/// <summary>Counts how many entries and bodies in each segment are still needed. Not thread-safe.</summary>
internal sealed class SegmentUses
{
    private readonly Dictionary<long, long> _counts = [];
    private readonly SortedSet<long> _used = [];

    /// <summary>The oldest segment in use; <see cref="long.MaxValue"/> if none is.</summary>
    public long First => _used.Count == 0 ? long.MaxValue : _used.Min;

    /// <summary>Counts a use.</summary>
    public void Add(long segment)
    {
        if (CollectionsMarshal.GetValueRefOrAddDefault(_counts, segment, out _)++ == 0)
            _used.Add(segment);
    }

    /// <summary>Ends a use that was counted.</summary>
    public void Remove(long segment)
    {
        if (--CollectionsMarshal.GetValueRefOrNullRef(_counts, segment) > 0)
            return;
        _counts.Remove(segment);
        _used.Remove(segment);
    }
}
