using Aurigraph.Units;

namespace Aurigraph.Checkers.Leaders;

/// <summary>Checks that the leaders of all later terms hold what was committed in a term (Raft paper, figure 3).</summary>
/// <remarks>By log matching it is enough to look for the last entry that was committed before the leader's term.</remarks>
internal sealed class LeaderCompleteness
{
    private const int TermsMax = 64;

    // The last entry committed in each of the latest terms, ordered by the term in which it was committed.
    private readonly List<(Term In, LogIndex Index, Term Term)> _committed = [];

    /// <summary>Notes that an entry was committed for the first time.</summary>
    /// <param name="inTerm">The term of the leader that committed it.</param>
    /// <param name="index">The index of the entry.</param>
    /// <param name="term">The term of the entry.</param>
    public void Committed(Term inTerm, LogIndex index, Term term)
    {
        int place = _committed.FindLastIndex(c => c.In <= inTerm);
        if (place >= 0 && _committed[place].In == inTerm)
            _committed[place] = (inTerm, index, term);
        else
            _committed.Insert(place + 1, (inTerm, index, term));
        if (_committed.Count > TermsMax)
            _committed.RemoveAt(0);
    }

    /// <summary>Checks the log of a new leader. Returns the violation, if any.</summary>
    public string? Elected(ObservedNode node, Term term)
    {
        int last = _committed.FindLastIndex(c => c.In < term);
        if (last < 0 || node.Log.Holds(_committed[last].Index, _committed[last].Term))
            return null;
        (Term inTerm, LogIndex index, Term of) = _committed[last];
        string has = index <= node.Log.Last ? $"has one of term {node.Log.TermAt(index)} there" : $"ends at {node.Log.Last}";
        return $"leader completeness: {node} leads in term {term} without entry {index} of term {of}, " +
            $"which was committed in term {inTerm}; its log {has}";
    }
}
