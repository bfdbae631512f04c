using Aurigraph.Consensus.Log;
using Aurigraph.Units;

namespace Aurigraph.Checkers;

/// <summary>Checks that no two nodes commit different entries or reach different states at the same index (Raft paper, figure 3).</summary>
/// <remarks>For indices that all nodes have passed, or that are too far back, it keeps only a sample of the states. Each state depends on
/// all before it, so a node that lags and differs is still found.</remarks>
internal sealed class StateMachineSafety
{
    // What the first node committed and reached at the latest indices.
    private readonly IndexWindow<AppliedEntry> _byIndex;

    // A sample of the states at the indices that _byIndex has released.
    private readonly StateSample _passed;

    public StateMachineSafety(int most, Func<LogIndex> needed, int sparse = 4096)
    {
        _passed = new StateSample(sparse);
        _byIndex = new IndexWindow<AppliedEntry>(most, needed, (index, reached) => _passed.Add(index, reached.State));
    }

    /// <summary>Checks an entry that a node counts as committed. Returns the violation, if any.</summary>
    public string? Committed(NodeId node, LogEntry entry)
    {
        if (entry.Index < _byIndex.Low)
            return null;
        ref AppliedEntry reached = ref _byIndex.At(entry.Index);
        if (ReferenceEquals(reached.Entry, entry))
            return null;
        if (reached.Entry is not { } known)
        {
            reached.Entry = entry;
            return null;
        }
        return known.TraceHash == entry.TraceHash
            ? null
            : $"state machine safety: {node} committed a different entry at index {entry.Index} (term {entry.Term}) " +
                $"than another node (term {known.Term})";
    }

    /// <summary>Checks the state that a node reached. Returns the violation, if any.</summary>
    public string? Applied(NodeId node, LogIndex index, ulong stateHash)
    {
        ulong marked = Present(stateHash);
        ulong known;
        if (index < _byIndex.Low)
        {
            known = _passed.At(index);
        }
        else
        {
            ref AppliedEntry reached = ref _byIndex.At(index);
            known = reached.State;
            if (known == 0)
                reached.State = marked;
        }
        return known == 0 || known == marked
            ? null
            : $"state hash agreement: {node} reached a different state at index {index} than another node";
    }

    /// <summary>Replaces the hash 0, which stands for an unknown state, with another number.</summary>
    private static ulong Present(ulong hash) => hash == 0 ? 0x9E37_79B9_7F4A_7C15 : hash;

    private record struct AppliedEntry(LogEntry? Entry, ulong State);
}
