using Aurigraph.Units;

namespace Aurigraph.Checkers;

/// <summary>The terms of a log, stored as runs of equal terms.</summary>
/// <remarks>Terms never fall along a log, so a few runs give the term at every index, however long the log is. The
/// log may begin after a snapshot.</remarks>
internal sealed class TermRuns
{
    private const int RunsMax = 4096;

    // The first index and the term of each run, both rising. The runs cover every index above _base up to Last.
    private readonly List<(LogIndex From, Term Term)> _runs = [];

    // The last index in the snapshot that the log begins after, and its term; 0 without a snapshot.
    private LogIndex _base;
    private Term _baseTerm;

    /// <summary>The last index of the log, or of the snapshot if no entry follows it; 0 in an empty log.</summary>
    public LogIndex Last { get; private set; }

    /// <summary>The term at <see cref="Last"/>.</summary>
    public Term LastTerm => _runs.Count == 0 ? _baseTerm : _runs[^1].Term;

    /// <summary>The number of runs.</summary>
    internal int Count => _runs.Count;

    /// <summary>Whether the log has an entry of this term at this index, or a snapshot that includes it.</summary>
    public bool Holds(LogIndex index, Term term) => index <= Last && (index < _base || TermAt(index) == term);

    /// <summary>The term at an index from the snapshot's last index to <see cref="Last"/>.</summary>
    public Term TermAt(LogIndex index)
    {
        for (int i = _runs.Count - 1; i >= 0; i--)
        {
            if (_runs[i].From <= index)
                return _runs[i].Term;
        }
        return _baseTerm;
    }

    /// <summary>Appends an entry.</summary>
    public void Append(Term term)
    {
        Last = Last.Next;
        if (_runs.Count > 0 && _runs[^1].Term == term)
            return;
        _runs.Add((Last, term));
        if (_runs.Count > RunsMax)
            CompactTo(_runs[RunsMax / 2].From);
    }

    /// <summary>Removes the entry at an index and all after it.</summary>
    public void TruncateFrom(LogIndex from)
    {
        while (_runs.Count > 0 && _runs[^1].From >= from)
            _runs.RemoveAt(_runs.Count - 1);
        Last = LogIndex.Max(_base, LogIndex.Min(Last, from.Previous));
    }

    /// <summary>Replaces the entries up to an index with a snapshot.</summary>
    public void CompactTo(LogIndex upTo)
    {
        if (upTo <= _base || upTo > Last)
            return;
        (_base, _baseTerm) = (upTo, TermAt(upTo));
        int gone = _runs.FindLastIndex(r => r.From <= upTo);
        if (gone < 0)
            return;
        _runs[gone] = (upTo.Next, _runs[gone].Term);
        bool isEmpty = gone + 1 < _runs.Count ? _runs[gone + 1].From == upTo.Next : Last == upTo;
        _runs.RemoveRange(0, isEmpty ? gone + 1 : gone);
    }

    /// <summary>Replaces the whole log with a snapshot, or with nothing for index 0.</summary>
    public void Reset(LogIndex index, Term term)
    {
        _runs.Clear();
        (_base, _baseTerm, Last) = (index, term, index);
    }
}
