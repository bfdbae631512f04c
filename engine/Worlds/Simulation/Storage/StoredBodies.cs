using System.Runtime.InteropServices;
using Aurigraph.Ordering.Batches;

namespace Aurigraph.Simulation.Storage;

/// <summary>Tracks which bodies are on the disks of a world, and how many log entries refer to each there. All validators store the same
/// bodies at about the same time, so one row per body serves them all. Disks never see each other's content.</summary>
internal sealed class StoredBodies
{
    private readonly Dictionary<BatchId, Row> _rows = [];
    private int _disks;
    private long _writtenBytes;

    /// <summary>The number of bodies that are on any disk.</summary>
    public int Count => _rows.Count;

    /// <summary>Adds an empty disk and returns its number.</summary>
    public int AddDisk() => _disks++;

    /// <summary>Stores a body on a disk. Returns false if it is already there.</summary>
    public bool TryAdd(int disk, BatchReference reference)
    {
        Row row = CollectionsMarshal.GetValueRefOrAddDefault(_rows, reference.Id, out _) ??= NewRow(reference);
        if (row.IsOn(disk))
            return false;
        if (disk >= row.Uses.Length)
            Array.Resize(ref row.Uses, _disks);
        row.Uses[disk] = 1;
        row.Disks++;
        return true;
    }

    /// <summary>Reads a body from a disk; null if it is not there.</summary>
    public BatchBody? Read(int disk, BatchReference reference)
    {
        if (Find(disk, reference.Id) is not { } row)
            return null;
        if (row.Body?.Reference != reference)
            row.Body = new BatchBody(reference, Payload.Described(reference.Bytes));
        return row.Body;
    }

    /// <summary>Where a stored body lies. All logs are taken to have their bodies in the order in which any disk first got them.</summary>
    public LogExtent ExtentOf(BatchReference stored) => new(_rows[stored.Id].Offset, stored.Bytes);

    /// <summary>Changes the number of entries on a disk that refer to a body, if it is there.</summary>
    /// <returns>Whether the body is there and is left without an entry.</returns>
    public bool CountEntries(int disk, BatchId id, int change) =>
        Find(disk, id) is { } row && row.Uses[disk] + change > 0 && (row.Uses[disk] += change) == 1;

    /// <summary>Whether an entry on a disk refers to a body there.</summary>
    public bool IsNamed(int disk, BatchId id) => Find(disk, id)?.Uses[disk] > 1;

    /// <summary>The bodies on a disk that no entry refers to, ordered by ID.</summary>
    public BatchReference[] Unnamed(int disk) =>
    [
        .. _rows.Values.Where(row => row.IsOn(disk) && row.Uses[disk] == 1)
            .Select(row => row.Reference)
            .OrderBy(r => (r.Id.Origin, r.Id.Incarnation, r.Id.Sequence)),
    ];

    /// <summary>Removes a body from a disk, if it is there.</summary>
    public void Remove(int disk, BatchId id)
    {
        if (Find(disk, id) is not { } row)
            return;
        row.Uses[disk] = 0;
        if (--row.Disks == 0)
            _rows.Remove(id);
    }

    /// <summary>Removes all bodies from a disk.</summary>
    public void Clear(int disk)
    {
        foreach (BatchId id in _rows.Keys.ToArray())
            Remove(disk, id);
    }

    private Row? Find(int disk, BatchId id) => _rows.TryGetValue(id, out Row? row) && row.IsOn(disk) ? row : null;

    private Row NewRow(BatchReference reference)
    {
        var row = new Row(reference, _writtenBytes);
        _writtenBytes += reference.Bytes;
        return row;
    }

    private sealed class Row(BatchReference reference, long offset)
    {
        // For each disk: 0 without the body, otherwise 1 plus the number of entries that refer to it.
        public int[] Uses = [];

        public BatchReference Reference { get; } = reference;

        public long Offset { get; } = offset;

        public BatchBody? Body { get; set; }

        public int Disks { get; set; }

        public bool IsOn(int disk) => disk < Uses.Length && Uses[disk] > 0;
    }
}
