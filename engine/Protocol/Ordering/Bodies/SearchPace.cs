using Aurigraph.Units;

namespace Aurigraph.Ordering.Bodies;

/// <summary>Decides how often a queue is searched for missing bodies. Pure.</summary>
/// <remarks>Each body and each applied entry is an occasion to search. If each of them searched a long queue, the time to catch up would
/// grow with the square of the backlog. So a long search is followed by occasions without one. The owner must call <see cref="Reset"/> from
/// a timer, because the occasions may end.</remarks>
/// <param name="constants">Those that a simulation has lowered.</param>
internal sealed class SearchPace(NodeConstants constants)
{
    // A search of all open requests recurs this often until they are answered, so their window stays nearly full.
    private const int SearchesPerWindow = 256;

    private readonly int _entriesPerOccasion = Math.Max(1, OrderingSettings.PullsMaxOf(constants) / SearchesPerWindow);

    // The entries of the last search that no occasion has paid for.
    private long _unpaid;

    /// <summary>How many entries all searches have looked at.</summary>
    public long Searched { get; private set; }

    /// <summary>Counts an occasion, and says whether to search now. After a short search, the answer is always yes.</summary>
    public bool TryBegin()
    {
        _unpaid = Math.Max(0, _unpaid - _entriesPerOccasion);
        return _unpaid == 0;
    }

    /// <summary>Records that the search has looked at one more entry.</summary>
    public void Count()
    {
        _unpaid++;
        Searched++;
    }

    /// <summary>Allows a search at the next occasion.</summary>
    public void Reset() => _unpaid = 0;
}
