using Aurigraph.Units;

namespace Aurigraph.Checkers.Leaders;

/// <summary>Checks that any two configurations that could decide at the same time have overlapping quorums.</summary>
/// <remarks>That holds if nodes go through the same configurations in the same order, each a legal step from the one before (Raft
/// paper, section 6; thesis, chapter 4), if a log has at most one change that is not applied, and if a leader's configuration
/// overlaps the newest one in force.</remarks>
internal sealed class ConfigurationSafety(VotingConfiguration initial)
{
    private const int ConfigurationsMax = 256;

    private readonly VotingConfiguration _planned = initial;

    // The latest configurations that nodes adopted, with the index of the entry that brought each, rising. Never empty.
    private readonly List<(LogIndex Index, VotingConfiguration Configuration)> _adopted = [(LogIndex.Zero, initial)];

    private (LogIndex Index, VotingConfiguration Configuration) Newest => _adopted[^1];

    /// <summary>Checks the configuration that a node adopts with an entry. Returns the violation, if any.</summary>
    public string? Adopted(ObservedNode node, LogIndex index, VotingConfiguration configuration)
    {
        node.Configuration = configuration;
        int place = _adopted.FindLastIndex(t => t.Index <= index);
        if (place < 0)
            return null;
        (LogIndex at, VotingConfiguration known) = _adopted[place];
        if (at == index)
        {
            if (!known.Matches(configuration))
                return $"configuration safety: {node} adopted {configuration} at index {index}, where another node adopted {known}";
            // The scenario names the first voters, but only the founders know their disk generations.
            if (known == _planned && known.Voters.Contains(node.Id))
                _adopted[place] = (at, configuration);
            return null;
        }
        (LogIndex newestAt, VotingConfiguration newest) = Newest;
        if (newestAt > index)
        {
            return $"configuration safety: {node} adopted {configuration} at index {index}, " +
                $"but other nodes went from index {at} to {newestAt} without it";
        }
        _adopted.Add((index, configuration));
        if (_adopted.Count > ConfigurationsMax)
            _adopted.RemoveAt(0);
        return newest.CanChangeTo(configuration)
            ? null
            : $"configuration safety: {node} adopted {configuration} at index {index} after {newest} at index {newestAt}, " +
                "which is neither a single-server nor a joint change";
    }

    /// <summary>Notes that a node adopts the configuration of a snapshot or checkpoint that includes an index.</summary>
    public void Restored(ObservedNode node, LogIndex index)
    {
        int place = _adopted.FindLastIndex(t => t.Index <= index);
        if (place >= 0)
            node.Configuration = _adopted[place].Configuration;
    }

    /// <summary>Checks a configuration change that entered a node's log. Returns the violation, if any.</summary>
    public string? Appended(ObservedNode node, LogIndex index)
    {
        node.Changes.RemoveAll(c => c <= Newest.Index);
        if (index <= Newest.Index)
            return null;
        node.Changes.Add(index);
        return node.Changes.Count < 2
            ? null
            : $"configuration safety: the log of {node} has configuration changes at {string.Join(" and ", node.Changes)} " +
                "that no node has applied";
    }

    /// <summary>Whether the log of a node has a configuration change that no node has applied.</summary>
    public bool HasOpenChange(ObservedNode node) => node.Changes.Exists(c => c > Newest.Index);

    /// <summary>Checks the configuration of a new leader. Returns the violation, if any.</summary>
    public string? Elected(ObservedNode node, Term term) => node.Configuration.Overlaps(Newest.Configuration)
        ? null
        : $"configuration safety: {node} leads in term {term} with {node.Configuration}, " +
            $"whose quorums need not overlap those of {Newest.Configuration}, in force since index {Newest.Index}";
}
