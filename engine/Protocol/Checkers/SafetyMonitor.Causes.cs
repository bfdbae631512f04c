using Aurigraph.Consensus.Log;
using Aurigraph.Units;

namespace Aurigraph.Checkers;

/// <content>The checks that need an earlier step of another node. Only these depend on the order in which different nodes report. A caller
/// that does not know this order exactly asks first, and reports the cause before its effect. The questions change nothing.</content>
public sealed partial class SafetyMonitor
{
    /// <summary>Whether the cause of the next step may be in a report that is lost. The step is then not checked for its cause.</summary>
    public bool IsCauseUnknown { get; set; }

    /// <summary>Whether a node may count an entry as committed: another one does, or a quorum holds it.</summary>
    public bool MayCommit(NodeId node, LogEntry entry) =>
        IsCommitted(entry.Index) || _durability.Committed(Find(node), entry.Index, entry.Term) is null;

    /// <summary>Whether any node counts an index as committed.</summary>
    public bool IsCommitted(LogIndex index) => index <= _committed;

    /// <summary>Whether any validator has applied a batch.</summary>
    public bool IsApplied(NodeId origin, long incarnation, long sequence) => _acknowledged.HasApplied(origin, incarnation, sequence);

    /// <summary>Whether a node leads in a term already, or has the votes for it.</summary>
    public bool MayLead(NodeId node, Term term) => Find(node).LeadingTerm == term || _leaders.HasVotes(Find(node), term);

    /// <summary>Whether a node may append a configuration change: some node has applied those in its log.</summary>
    public bool MayAppendChange(NodeId node) => !_leaders.HasOpenChange(Find(node));

    private void NoteLack(string? violation) => Note(IsCauseUnknown ? null : violation);
}
