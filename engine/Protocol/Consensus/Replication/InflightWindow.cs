using Aurigraph.Units;

namespace Aurigraph.Consensus.Replication;

/// <summary>The unanswered appends to one follower, oldest first, limited in number and bytes.</summary>
/// <remarks>An append above the byte limit is allowed if it is the only one.</remarks>
internal sealed class InflightWindow(int maxAppends, long maxBytes)
{
    // A ring of Count appends from _start on, whose last indices rise. Grows on demand up to maxAppends and never shrinks.
    private (LogIndex Last, long Bytes)[] _ring = [];

    // The position of the oldest append in _ring.
    private int _start;

    /// <summary>The number of appends in flight.</summary>
    public int Count { get; private set; }

    /// <summary>The sum of their bytes.</summary>
    public long Bytes { get; private set; }

    /// <summary>Whether no append of any size may be added.</summary>
    public bool IsFull => Count >= maxAppends || (Count > 0 && Bytes >= maxBytes);

    /// <summary>The maximum size of the next append, unless the window is empty.</summary>
    public long FreeBytes => Math.Max(0, maxBytes - Bytes);

    /// <summary>Adds an append that was sent.</summary>
    /// <exception cref="InvariantException">The window has no room for it, or its last index does not rise.</exception>
    public void Add(LogIndex last, long bytes)
    {
        if (IsFull || (Count > 0 && (bytes > FreeBytes || last <= At(Count - 1).Last)))
        {
            throw new InvariantException(
                $"An append up to {last} of {bytes} bytes was sent with {Count} appends of {Bytes} bytes in flight.");
        }

        if (Count == _ring.Length)
            Grow();
        Count++;
        Bytes += bytes;
        At(Count - 1) = (last, bytes);
    }

    /// <summary>Removes the appends that end at or below an index, because the follower has their entries.</summary>
    public void RemoveUpTo(LogIndex match)
    {
        while (Count > 0 && At(0).Last <= match)
        {
            Bytes -= At(0).Bytes;
            _start = (_start + 1) % _ring.Length;
            Count--;
        }
    }

    /// <summary>Removes the appends that end above an index, because they were never sent.</summary>
    public void RemoveAfter(LogIndex index)
    {
        while (Count > 0 && At(Count - 1).Last > index)
        {
            Bytes -= At(Count - 1).Bytes;
            Count--;
        }
    }

    /// <summary>Removes all appends.</summary>
    public void Clear()
    {
        _start = 0;
        Count = 0;
        Bytes = 0;
    }

    private ref (LogIndex Last, long Bytes) At(int position) => ref _ring[(_start + position) % _ring.Length];

    private void Grow()
    {
        var larger = new (LogIndex Last, long Bytes)[Math.Max(4, Math.Min(maxAppends, _ring.Length * 2))];
        for (int i = 0; i < Count; i++)
            larger[i] = At(i);
        _ring = larger;
        _start = 0;
    }
}
