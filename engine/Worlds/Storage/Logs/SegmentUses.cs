using Aurigraph.Units;

namespace Aurigraph.Storage.Logs;

/// <summary>Counts how many entries and bodies in each segment are still needed. Not thread-safe.</summary>
internal sealed class SegmentUses
{
    // The uses of consecutive segments from First on. The first one is never 0.
    [KeptAtRest]
    private readonly List<long> _counts = [];

    /// <summary>The oldest segment in use; <see cref="long.MaxValue"/> if none is.</summary>
    public long First { get; private set; } = long.MaxValue;

    /// <summary>Counts a use.</summary>
    public void Add(long segment)
    {
        if (_counts.Count == 0)
            First = segment;
        for (; First > segment; First--)
            _counts.Insert(0, 0);
        while (segment - First >= _counts.Count)
            _counts.Add(0);
        _counts[(int)(segment - First)]++;
    }

    /// <summary>Ends a use that was counted.</summary>
    public void Remove(long segment)
    {
        if (--_counts[(int)(segment - First)] > 0)
            return;
        int unused = _counts.TakeWhile(count => count == 0).Count();
        _counts.RemoveRange(0, unused);
        First = _counts.Count == 0 ? long.MaxValue : First + unused;
    }
}
