using System.Runtime.InteropServices;
using Aurigraph.Node.Ledger;
using Aurigraph.Units;

namespace Aurigraph.Node.Agreement;

/// <summary>The points of the last entries that a node has applied, and the number of their ledger. With them, a node can tell whether
/// one that is behind it has the same history, also after a restart. Not thread-safe.</summary>
/// <remarks>The file is the ring as it is in memory: a record for the ledger's number, then one for each index modulo
/// <see cref="Capacity"/>. A committed entry never changes, so each record is true by itself, and a lost one only leaves a comparison
/// open. Therefore the file is never synced, and a record that fails its check is left out.</remarks>
public sealed class LedgerTrail
{
    /// <summary>How many entries the trail reaches back. Part of the format; the file and the ring take 32 bytes for each.</summary>
    public const int Capacity = 1 << 15;

    /// <summary>The size of a full file in bytes.</summary>
    public const int FileBytesMax = (1 + Capacity) * RecordSize;

    private const int RecordSize = 32;

    private int _capacity = Capacity;

    // It grows up to the whole ring, so that the many short lives of simulated nodes do not cost a megabyte each.
    private Record[] _records = new Record[1];

    // The records that differ from the file lie in this range.
    private (int From, int Until) _changed = (int.MaxValue, 0);

    /// <summary>The point with the highest index; at index 0 if there is none.</summary>
    public LedgerPoint Head { get; private set; }

    /// <summary>The number that tells the ledger from all others; 0 while it is not known.</summary>
    public long Ledger
    {
        get => _records[0].Index;
        set => Put(0, Record.Of(value, 0, 0));
    }

    /// <summary>Reads a trail.</summary>
    /// <param name="file">The content of its file; at most <see cref="FileBytesMax"/> bytes.</param>
    public static LedgerTrail Read(ReadOnlySpan<byte> file) => Read(file, NodeConstants.Usual);

    /// <summary>Reads a trail whose capacity a simulation may have lowered.</summary>
    public static LedgerTrail Read(ReadOnlySpan<byte> file, NodeConstants constants)
    {
        int capacity = constants.Of(NodeConstant.TrailEntries, Capacity);
        var trail = new LedgerTrail { _capacity = capacity, _records = new Record[Math.Max(1, file.Length / RecordSize)] };
        MemoryMarshal.Cast<byte, Record>(file).CopyTo(trail._records);
        for (int slot = 0; slot < trail._records.Length; slot++)
        {
            if (!trail._records[slot].IsIntact)
                trail._records[slot] = default;
            else if (slot > 0 && trail._records[slot].Index > trail.Head.Index.Value)
                trail.Head = trail._records[slot].Point;
        }
        return trail;
    }

    /// <summary>Returns the point of an entry; null if the trail does not have it.</summary>
    public LedgerPoint? Find(LogIndex index) =>
        index > LogIndex.Zero && At(SlotOf(index)) is var found && found.Index == index.Value ? found.Point : null;

    /// <summary>Adds a point. While a node applies its log again, this may be one that the trail has.</summary>
    public void Add(LedgerPoint point)
    {
        if (point.Index == LogIndex.Zero || At(SlotOf(point.Index)).Index > point.Index.Value)
            return;
        Put(SlotOf(point.Index), Record.Of(point.Index.Value, point.Chain, point.Balances));
        if (point.Index >= Head.Index)
            Head = point;
    }

    /// <summary>Forgets all points, because they may be of another history than the state.</summary>
    public void Clear()
    {
        for (int slot = 1; slot < _records.Length; slot++)
            Put(slot, default);
        Head = default;
    }

    /// <summary>Takes what has changed in the file since the last call; null if nothing has.</summary>
    public (long Offset, byte[] Bytes)? TakeChanges()
    {
        (int from, int until) = _changed;
        _changed = (int.MaxValue, 0);
        return from < until ? ((long)from * RecordSize, MemoryMarshal.AsBytes(_records.AsSpan(from..until)).ToArray()) : null;
    }

    private int SlotOf(LogIndex index) => 1 + (int)(index.Value % _capacity);

    private Record At(int slot) => slot < _records.Length ? _records[slot] : default;

    private void Put(int slot, Record record)
    {
        if (At(slot) == record)
            return;
        if (slot >= _records.Length)
            Array.Resize(ref _records, Math.Min(1 + _capacity, 2 * slot));
        _records[slot] = record;
        _changed = (Math.Min(_changed.From, slot), Math.Max(_changed.Until, slot + 1));
    }

    [StructLayout(LayoutKind.Sequential)]
    private readonly record struct Record(long Index, ulong Chain, ulong Balances, ulong Check)
    {
        public bool IsIntact => this == Of(Index, Chain, Balances);

        public LedgerPoint Point => new(new LogIndex(Index), Chain, Balances);

        public static Record Of(long index, ulong chain, ulong balances) =>
            new(index, chain, balances, StableHash.Mix(StableHash.Mix(StableHash.Mix(StableHash.Empty, index), chain), balances));
    }
}
