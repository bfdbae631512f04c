using System.Collections;
using System.Diagnostics.CodeAnalysis;

namespace Aurigraph.Consensus.Log;

/// <summary>Consecutive log entries, without a copy of them.</summary>
/// <remarks>The entries never change under the slice: a log that truncates copies what it keeps. Slicing a log allocates only
/// if the slice spans two chunks.</remarks>
public readonly record struct EntrySlice : IReadOnlyList<LogEntry>
{
    // Shared with the log. The positions of this slice are never overwritten. Null in the default, empty slice.
    private readonly LogEntry[]? _storage;

    // The position of the first entry in _storage.
    private readonly int _offset;

    internal EntrySlice(LogEntry[] storage, int offset, int count)
    {
        _storage = storage;
        _offset = offset;
        Count = count;
    }

    /// <summary>No entries.</summary>
    public static EntrySlice Empty => default;

    /// <summary>The number of entries.</summary>
    public int Count { get; }

    /// <summary>Whether the slice has no entries.</summary>
    public bool IsEmpty => Count == 0;

    /// <summary>The first entry.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The slice is empty.</exception>
    public LogEntry First => this[0];

    /// <summary>The last entry.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The slice is empty.</exception>
    public LogEntry Last => this[Count - 1];

    /// <summary>The entry at a position, from 0.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The position is outside the slice.</exception>
    public LogEntry this[int index]
    {
        get
        {
            ArgumentOutOfRangeException.ThrowIfNegative(index);
            ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(index, Count);
            return _storage![_offset + index];
        }
    }

    /// <summary>All entries of an array, which the caller must not change afterwards.</summary>
    public static EntrySlice Of(params LogEntry[] entries)
    {
        ArgumentNullException.ThrowIfNull(entries);
        return new(entries, 0, entries.Length);
    }

    /// <summary>The entries from a position on, without a copy.</summary>
    /// <param name="count">How many entries to leave out, from 0 to <see cref="Count"/>.</param>
    internal EntrySlice After(int count)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(count);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(count, Count);
        return count == Count ? Empty : new(_storage!, _offset + count, Count - count);
    }

    /// <summary>Iterates without allocating.</summary>
    public Enumerator GetEnumerator() => new(this);

    /// <inheritdoc/>
    IEnumerator<LogEntry> IEnumerable<LogEntry>.GetEnumerator() => GetEnumerator();

    /// <inheritdoc/>
    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    /// <inheritdoc/>
    public override string ToString() => IsEmpty ? "[]" : $"[{First}..{Last}]";

    /// <summary>Iterates over a slice.</summary>
    [SuppressMessage("Performance", "CA1815", Justification = "An enumerator is not compared.")]
    public struct Enumerator : IEnumerator<LogEntry>
    {
        // The slice being iterated.
        private readonly EntrySlice _slice;

        // The position of Current; -1 before the first MoveNext.
        private int _position;

        internal Enumerator(EntrySlice slice)
        {
            _slice = slice;
            _position = -1;
        }

        /// <inheritdoc/>
        public readonly LogEntry Current => _slice[_position];

        /// <inheritdoc/>
        readonly object IEnumerator.Current => Current;

        /// <inheritdoc/>
        public bool MoveNext() => ++_position < _slice.Count;

        /// <inheritdoc/>
        public void Reset() => _position = -1;

        /// <inheritdoc/>
        public readonly void Dispose()
        {
        }
    }
}
