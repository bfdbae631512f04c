namespace Aurigraph.Live.Load;

/// <summary>Collects the transactions that were acknowledged to load drivers, as ranges of nonces. After the run they are compared with the
/// logs. Thread-safe.</summary>
public sealed class Acknowledgements
{
    private readonly Lock _gate = new();
    private readonly List<(ulong First, int Count)> _ranges = [];

    /// <summary>Number of acknowledged transactions.</summary>
    public long Count { get; private set; }

    /// <summary>Adds transactions with consecutive nonces.</summary>
    public void Add(ulong first, int count)
    {
        lock (_gate)
        {
            _ranges.Add((first, count));
            Count += count;
        }
    }

    /// <summary>All ranges, in the order of their acknowledgement.</summary>
    public IReadOnlyList<(ulong First, int Count)> Ranges
    {
        get
        {
            lock (_gate)
                return [.. _ranges];
        }
    }

    /// <summary>Returns the ranges after the first few, for a reader that has those already.</summary>
    public IReadOnlyList<(ulong First, int Count)> After(int known)
    {
        lock (_gate)
            return _ranges[known..];
    }

    /// <summary>Returns the transactions of several drivers in as few ranges as possible. One that was sent and
    /// acknowledged twice appears once.</summary>
    internal static IReadOnlyList<(ulong First, long Count)> Joined(IEnumerable<Acknowledgements> drivers)
    {
        List<(ulong First, long Count)> joined = [];
        foreach ((ulong first, int count) in drivers.SelectMany(d => d.Ranges).Order())
        {
            if (joined is [.., var last] && last.First + (ulong)last.Count >= first)
                joined[^1] = (last.First, Math.Max(last.Count, (long)(first - last.First) + count));
            else
                joined.Add((first, count));
        }
        return joined;
    }
}
