using Aurigraph.Consensus.Log;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Operations;
using Aurigraph.Ordering.Batches;
using Aurigraph.Storage.Archives;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Exercises;

/// <summary>A made-up committed log of any length, with the ledger's state after each entry.</summary>
/// <param name="draws">Chooses the entries.</param>
internal sealed class DrawnHistory(SeededGenerator draws)
{
    private readonly List<(LogEntry Entry, LedgerState After)> _entries = [(DrawnEntries.EntryOf(0, null), LedgerState.Empty)];

    /// <summary>An entry, with its body.</summary>
    public LogEntry Entry(long index) => At(index).Entry;

    /// <summary>The state after an entry.</summary>
    public LedgerState After(long index) => At(index).After;

    /// <summary>The hashes around an entry.</summary>
    public HashLink LinkOf(long index) => new(After(index - 1).Hash, After(index).Hash);

    /// <summary>Whether an archive keeps an entry. Exactly these change the hash.</summary>
    public bool IsArchived(long index) => Entry(index).Payload is BatchPayload or OperationPayload;

    /// <summary>The indexes of the entries that an archive keeps, from one index to another, both included.</summary>
    public IEnumerable<long> Archived(long first, long last)
    {
        for (long index = first; index <= last; index++)
        {
            if (IsArchived(index))
                yield return index;
        }
    }

    /// <summary>The first batch whose number shows that a batch after an index came before it.</summary>
    public long FirstSuccessorAfter(long index) => Archived(index + 1, long.MaxValue).First(later =>
        Entry(later).Payload is BatchPayload { Reference.Id: { Sequence: > 1 } id }
        && !After(index).Marks.Contains(new OriginMark(id.Origin, id.Incarnation, id.Sequence - 1)));

    private (LogEntry Entry, LedgerState After) At(long index)
    {
        while (_entries.Count <= index)
            _entries.Add(Next(_entries[^1].After with { Applied = new LogIndex(_entries.Count) }));
        return _entries[(int)index];
    }

    private (LogEntry, LedgerState) Next(LedgerState state)
    {
        long index = state.Applied.Value;
        if (draws.Chance(0.25))
            return (DrawnEntries.EntryOf(index, draws.Chance(0.5) ? null : draws.Change()), state);
        state = state with { Hash = draws.NextUInt64() };
        if (draws.Chance(0.12))
            return (DrawnEntries.EntryOf(index, draws.Operation()), state);
        var origin = NodeId.Business(draws.Between(1, 2));
        OriginMark last = state.Marks.FirstOrDefault(mark => mark.Origin == origin, new OriginMark(origin, 1, 0));
        OriginMark next = draws.Chance(0.15) ? new(origin, last.Incarnation + 1, 1) : last with { Sequence = last.Sequence + 1 };
        BatchBody body = draws.Body(new BatchId(origin, next.Incarnation, next.Sequence));
        state = state with { Marks = [.. state.Marks.Where(mark => mark.Origin != origin), next] };
        return (DrawnEntries.EntryOf(index, new BatchPayload(body.Reference, body)), state);
    }
}
