using Aurigraph.Node.Ledger;
using Aurigraph.Ordering;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Node.Consensus;

/// <summary>Passes committed entries to a validator's ledger, in order, once their deferred bodies are durable here. A node with a slow
/// disk learns of a commit before its own write ends. What waits here is part of its log in memory.</summary>
internal sealed class ApplyGate(BatchOrdering ordering, LedgerApplier ledger)
{
    private readonly Queue<BacklogEntry> _waiting = new();

    /// <summary>Takes the next committed entries.</summary>
    public void Commit(ReadOnlySpan<LogEntry> entries, VirtualTime now)
    {
        foreach (LogEntry entry in entries)
            _waiting.Enqueue(new BacklogEntry(entry, now));
        Continue();
    }

    /// <summary>Passes on what may be applied. Call it after each write of the log.</summary>
    public void Continue()
    {
        if (_waiting.Count == 0)
            return;
        while (_waiting.TryPeek(out BacklogEntry next) && ordering.ToApply(next.Entry) is { } entry)
        {
            // Like a body that the ledger reads from disk, it is returned when the entry has been applied.
            BatchPayload.BodyOf(entry)?.Shared();
            ledger.Add(_waiting.Dequeue() with { Entry = entry });
        }
        ledger.Work();
    }
}
