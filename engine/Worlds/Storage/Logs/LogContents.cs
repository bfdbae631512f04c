using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Aurigraph.Ordering.Batches;
using Aurigraph.Storage.Records;
using Aurigraph.Storage.Segments;
using Aurigraph.Units;

namespace Aurigraph.Storage.Logs;

/// <summary>The current contents of a log: built from its records when it is opened, and updated with every write. Holds entries without
/// their bodies, and the addresses of bodies. Not thread-safe.</summary>
internal sealed class LogContents : IRecordVisitor
{
    // A base record without a protocol's state has this many zeros in its place.
    private const int BlankState = 20;

    // The version of what follows the mark in a base record. Releases that do not know it stop reading at the mark.
    private const byte WithLastIndex = 1;

    [KeptAtRest(0, PerEntry = true)]
    private readonly List<StoredEntry> _entries = [];

    [KeptAtRest(100, PerEntry = true)]
    private readonly Dictionary<BatchId, StoredBody> _bodies = [];

    private readonly SegmentUses _uses = new();
    private readonly RecordWriter _writer = new();
    private long _visited;

    // The last entry that was written before the first segment and that no record has replaced. Only compaction makes it needless.
    private LogIndex _lastBeforeFirstSegment;

    /// <summary>The latest incarnation; 0 for a node that never ran.</summary>
    public long Incarnation { get; private set; }

    /// <summary>What the consensus protocol remembers; null if it never wrote that.</summary>
    public ProtocolState? State { get; private set; }

    /// <summary>Whether a consensus core ever wrote anything.</summary>
    public bool HasRun => State is not null || Begin is not null || _entries.Count > 0;

    /// <summary>The snapshot that the log begins after; null if it begins at index 1.</summary>
    public SnapshotMark? Begin { get; private set; }

    /// <summary>The entries, with consecutive indexes.</summary>
    public IReadOnlyList<StoredEntry> Entries => _entries;

    /// <summary>The bodies that no entry refers to, ordered by batch ID.</summary>
    public IReadOnlyList<BatchReference> Unnamed =>
        [.. _bodies.Values.Where(b => b.Names == 0).Select(b => b.Reference).OrderBy(r => (r.Id.Origin, r.Id.Incarnation, r.Id.Sequence))];

    /// <summary>The oldest segment that is still needed; <see cref="long.MaxValue"/> if none is.</summary>
    public long FirstNeeded => _uses.First;

    private LogIndex BeginIndex => Begin?.Index ?? LogIndex.Zero;

    /// <summary>Finds a stored body; null if there is none.</summary>
    public StoredBody? Find(BatchId id) => _bodies.TryGetValue(id, out StoredBody body) ? body : null;

    /// <summary>Lists up to so many entries from an index on, with the addresses of their bodies.</summary>
    public IndexedEntry[] Indexed(LogIndex first, int count) =>
    [
        .. _entries.Skip((int)Math.Clamp(first - BeginIndex - 1, 0, _entries.Count)).Take(count).Select(stored => new IndexedEntry(
            stored.Entry, (stored.Reference is { } batch ? Find(batch.Id)?.Address : null) ?? new ContentAddress(stored.Segment, 0, 0, 0))),
    ];

    /// <summary>The payload of the base record that a new segment begins with.</summary>
    public byte[] ToBase()
    {
        _writer.Clear();
        _writer.Long(Incarnation);
        _writer.State(State);
        if (State is null)
            _writer.Zeros(BlankState);
        _writer.Flag(Begin is not null);
        if (Begin is not null)
            _writer.Mark(Begin);
        _writer.Byte(WithLastIndex);
        _writer.Long(_entries.Count > 0 ? _entries[^1].Index.Value : 0);
        return _writer.Written.ToArray();
    }

    /// <inheritdoc/>
    public void Visit(RecordKind kind, long segment, ReadOnlySpan<byte> payload, ReadOnlySpan<ContentAddress> contents)
    {
        var reader = new RecordReader(payload);
        if (_visited++ == 0 && segment > 1 && kind != RecordKind.Base)
            throw new FormatException("the first segment does not begin with a base record");
        switch (kind)
        {
            case RecordKind.Base:
                (Incarnation, State) = (reader.Long(), reader.State());
                if (State is null)
                    reader.Skip(BlankState);
                if (reader.Flag())
                    Begin = reader.Mark();
                if (_visited == 1 && !reader.IsAtEnd && reader.Byte() >= WithLastIndex)
                    _lastBeforeFirstSegment = new LogIndex(reader.Long());
                break;
            case RecordKind.Incarnation:
                SetIncarnation(reader.Long());
                break;
            case RecordKind.Write:
                VisitWrite(ref reader, segment, contents);
                break;
            case RecordKind.Body:
                AddBody(reader.Reference(),
                    contents.IsEmpty ? throw new FormatException("a record of a body has no content") : contents[0]);
                break;
            case RecordKind.Compaction:
                Compact(reader.Mark());
                break;
            case RecordKind.BodyDropped:
                Drop(reader.Id());
                break;
            default:
                throw new FormatException($"unexpected record of kind {(byte)kind} in a log");
        }
    }

