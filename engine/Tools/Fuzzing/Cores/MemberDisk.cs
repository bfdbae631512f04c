using Aurigraph.Conformance.Schedules;
using Aurigraph.Consensus.Durability;
using Aurigraph.Consensus.Log;
using Aurigraph.Consensus.Snapshots;
using Aurigraph.Units;

namespace Aurigraph.Fuzzing.Cores;

/// <summary>The log and hard state that survive a crash: completed writes only.</summary>
internal sealed class MemberDisk
{
    private readonly Queue<DurableWrite> _underWay = new();
    private readonly List<LogEntry> _entries = [];
    private readonly List<ulong> _checksums = [];
    private ProtocolState? _state;
    private LogEntry? _intact;

    /// <summary>The last entry before the log; null when the log begins at 1.</summary>
    public SnapshotMark? Begin { get; private set; }

    public LogIndex BeginIndex => Begin?.Index ?? LogIndex.Zero;

    public LogIndex LastIndex => BeginIndex + _entries.Count;

    public bool HasWrites => _underWay.Count > 0;

    public bool IsCorrupted => _intact is not null;

    public void Issue(DurableWrite write) => _underWay.Enqueue(write);

    /// <summary>Makes the oldest write durable. Returns null when none is in progress.</summary>
    public DurableWrite? Complete()
    {
        if (!_underWay.TryDequeue(out DurableWrite? write))
            return null;
        _state = write.ProtocolState ?? _state;
        if (write.Snapshot is { } snapshot)
        {
            Begin = snapshot;
            CutTo(0);
        }
        if (write.Entries.IsEmpty)
            return write;
        int first = (int)(write.Entries.First.Index - BeginIndex) - 1;
        CutTo(Math.Max(first, 0));
        foreach (LogEntry entry in write.Entries.Skip(Math.Max(0, -first)))
        {
            _entries.Add(entry);
            _checksums.Add(entry.Checksum);
        }
        return write;
    }

    /// <summary>Simulates a power failure. The oldest writes in progress may have reached the disk without being reported.</summary>
    public void Crash(int writesKept)
    {
        for (; writesKept > 0 && HasWrites; writesKept--)
            Complete();
        _underWay.Clear();
    }

    /// <summary>Drops the entries up to a mark whose state is durable.</summary>
    public void Compact(SnapshotMark upTo)
    {
        int count = (int)(upTo.Index - BeginIndex);
        _entries.RemoveRange(0, count);
        _checksums.RemoveRange(0, count);
        Begin = upTo;
    }

    /// <summary>Corrupts an entry without changing its checksum.</summary>
    public void Corrupt(int place)
    {
        if (_entries.Count == 0 || IsCorrupted)
            return;
        int position = place % _entries.Count;
        _intact = _entries[position];
        _entries[position] = new LogEntry(_intact.Term, _intact.Index, new NumberedPayload(-1 - place));
    }

    /// <summary>Restores the corrupted entry, as an operator would.</summary>
    public void Repair()
    {
        if (_intact is { } intact)
            _entries[(int)(intact.Index - BeginIndex) - 1] = intact;
        _intact = null;
    }

    public RestoredState Restore(SnapshotMark? state) => new(_state, [.. _entries], state, Begin, [.. _checksums]);

    private void CutTo(int count)
    {
        _entries.RemoveRange(count, _entries.Count - count);
        _checksums.RemoveRange(count, _checksums.Count - count);
    }
}
