using Aurigraph.Units;

namespace Aurigraph.Simulation.Files;

/// <summary>The content of a simulated file, both in the page cache and on the disk. It follows the rules of Linux: a sync
/// writes the dirty pages, and a failed sync marks some as clean although they are not written.</summary>
internal sealed class MemoryFile
{
    private const int PageBytes = 4096;
    private const int SectorBytes = 512;

    // What reads see. A page that is null or missing is all zeros.
    private readonly List<byte[]?> _pages = [];

    // What the disk has of each page that differs there.
    private readonly SortedDictionary<int, byte[]?> _onDisk = [];

    // The pages among them that no sync will write, unless they change again.
    private readonly SortedSet<int> _givenUp = [];
    private long _durableLength;

    /// <summary>The length that reads see, in bytes.</summary>
    public long Length { get; private set; }

    /// <summary>When it was last written, in UTC.</summary>
    public DateTime LastWrite { get; set; }

    /// <summary>Whether a process has read or written the file since all of it was last dropped from the page cache.</summary>
    public bool IsCached { get; set; }

    /// <summary>The offset at which the last write of a process ended, in bytes.</summary>
    public long WrittenTo { get; set; }

    /// <summary>Reads from an offset, and returns the number of bytes.</summary>
    public int Read(Span<byte> bytes, long offset)
    {
        int count = (int)Math.Clamp(Length - offset, 0, bytes.Length);
        for (int done = 0, part; done < count; done += part)
        {
            (int number, int at) = PlaceOf(offset + done);
            part = Math.Min(count - done, PageBytes - at);
            if (number < _pages.Count && _pages[number] is { } page)
                page.AsSpan(at, part).CopyTo(bytes[done..]);
            else
                bytes.Slice(done, part).Clear();
        }
        return count;
    }

    /// <summary>Writes into the page cache.</summary>
    public void Write(ReadOnlySpan<byte> bytes, long offset)
    {
        for (int done = 0, part; done < bytes.Length; done += part)
        {
            (int number, int at) = PlaceOf(offset + done);
            part = Math.Min(bytes.Length - done, PageBytes - at);
            bytes.Slice(done, part).CopyTo(Dirty(number).AsSpan(at));
            Length = Math.Max(Length, offset + done + part);
        }
    }

    /// <summary>Cuts the file off, or extends it with zeros.</summary>
    public void SetLength(long length)
    {
        (int last, int end) = PlaceOf(length);
        for (int number = last; number < _pages.Count && length < Length; number++)
        {
            if (_pages[number] is not null)
                Dirty(number).AsSpan(number == last ? end : 0).Clear();
        }
        Length = length;
    }

    /// <summary>Returns a copy of what reads see. Nothing of it is durable.</summary>
    public MemoryFile Copy()
    {
        var copy = new MemoryFile { LastWrite = LastWrite };
        for (int number = 0; number < _pages.Count; number++)
            copy.Write(_pages[number], (long)number * PageBytes);
        copy.Length = Length;
        return copy;
    }

    /// <summary>Returns a copy in which the same things are durable. The two share the pages that are not dirty, because those are
    /// replaced and never changed.</summary>
    public MemoryFile Fork()
    {
        var fork = new MemoryFile { Length = Length, LastWrite = LastWrite, _durableLength = _durableLength };
        fork._pages.AddRange(_pages);
        foreach ((int number, byte[]? stored) in _onDisk)
            (fork._onDisk[number], fork._pages[number]) = (stored, _pages[number]?.ToArray());
        fork._givenUp.UnionWith(_givenUp);
        return fork;
    }

    /// <summary>Makes the length and the dirty pages durable.</summary>
    public void Sync()
    {
        _durableLength = Length;
        if (_givenUp.Count == 0)
            _onDisk.Clear();
        foreach (int number in DirtyPages())
            _onDisk.Remove(number);
    }

    /// <summary>A sync fails. It writes some of the dirty pages, and gives up the others.</summary>
    public void FailSync(SeededGenerator draws)
    {
        foreach (int number in DirtyPages().Where(number => (long)number * PageBytes < Length))
        {
            if (draws.NextInt64(4) == 0)
                _onDisk.Remove(number);
            else
                _givenUp.Add(number);
        }
    }

    /// <summary>Drops clean pages from the cache, so that reads see what the disk has of those that were given up.</summary>
    public void Uncache(long offset, long until)
    {
        foreach (int number in _givenUp.Where(n => (long)n * PageBytes >= offset && (long)n * PageBytes < until).ToArray())
        {
            _onDisk.Remove(number, out byte[]? stored);
            _givenUp.Remove(number);
            _pages[number] = stored;
        }
        IsCached &= offset > 0 || until < Length;
        ClearBeyondEnd();
    }

    /// <summary>The power fails. Each dirty sector, and the length, may or may not have reached the disk.</summary>
    /// <returns>Whether anything was lost.</returns>
    public bool CutPower(PowerCut cut)
    {
        double chance = cut.DrawChance();
        bool hasLost = false;
        foreach ((int number, byte[]? stored) in _onDisk)
        {
            for (int at = 0; at < PageBytes; at += SectorBytes)
            {
                if (!_givenUp.Contains(number) && cut.Keeps(chance))
                    continue;
                Span<byte> sector = _pages[number].AsSpan(at, SectorBytes);
                ReadOnlySpan<byte> before = stored is null ? new byte[SectorBytes] : stored.AsSpan(at, SectorBytes);
                hasLost |= !before.SequenceEqual(sector);
                before.CopyTo(sector);
            }
        }
        _onDisk.Clear();
        _givenUp.Clear();
        if (Length != _durableLength && !cut.Keeps(chance))
            (Length, hasLost) = (_durableLength, true);
        _durableLength = Length;
        ClearBeyondEnd();
        return hasLost;
    }

    private static (int Page, int At) PlaceOf(long offset) => ((int)(offset / PageBytes), (int)(offset % PageBytes));

    private int[] DirtyPages() => _onDisk.Count == 0 ? [] : [.. _onDisk.Keys.Where(number => !_givenUp.Contains(number))];

    /// <summary>Returns a page that may be changed, and remembers what the disk has of it.</summary>
    private byte[] Dirty(int number)
    {
        while (_pages.Count <= number)
            _pages.Add(null);
        _givenUp.Remove(number);
        byte[]? page = _pages[number];
        return _onDisk.TryAdd(number, page) ? _pages[number] = page?.ToArray() ?? new byte[PageBytes] : page!;
    }

    /// <summary>A file that grows again must read as zeros there.</summary>
    private void ClearBeyondEnd()
    {
        (int last, int end) = PlaceOf(Length);
        for (int number = last; number < _pages.Count; number++)
        {
            int from = number == last ? end : 0;
            if (_pages[number] is not { } page || !page.AsSpan(from).ContainsAnyExcept((byte)0))
                continue;
            byte[] cleared = new byte[PageBytes];
            page.AsSpan(0, from).CopyTo(cleared);
            _pages[number] = cleared;
        }
    }
}
