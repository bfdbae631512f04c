using Aurigraph.Units;

namespace Aurigraph.Consensus.Log;

/// <summary>The log in memory. Appends and truncates at the end, compacts at the beginning, and reads any entry in constant time.</summary>
/// <remarks>Entries are stored in chunks of fixed size, so no change copies more than one chunk. A truncated chunk is replaced, not
/// overwritten, because messages and writes under way may still refer to slices of it.</remarks>
internal sealed class ReplicatedLog
{
    internal const int ChunkSize = 1 << ChunkBits;
    private const int ChunkBits = 10;

    // Consecutive chunks of ChunkSize entries. The first holds the first entry, the last the last one.
    // A written position is never overwritten.
    [KeptAtRest]
    private readonly List<LogEntry[]> _chunks = [];

    // The position of the first entry within the first chunk.
    private long _firstPosition;

    // The number of entries held.
    private long _length;

    // The last entry that Lighten has replaced.
    private LogIndex _lightened;

    /// <summary>Creates an empty log that begins after an entry; the default begins at index 1.</summary>
    public ReplicatedLog(LogIndex baseIndex = default, Term baseTerm = default) => ResetTo(baseIndex, baseTerm);

    /// <summary>The index before the first entry. Everything up to it was compacted or is in a snapshot.</summary>
    public LogIndex BaseIndex { get; private set; }

    /// <summary>The term of the entry at <see cref="BaseIndex"/>.</summary>
    public Term BaseTerm { get; private set; }

    /// <summary>The index of the first entry, or of the next entry if the log is empty.</summary>
    public LogIndex FirstIndex => BaseIndex.Next;

    /// <summary>The index of the last entry, or <see cref="BaseIndex"/> if the log is empty.</summary>
    public LogIndex LastIndex => BaseIndex + _length;

    /// <summary>The term at <see cref="LastIndex"/>.</summary>
    public Term LastTerm => TermAt(LastIndex);

    /// <summary>The number of entries held.</summary>
    public long Count => _length;

    /// <summary>The entry at an index.</summary>
    /// <exception cref="InvariantException">The log does not hold the index.</exception>
    public LogEntry this[LogIndex index]
    {
        get
        {
            if (!Contains(index))
                throw NotHeld(index);
            long position = PositionOf(index);
            return _chunks[(int)(position >> ChunkBits)][position & (ChunkSize - 1)];
        }
    }

    /// <summary>Whether the log holds an entry at the index.</summary>
    public bool Contains(LogIndex index) => index > BaseIndex && index <= LastIndex;

    /// <summary>Whether the term at the index is known. That is the case for every entry held and for the last one compacted.</summary>
    public bool HasTerm(LogIndex index) => index >= BaseIndex && index <= LastIndex;

    /// <summary>The term at an index whose term is known.</summary>
    public Term TermAt(LogIndex index) => index == BaseIndex ? BaseTerm : this[index].Term;

    /// <summary>Whether the log is known to have an entry of this term at this index, held or just compacted.
    /// Index 0 has term 0 in every log.</summary>
    public bool Matches(LogIndex index, Term term) => HasTerm(index) && TermAt(index) == term;

    /// <summary>Whether a log that ends with the given entry is at least as up to date as this one (Raft paper, section 5.4.1).</summary>
    public bool IsUpToDate(LogIndex lastIndex, Term lastTerm) =>
        lastTerm > LastTerm || (lastTerm == LastTerm && lastIndex >= LastIndex);

    /// <summary>Appends the next entry.</summary>
    /// <exception cref="InvariantException">The entry leaves a gap or overlaps, or its term is below the last one.</exception>
    public void Append(LogEntry entry)
    {
        if (entry.Index != LastIndex.Next || entry.Term < LastTerm)
            throw new InvariantException($"Entry {entry} was appended to a log that ends with {LastTerm}/{LastIndex}.");
        long position = _firstPosition + _length;
        if (position >> ChunkBits == _chunks.Count)
            _chunks.Add(new LogEntry[ChunkSize]);
        _chunks[^1][position & (ChunkSize - 1)] = entry;
        _length++;
    }

    /// <summary>Removes the entry at an index and all after it.</summary>
    /// <exception cref="InvariantException">The log does not hold the index.</exception>
    public void TruncateFrom(LogIndex first)
    {
        if (!Contains(first))
            throw new InvariantException($"The log was truncated from {first} on, but it holds {FirstIndex} to {LastIndex}.");
        long end = PositionOf(first);
        _length = first - FirstIndex;
        int chunksKept = (int)((end + ChunkSize - 1) >> ChunkBits);
        _chunks.RemoveRange(chunksKept, _chunks.Count - chunksKept);
        int used = (int)(end & (ChunkSize - 1));
        if (used == 0)
            return;
        var replacement = new LogEntry[ChunkSize];
        Array.Copy(_chunks[^1], replacement, used);
        _chunks[^1] = replacement;
    }

