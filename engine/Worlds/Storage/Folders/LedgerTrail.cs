using System.Runtime.InteropServices;
using Aurigraph.Node.Ledger;
using Aurigraph.Units;

namespace Aurigraph.Storage.Folders;

/// <summary>The points of the last entries that a node has applied, and the number of their ledger. With them, a node can tell whether
/// one that is behind it has the same history, also after a restart. Not thread-safe.</summary>
/// <remarks>The file is the ring as it is in memory: a record for the ledger's number, then one for each index modulo
/// <see cref="Capacity"/>. A committed entry never changes, so each record is true by itself, and a lost one only leaves a comparison
/// open. Therefore the file is never synced, and a record that fails its check is left out.</remarks>
public sealed class LedgerTrail
{
    /// <summary>How many entries the trail reaches back. Part of the format; the file and the ring take 32 bytes for each.</summary>
    public const int Capacity = 1 << 15;

    /// <summary>Name of the file in a data folder.</summary>
    internal const string FileName = "trail";

    private const int RecordSize = 32;

    // EIO.
    private const int InputOutputError = 5;

    private readonly Record[] _records = new Record[1 + Capacity];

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

    /// <summary>Reads the trail of a data folder; an empty one if it has none, or if the disk has lost it.</summary>
    /// <exception cref="DataFolderException">The file cannot be read.</exception>
    public static LedgerTrail Read(StorePath folder)
    {
        var trail = new LedgerTrail();
        StorePath path = folder.Child(FileName);
        if (!path.IsFile)
            return trail;
        try
        {
            ReadOrGiveUp(path, trail._records);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new DataFolderException(
                FolderError.Unrecognised, path, failure.Message, "Let the node's user read and write this file", failure);
        }
        for (int slot = 0; slot <= Capacity; slot++)
        {
            if (!trail._records[slot].IsIntact)
                trail._records[slot] = default;
            else if (slot > 0 && trail._records[slot].Index > trail.Head.Index.Value)
                trail.Head = trail._records[slot].Point;
        }
        return trail;
    }

    /// <summary>Writes changes into a data folder. The trail may be used meanwhile.</summary>
    /// <exception cref="IOException">The file cannot be written.</exception>
    /// <exception cref="UnauthorizedAccessException">Access to it is denied.</exception>
    public static void Write(StorePath folder, (long Offset, byte[] Bytes) changes)
    {
        using IFile file = folder.Child(FileName).Open(FileUse.ChangeOrCreate);
        file.Write(changes.Bytes, changes.Offset);
    }

    /// <summary>Returns the point of an entry; null if the trail does not have it.</summary>
    public LedgerPoint? Find(LogIndex index) =>
        index > LogIndex.Zero && _records[SlotOf(index)] is var found && found.Index == index.Value ? found.Point : null;

    /// <summary>Adds a point. While a node applies its log again, this may be one that the trail has.</summary>
    public void Add(LedgerPoint point)
    {
        if (point.Index == LogIndex.Zero || _records[SlotOf(point.Index)].Index > point.Index.Value)
            return;
        Put(SlotOf(point.Index), Record.Of(point.Index.Value, point.Chain, point.Balances));
        if (point.Index >= Head.Index)
            Head = point;
    }

    /// <summary>Forgets all points, because they may be of another history than the state.</summary>
    public void Clear()
    {
        for (int slot = 1; slot <= Capacity; slot++)
            Put(slot, default);
        Head = default;
    }

    /// <summary>Takes what has changed since the last call, for <see cref="Write"/>; null if nothing has.</summary>
    public (long Offset, byte[] Bytes)? TakeChanges()
    {
        (int from, int until) = _changed;
        _changed = (int.MaxValue, 0);
        return from < until ? ((long)from * RecordSize, MemoryMarshal.AsBytes(_records.AsSpan(from..until)).ToArray()) : null;
    }

    /// <summary>After a failed write, Linux can refuse to read that page until the disk is mounted again. The file is then deleted, which
    /// loses no more than a power failure may, and lets the node start.</summary>
    private static void ReadOrGiveUp(StorePath path, Span<Record> records)
    {
        try
        {
            using IFile file = path.Open(FileUse.Read);
            file.Read(MemoryMarshal.AsBytes(records), 0);
        }
        catch (IOException failure) when (failure.HResult == InputOutputError)
        {
            path.Delete();
            records.Clear();
        }
    }

    private static int SlotOf(LogIndex index) => 1 + (int)(index.Value % Capacity);

    private void Put(int slot, Record record)
    {
        if (_records[slot] == record)
            return;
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
