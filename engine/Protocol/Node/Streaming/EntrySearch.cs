using Aurigraph.Units;

namespace Aurigraph.Node.Streaming;

/// <summary>An archive's search for a validator that still has its next entry. It begins when one refuses the archive for lack of that
/// entry, and is over once the archive has moved on. Each validator is tried once, so the search ends even if some are
/// down.</summary>
/// <param name="validators">All validators.</param>
internal sealed class EntrySearch(IReadOnlyList<NodeId> validators)
{
    [KeptAtRest]
    private readonly HashSet<NodeId> _tried = [];

    [KeptAtRest]
    private readonly HashSet<NodeId> _lacking = [];

    private LogIndex? _after;

    /// <summary>A validator has said that it lacks the entry after an index.</summary>
    public void OnRefused(NodeId validator, LogIndex after)
    {
        if (_after != after)
        {
            _after = after;
            _tried.Clear();
            _lacking.Clear();
        }
        _tried.Add(validator);
        _lacking.Add(validator);
    }

    /// <summary>The archive has asked a node for the entries after an index.</summary>
    public void OnSubscribed(NodeId publisher, LogIndex after)
    {
        if (_after == after)
            _tried.Add(publisher);
    }

    /// <summary>The validator to try instead of taking a snapshot that skips the entry after an index; none if the archive should take
    /// it. A validator that sends a snapshot without refusing first knows that another archive has the entry.</summary>
    public NodeId InsteadOfSnapshot(NodeId sender, LogIndex after) => _after == after && _lacking.Contains(sender)
        ? validators.FirstOrDefault(validator => !_tried.Contains(validator), NodeId.None) : NodeId.None;
}
