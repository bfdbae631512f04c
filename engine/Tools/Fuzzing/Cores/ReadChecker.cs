using Aurigraph.Checkers;
using Aurigraph.Consensus.Log;
using Aurigraph.Consensus.Reads;
using Aurigraph.Units;

namespace Aurigraph.Fuzzing.Cores;

/// <summary>Checks that each read sees the entries that were committed before it began.</summary>
/// <param name="monitor">Receives commits and violations.</param>
internal sealed class ReadChecker(SafetyMonitor monitor)
{
    private readonly List<(NodeId Reader, LogIndex Acknowledged)> _asked = [];

    /// <summary>The highest index that any member has committed.</summary>
    public LogIndex CommitIndex { get; private set; }

    /// <summary>Reports entries that a member regards as committed. A leader acknowledges them.</summary>
    public void Committed(NodeId member, bool leads, IReadOnlyList<LogEntry> entries)
    {
        monitor.Committed(member, leads, entries);
        if (entries.Count > 0)
            CommitIndex = LogIndex.Max(CommitIndex, entries[^1].Index);
    }

    /// <summary>Registers a read, which must see every entry acknowledged so far.</summary>
    /// <returns>The ID of the read.</returns>
    public long Asked(NodeId reader)
    {
        _asked.Add((reader, CommitIndex));
        return _asked.Count - 1;
    }

    /// <summary>Checks the answer to a read (thesis, section 6.4).</summary>
    public void Answered(NodeId member, ReadResult answer)
    {
        (NodeId reader, LogIndex acknowledged) = _asked[(int)answer.Read];
        if (reader != member || answer.Index < acknowledged)
            monitor.Note(
                $"linearizable reads: {member} answers read {answer.Read} of {reader} from index {answer.Index}, " +
                    $"but {acknowledged} was acknowledged before the read");
    }
}
