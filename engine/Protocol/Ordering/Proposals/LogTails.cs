using Aurigraph.Consensus.Log;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Ordering.Proposals;

/// <summary>Tracks the last batch of each origin in a validator's own log. A leader continues each origin's sequence from there, without a
/// gap. Pure.</summary>
/// <param name="entryAt">Reads the log. Called only when new entries replaced old ones.</param>
internal sealed class LogTails(Func<LogIndex, LogEntry> entryAt)
{
    [KeptAtRest]
    private readonly Dictionary<(NodeId Origin, long Incarnation), long> _ended = [];

    private NodeMap<(long Incarnation, long Sequence)> _tails = new();
    private LogIndex _last;
    private Term _lastTerm;

    /// <summary>The last batch of an origin in the log; (0, 0) when there is none.</summary>
    public (long Incarnation, long Sequence) Of(NodeId origin) => _tails[origin];

    /// <summary>Whether the log contains a reference to a batch. Batches of an ended incarnation count only if they entered the log before
    /// the next incarnation did.</summary>
    public bool Names(BatchId id)
    {
        (long incarnation, long sequence) = Of(id.Origin);
        if (id.Incarnation == incarnation)
            return id.Sequence <= sequence;
        return _ended.TryGetValue((id.Origin, id.Incarnation), out long last) && id.Sequence <= last;
    }

    /// <summary>Starts over after an index, for example at a snapshot. The marks are the last batch of each origin up to there.</summary>
    public void BeginAt(IEnumerable<BatchId> marks, LogIndex index, Term term)
    {
        _tails = new();
        _ended.Clear();
        foreach (BatchId mark in marks)
            _tails.At(mark.Origin) = (mark.Incarnation, mark.Sequence);
        (_last, _lastTerm) = (index, term);
    }

    /// <summary>Records entries that were added to the log. If they replace others, finds the tails again from the marks of the applied
    /// state.</summary>
    public void Appended(IReadOnlyList<LogEntry> entries, IEnumerable<BatchId> marks, LogIndex applied)
    {
        if (entries.Count == 0)
            return;
        if (entries[0].Index <= _last && Replaces(entries[0]))
        {
            BeginAt(marks, applied, Term.Zero);
            for (LogIndex i = applied.Next; i < entries[0].Index; i = i.Next)
                Note(entryAt(i));
        }
        for (int i = 0; i < entries.Count; i++)
            Note(entries[i]);
    }

    /// <summary>Records one entry of the log.</summary>
    public void Note(LogEntry entry)
    {
        (_last, _lastTerm) = (entry.Index, entry.Term);
        if (entry.Payload is not BatchPayload batch)
            return;
        BatchId id = batch.Reference.Id;
        (long incarnation, long sequence) = Of(id.Origin);
        if (id.Incarnation < incarnation || (id.Incarnation == incarnation && id.Sequence <= sequence))
            return;
        if (id.Incarnation > incarnation && incarnation > 0)
            _ended[(id.Origin, incarnation)] = sequence;
        _tails.At(id.Origin) = (id.Incarnation, id.Sequence);
    }

    /// <summary>Whether an entry at or before the last recorded index replaces the one there. A term has one leader, whose log only grows,
    /// so entries with the term of the last recorded one come from the same log. A leader that writes entries it recorded when it proposed
    /// them therefore replaces nothing.</summary>
    private bool Replaces(LogEntry entry) => entry.Term != _lastTerm;
}
