using Aurigraph.Consensus.Log;
using Aurigraph.Consensus.Snapshots;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Storage;

/// <summary>The durable part of a node's log.</summary>
/// <param name="Begin">The point up to which the log was compacted; null when it begins at index 1.</param>
/// <param name="Entries">The entries after that point.</param>
internal sealed record StoredLog(SnapshotMark? Begin, IReadOnlyList<LogEntry> Entries)
{
    /// <summary>The index of <see cref="Begin"/>; 0 when there is none.</summary>
    public LogIndex BeginIndex => Begin?.Index ?? LogIndex.Zero;

    /// <summary>The term of the entry at an index; null when the log does not know it.</summary>
    public Term? TermAt(LogIndex index)
    {
        if (index == BeginIndex)
            return Begin?.Term;
        long position = index - BeginIndex - 1;
        return position >= 0 && position < Entries.Count ? Entries[(int)position].Term : null;
    }
}