    /// <summary>Call this after the last record: removes entries that the snapshot covers, and checks that the others follow it without a
    /// gap.</summary>
    /// <param name="place">The folder, for errors.</param>
    /// <exception cref="CorruptStoreException">There is a gap.</exception>
    public void Complete(string place)
    {
        ForgetUpTo(BeginIndex);
        if (_entries.Count > 0 && _entries[0].Index != BeginIndex.Next)
            throw new CorruptStoreException(
                place, 0, $"the log should begin after entry {BeginIndex}, but its first entry is {_entries[0].Index}");
        if (_lastBeforeFirstSegment > BeginIndex)
            throw new CorruptStoreException(
                place, 0, $"the oldest segments of the log are missing, with the entries {BeginIndex.Next} to {_lastBeforeFirstSegment}");
    }

    /// <summary>Sets the incarnation.</summary>
    public void SetIncarnation(long incarnation) => Incarnation = incarnation;

    /// <summary>Updates what the consensus protocol remembers. Null changes nothing.</summary>
    public void SetHardState(ProtocolState? state) => State = state ?? State;

    /// <summary>Replaces all entries by a snapshot. Their bodies stay until they are dropped.</summary>
    public void Replace(SnapshotMark snapshot)
    {
        RemoveFrom(0);
        (Begin, _lastBeforeFirstSegment) = (snapshot, LogIndex.Zero);
    }

    /// <summary>Removes the entries from an index on.</summary>
    public void Truncate(LogIndex from)
    {
        RemoveFrom((int)Math.Clamp(from - (_entries.Count == 0 ? from : _entries[0].Index), 0, _entries.Count));
        if (from <= _lastBeforeFirstSegment)
            _lastBeforeFirstSegment = new LogIndex(from.Value - 1);
    }

    /// <summary>Appends an entry. Ignores one that was compacted while its write was in progress.</summary>
    public void Add(LogEntry entry, long segment, ContentAddress? body)
    {
        if (entry.Index <= BeginIndex)
            return;
        if (_entries.Count > 0 && _entries[^1].Index.Next != entry.Index)
            throw new FormatException($"entry {entry.Index} does not follow entry {_entries[^1].Index}");
        var kept = new StoredEntry(entry, segment);
        _entries.Add(kept);
        _uses.Add(segment);
        if (body is { } address)
            AddBody(kept.Reference!, address, names: 1);
        else
            CountName(kept, 1);
    }

    /// <summary>Adds a body, or replaces its address.</summary>
    /// <param name="reference">The batch.</param>
    /// <param name="address">Where the body is stored.</param>
    /// <param name="names">How many more entries refer to it.</param>
    public void AddBody(BatchReference reference, ContentAddress address, int names = 0)
    {
        ref StoredBody kept = ref CollectionsMarshal.GetValueRefOrAddDefault(_bodies, reference.Id, out bool exists);
        if (exists)
            _uses.Remove(kept.Address.Segment);
        kept = new StoredBody(reference, address, kept.Names + names);
        _uses.Add(address.Segment);
    }

    /// <summary>Removes the entries up to a mark, and the bodies that only they refer to.</summary>
    public void Compact(SnapshotMark upTo)
    {
        if (upTo.Index <= BeginIndex)
            return;
        Begin = upTo;
        ForgetUpTo(upTo.Index);
    }

    /// <summary>Removes a body, unless an entry refers to it.</summary>
    /// <returns>Whether the body was removed.</returns>
    public bool Drop(BatchId id)
    {
        if (!_bodies.TryGetValue(id, out StoredBody body) || body.Names > 0)
            return false;
        _bodies.Remove(id);
        _uses.Remove(body.Address.Segment);
        return true;
    }

    private void VisitWrite(ref RecordReader reader, long segment, ReadOnlySpan<ContentAddress> contents)
    {
        SetHardState(reader.State());
        if (reader.Flag())
            Replace(reader.Mark());
        int next = 0;
        int count = reader.Count(17);
        for (int i = 0; i < count; i++)
        {
            LogEntry entry = reader.Entry(out bool hasBody);
            if (hasBody && next == contents.Length)
                throw new FormatException("the record of an entry lacks its body");
            if (i == 0)
                Truncate(entry.Index);
            Add(entry, segment, hasBody ? contents[next++] : null);
        }
    }

    private void ForgetUpTo(LogIndex index)
    {
        int gone = 0;
        while (gone < _entries.Count && _entries[gone].Index <= index)
        {
            StoredEntry entry = _entries[gone++];
            _uses.Remove(entry.Segment);
            if (entry.Reference is not { } reference || !_bodies.Remove(reference.Id, out StoredBody body))
                continue;
            if (body.Names == 1)
                _uses.Remove(body.Address.Segment);
            else
                _bodies.Add(reference.Id, body with { Names = Math.Max(0, body.Names - 1) });
        }
        _entries.RemoveRange(0, gone);
    }

    private void RemoveFrom(int position)
    {
        for (int i = position; i < _entries.Count; i++)
        {
            _uses.Remove(_entries[i].Segment);
            CountName(_entries[i], -1);
        }
        _entries.RemoveRange(position, _entries.Count - position);
    }

    /// <summary>Changes how many entries refer to the body of an entry.</summary>
    private void CountName(in StoredEntry entry, int change)
    {
        if (entry.Reference is not { } reference)
            return;
        ref StoredBody body = ref CollectionsMarshal.GetValueRefOrNullRef(_bodies, reference.Id);
        if (!Unsafe.IsNullRef(ref body) && body.Names + change >= 0)
            body.Names += change;
    }
}
