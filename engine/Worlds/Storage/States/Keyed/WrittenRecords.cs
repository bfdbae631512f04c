using System.Runtime.InteropServices;
using Aurigraph.Experiment;
using Aurigraph.Node.Records;
using Aurigraph.Units;

namespace Aurigraph.Storage.States.Keyed;

/// <summary>The records that were written last, so that their next change finds the old value without the database. The cache of blocks
/// cannot do that, because every flush and merge moves a record to a block that is not cached. Thread-safe.
/// <para>Only the thread that writes to the database adds records, and it passes every change through here. So a value is never older
/// than the database's.</para>
/// <para>Records are copied into a ring of large arrays, and the oldest array is reused when the ring is full. With an object for each
/// record, a cache of gigabytes would make every full garbage collection stop the node for seconds.</para></summary>
internal sealed class WrittenRecords
{
    private const int ChunkBytesMax = 4 << 20;
    private const int ChunksMin = 8;

    /// <summary>What a record takes in the index, including the room that a table keeps for growing.</summary>
    private const int IndexBytes = 64;

    /// <summary>The index has several tables, because a table that grows holds up all lookups while it is copied.</summary>
    private const int Tables = 64;

    private static readonly int HeadBytes = Marshal.SizeOf<Head>();

    private readonly Lock _gate = new();
    private readonly int _chunkBytes;
    private readonly long _countMax;

    // The chunk with the number n lies at n modulo the length. Those from _oldest to _newest are in use.
    private readonly (byte[]? Bytes, int Used)[] _ring;

    // From the hash of a key to the position of its record: the number of the chunk times its size, plus the offset. Of two keys with the
    // same hash, only the one that was written last is found.
    private readonly Dictionary<ulong, long>?[] _index = new Dictionary<ulong, long>?[Tables];
    private long _oldest;
    private long _newest;

    // The records in the ring, including those that have been replaced.
    private long _count;

    /// <summary>Creates an empty cache, which takes its memory as it fills.</summary>
    /// <param name="size">The memory of the ring and the index together; may be 0.</param>
    public WrittenRecords(ByteCount size)
    {
        long ringBytes = (long)(size.Bytes * StoreScale.RecordCacheFill);
        _chunkBytes = (int)Math.Min(ChunkBytesMax, ringBytes / ChunksMin);
        _ring = new (byte[]?, int)[_chunkBytes == 0 ? 0 : ringBytes / _chunkBytes];
        _countMax = (size.Bytes - ringBytes) / IndexBytes;
    }

    /// <summary>Looks records up.</summary>
    /// <param name="keys">The keys.</param>
    /// <param name="values">Receives copies of the values in the same order, with null for a record that is not here.</param>
    public void Find(ReadOnlySpan<string> keys, Span<byte[]?> values)
    {
        using Lock.Scope held = _gate.EnterScope();
        for (int i = 0; i < keys.Length; i++)
            values[i] = _count > 0 && PositionOf(keys[i], HashOf(keys[i])) is { } position ? ValueAt(position).ToArray() : null;
    }

    /// <summary>Takes the changes of a checkpoint.</summary>
    public void Apply(RecordChanges changes)
    {
        for (int i = 0; i < changes.Keys.Count && _countMax > 0; i++)
        {
            // Lookups go on between two records.
            using Lock.Scope held = _gate.EnterScope();
            Put(changes.Keys[i], changes.Values[i]);
        }
    }

    /// <summary>Forgets all records, because a snapshot replaces them.</summary>
    public void Clear()
    {
        using Lock.Scope held = _gate.EnterScope();
        Array.Clear(_index);
        Array.Clear(_ring);
        (_oldest, _newest, _count) = (0, 0, 0);
    }

    private static ulong HashOf(string key)
    {
        ulong hash = StableHash.Empty;
        ReadOnlySpan<long> words = MemoryMarshal.Cast<char, long>(key);
        foreach (long word in words)
            hash = StableHash.Mix(hash, word);
        foreach (char last in key.AsSpan(words.Length * (sizeof(long) / sizeof(char))))
            hash = StableHash.Mix(hash, (long)last);
        return hash;
    }

    private Dictionary<ulong, long> TableOf(ulong hash) => _index[hash % Tables] ??= [];

    private ref (byte[]? Bytes, int Used) Chunk(long number) => ref _ring[number % _ring.Length];

    private Span<byte> From(long position) => Chunk(position / _chunkBytes).Bytes.AsSpan((int)(position % _chunkBytes));

    private Head HeadAt(long position) => MemoryMarshal.Read<Head>(From(position));

    private Span<byte> KeyAt(long position) => From(position).Slice(HeadBytes, HeadAt(position).KeyBytes);

    private Span<byte> ValueAt(long position) => From(position).Slice(HeadBytes + HeadAt(position).KeyBytes, HeadAt(position).ValueBytes);

    private long? PositionOf(string key, ulong hash) =>
        TableOf(hash).TryGetValue(hash, out long position) && KeyAt(position).SequenceEqual(MemoryMarshal.AsBytes(key.AsSpan()))
            ? position : null;

    /// <summary>A value of the same size overwrites the old one, unless the ring is about to reuse that place. So records that all fit
    /// push none out, and those that are written often stay.</summary>
    private void Put(string key, byte[]? value)
    {
        var head = new Head(HashOf(key), key.Length * sizeof(char), value?.Length ?? 0);
        if (value is not null && PositionOf(key, head.Hash) is { } known && ValueAt(known).Length == value.Length && !IsAboutToGo(known))
            value.CopyTo(ValueAt(known));
        else if (value is not null && head.Bytes <= _chunkBytes)
            Append(head, key, value);
        else
            TableOf(head.Hash).Remove(head.Hash);
    }

    private bool IsAboutToGo(long position) => _oldest > 0 && (position / _chunkBytes) - _oldest < (_newest - _oldest) / 4;

    private void Append(Head head, string key, byte[] value)
    {
        while (Chunk(_newest).Used + head.Bytes > _chunkBytes || _count >= _countMax)
        {
            bool needsChunk = Chunk(_newest).Used + head.Bytes > _chunkBytes || _oldest == _newest;
            if (needsChunk && _newest - _oldest + 1 < _ring.Length)
                _newest++;
            else
                DropOldest();
        }
        ref (byte[]? Bytes, int Used) chunk = ref Chunk(_newest);
        chunk.Bytes ??= new byte[_chunkBytes];
        long position = (_newest * _chunkBytes) + chunk.Used;
        MemoryMarshal.Write(From(position), head);
        MemoryMarshal.AsBytes(key.AsSpan()).CopyTo(KeyAt(position));
        value.CopyTo(ValueAt(position));
        (TableOf(head.Hash)[head.Hash], chunk.Used, _count) = (position, chunk.Used + head.Bytes, _count + 1);
    }

    private void DropOldest()
    {
        long first = _oldest * _chunkBytes;
        for (long position = first; position < first + Chunk(_oldest).Used; _count--)
        {
            Head head = HeadAt(position);
            if (TableOf(head.Hash).GetValueOrDefault(head.Hash, -1) == position)
                TableOf(head.Hash).Remove(head.Hash);
            position += head.Bytes;
        }
        Chunk(_oldest++).Used = 0;
    }

    /// <summary>What comes before the key and the value of a record.</summary>
    [StructLayout(LayoutKind.Sequential)]
    private readonly record struct Head(ulong Hash, int KeyBytes, int ValueBytes)
    {
        public int Bytes => HeadBytes + KeyBytes + ValueBytes;
    }
}
