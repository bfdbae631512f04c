using Aurigraph.Consensus.Log;
using Aurigraph.Units;

namespace Aurigraph.Checkers.Leaders;

/// <summary>Checks the properties of protocols in which one member leads in each term: those of Raft (paper, figure 3). What every ledger
/// must keep, whatever its protocol, is in <see cref="SafetyMonitor"/>.</summary>
/// <param name="initial">The first voters.</param>
/// <param name="most">The maximum number of log indices whose entries are kept.</param>
/// <param name="needed">Returns the lowest index that a node may still report.</param>
internal sealed class LeaderSafety(VotingConfiguration initial, int most, Func<LogIndex> needed)
{
    private readonly ElectionSafety _elections = new();
    private readonly VoteDurability _votes = new();
    private readonly LogMatching _matching = new(most, needed);
    private readonly LeaderCompleteness _completeness = new();
    private readonly ConfigurationSafety _configurations = new(initial);

    /// <summary>The names of the checked properties.</summary>
    public static IReadOnlyList<string> Properties { get; } =
        ["electionSafety", "leaderAppendOnly", "logMatching", "leaderCompleteness", "configurationSafety", "votesAreRemembered"];

    /// <summary>A validator with this disk generation granted its vote.</summary>
    public void Voted(NodeId node, long diskGeneration, Term term, NodeId candidate) => _votes.Voted(node, diskGeneration, term, candidate);

    /// <summary>Checks an entry that a node appends to its log. Returns the violation, if any.</summary>
    public string? Appended(ObservedNode node, LogEntry entry) => _matching.Appended(node, entry);

    /// <summary>Checks a log that lost its entries from an index on. Returns the violation, if any.</summary>
    public string? Truncated(ObservedNode node, Term term, LogIndex from) => LeaderAppendOnly.Truncated(node, term, from);

    /// <summary>Checks a configuration change that a node appends to its log. Returns the violation, if any.</summary>
    public string? ChangeAppended(ObservedNode node, LogIndex index) => _configurations.Appended(node, index);

    /// <summary>Checks the configuration that a node adopts with an entry. Returns the violation, if any.</summary>
    public string? Took(ObservedNode node, LogIndex index, VotingConfiguration configuration) =>
        _configurations.Adopted(node, index, configuration);

    /// <summary>Notes that a node adopts the configuration of a snapshot or checkpoint that includes an index.</summary>
    public void Restored(ObservedNode node, LogIndex index) => _configurations.Restored(node, index);

    /// <summary>Checks a node that leads from now on. Returns one result for each property: the violation, or null.</summary>
    public IEnumerable<string?> Elected(ObservedNode node, Term term, bool checksVotes) =>
    [
        _elections.Elected(node.Id, term), _completeness.Elected(node, term), checksVotes ? _votes.Elected(node, term) : null,
        _configurations.Elected(node, term),
    ];

    /// <summary>Whether the votes that were reported so far elect a node.</summary>
    public bool HasVotes(ObservedNode node, Term term) => _votes.Elected(node, term) is null;

    /// <summary>Whether the log of a node has a configuration change that no node has applied.</summary>
    public bool HasOpenChange(ObservedNode node) => _configurations.HasOpenChange(node);

    /// <summary>Notes that an entry was committed for the first time.</summary>
    /// <param name="node">The node that counts it as committed.</param>
    /// <param name="isLeader">Whether this node leads.</param>
    /// <param name="index">The index of the entry.</param>
    /// <param name="term">The term of the entry.</param>
    public void Committed(ObservedNode node, bool isLeader, LogIndex index, Term term) =>
        _completeness.Committed(isLeader && node.LeadingTerm > term ? node.LeadingTerm : term, index, term);
}
