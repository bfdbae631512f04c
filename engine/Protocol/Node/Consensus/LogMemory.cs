using Aurigraph.Node.Operations;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Wire;
using Aurigraph.Units;

namespace Aurigraph.Node.Consensus;

/// <summary>Accounts for the memory of a validator's log entries. The log keeps an entry even if its memory is refused; such an entry is
/// not counted.</summary>
internal sealed class LogMemory(IMemoryPort memory)
{
    // The bytes charged for each entry from _begin on; 0 for an entry whose memory was refused.
    [KeptAtRest(0, PerEntry = true)]
    private readonly List<int> _taken = [];

    private long _begin;

    /// <summary>Charges an entry that was added to the log. First releases the entries that it replaces.</summary>
    public void Take(LogEntry entry)
    {
        if (_taken.Count == 0)
            _begin = entry.Index.Value;
        TruncateFrom(entry.Index);
        int bytes = WireFormat.EntryHeader + entry.Payload switch
        {
            null => 0,
            OperationPayload operation => (int)operation.Size,
            _ => WireFormat.Reference,
        };
        _taken.Add(memory.TryTake(MemoryAccount.Log, bytes) ? bytes : 0);
    }

    /// <summary>Releases the entries up to an index, after compaction.</summary>
    public void CompactTo(LogIndex index)
    {
        int gone = (int)Math.Clamp(index.Value - _begin + 1, 0, _taken.Count);
        GiveBack(0, gone);
        _begin += gone;
    }

    private void TruncateFrom(LogIndex index)
    {
        int kept = (int)Math.Clamp(index.Value - _begin, 0, _taken.Count);
        GiveBack(kept, _taken.Count - kept);
    }

    private void GiveBack(int from, int count)
    {
        if (count == 0)
            return;
        long bytes = 0;
        for (int i = from; i < from + count; i++)
            bytes += _taken[i];
        memory.Release(MemoryAccount.Log, bytes);
        _taken.RemoveRange(from, count);
    }
}
