namespace Aurigraph.Storage.Archives;

/// <summary>How far an archive is durable, and how far the indexes of each segment reach. Thread-safe.</summary>
internal sealed class ArchiveExtent
{
    private readonly Lock _lock = new();
    private readonly SortedList<long, long> _highest = [];
    private (long Segment, long Offset) _end;

    /// <summary>Where the durable records end; segment 0 while the archive has no file.</summary>
    public (long Segment, long Offset) End
    {
        get
        {
            lock (_lock)
                return _end;
        }
        set
        {
            lock (_lock)
                _end = value;
        }
    }

    /// <summary>Notes that a segment holds an index.</summary>
    public void Add(long segment, long index)
    {
        lock (_lock)
            _highest[segment] = Math.Max(index, _highest.GetValueOrDefault(segment));
    }

    /// <summary>The first segment that holds this index or a later one; null if none does. Indexes fall back after a restart, so later
    /// segments may hold earlier ones.</summary>
    public long? FirstReaching(long index)
    {
        lock (_lock)
            return _highest.Where(s => s.Value >= index).Select(s => (long?)s.Key).FirstOrDefault();
    }
}