    /// <summary>Drops the entries up to an index that the log holds. The term there stays known.</summary>
    public void CompactTo(LogIndex upTo)
    {
        Term term = this[upTo].Term;
        long removed = upTo - BaseIndex;
        (BaseIndex, BaseTerm) = (upTo, term);
        _firstPosition += removed;
        _length -= removed;
        int whole = (int)(_firstPosition >> ChunkBits);
        _chunks.RemoveRange(0, whole);
        _firstPosition &= ChunkSize - 1;
        if (_firstPosition == 0)
            return;
        // The dropped entries of the first chunk may carry megabytes each. Slices may still refer to the chunk, so replace it.
        var rest = new LogEntry[ChunkSize];
        Array.Copy(_chunks[0], _firstPosition, rest, _firstPosition, ChunkSize - _firstPosition);
        _chunks[0] = rest;
    }

    /// <summary>Replaces the entries up to an index that were not replaced before. Slices keep the entries that they had.</summary>
    public void Lighten(LogIndex upTo, Func<LogEntry, LogEntry> lighter)
    {
        upTo = LogIndex.Min(upTo, LastIndex);
        int copied = -1;
        for (LogIndex index = LogIndex.Max(_lightened, BaseIndex).Next; index <= upTo; index = index.Next)
        {
            long position = PositionOf(index);
            int chunk = (int)(position >> ChunkBits);
            if (chunk != copied)
                _chunks[copied = chunk] = [.. _chunks[chunk]];
            _chunks[chunk][position & (ChunkSize - 1)] = lighter(this[index]);
            _lightened = index;
        }
    }

    /// <summary>Drops all entries and begins again after an entry that is in a snapshot.</summary>
    public void ResetTo(LogIndex baseIndex, Term baseTerm)
    {
        _chunks.Clear();
        _firstPosition = 0;
        _length = 0;
        (BaseIndex, BaseTerm) = (baseIndex, baseTerm);
    }

    /// <summary>The <paramref name="count"/> entries from an index on.</summary>
    /// <exception cref="InvariantException">The log does not hold all of them.</exception>
    public EntrySlice Slice(LogIndex from, long count)
    {
        if (count == 0)
            return EntrySlice.Empty;
        if (!Contains(from) || !Contains(from + (count - 1)))
            throw new InvariantException($"{count} entries from {from} on were read, but the log holds {FirstIndex} to {LastIndex}.");
        long position = PositionOf(from);
        int offset = (int)(position & (ChunkSize - 1));
        if (offset + count <= ChunkSize)
            return new EntrySlice(_chunks[(int)(position >> ChunkBits)], offset, (int)count);
        var copy = new LogEntry[count];
        for (int i = 0; i < copy.Length; i++)
            copy[i] = this[from + i];
        return new EntrySlice(copy, 0, copy.Length);
    }

    /// <summary>As many entries from an index on as stay within both limits. The first may exceed
    /// <paramref name="maxBytes"/> if <paramref name="firstGoesAlone"/> is set.</summary>
    public EntrySlice SliceWithin(LogIndex from, int maxEntries, long maxBytes, bool firstGoesAlone, out long bytes)
    {
        bytes = 0;
        long count = 0;
        while (count < maxEntries && Contains(from + count))
        {
            long size = this[from + count].Size;
            if (bytes + size > maxBytes && !(count == 0 && firstGoesAlone))
                break;
            bytes += size;
            count++;
        }

        return Slice(from, count);
    }

    /// <summary>The highest index up to <paramref name="upTo"/> whose term is at most <paramref name="term"/>, found by binary search,
    /// because terms never fall along a log. Leader and follower both use it to skip whole terms when they look for the point where their
    /// logs agree (Raft paper, section 5.3).</summary>
    /// <returns>The index. If no known one qualifies, the index before <see cref="BaseIndex"/>, whose term is unknown, or 0.
    /// <paramref name="upTo"/> itself if it is below <see cref="BaseIndex"/>.</returns>
    public LogIndex FindConflictByTerm(LogIndex upTo, Term term)
    {
        if (upTo < BaseIndex)
            return upTo;
        long low = BaseIndex.Value - 1;
        long high = LogIndex.Min(upTo, LastIndex).Value;
        while (low < high)
        {
            long middle = high - ((high - low) / 2);
            if (TermAt(new LogIndex(middle)) <= term)
                low = middle;
            else
                high = middle - 1;
        }

        return new LogIndex(Math.Max(low, 0));
    }

    private InvariantException NotHeld(LogIndex index) => new($"Entry {index} was read, but the log holds {FirstIndex} to {LastIndex}.");

    private long PositionOf(LogIndex index) => _firstPosition + (index - FirstIndex);
}
