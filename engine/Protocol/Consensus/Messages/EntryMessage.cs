using Aurigraph.Consensus.Log;
using Aurigraph.Units;

namespace Aurigraph.Consensus.Messages;

/// <summary>A message that adds entries to the receiver's log. A node may hold it back, or pass on its first entries alone, until the
/// bodies that the entries refer to are there.</summary>
/// <param name="From">The sender.</param>
/// <param name="To">The receiver.</param>
/// <param name="Term">The sender's term.</param>
/// <param name="PreviousIndex">The index before the entries.</param>
/// <param name="PreviousTerm">The term of the sender's entry there.</param>
/// <param name="Entries">Consecutive entries from the index after <paramref name="PreviousIndex"/> on; none if the message only asks for a
/// response.</param>
public abstract record EntryMessage(
    NodeId From, NodeId To, Term Term, LogIndex PreviousIndex, Term PreviousTerm, EntrySlice Entries) : ProtocolMessage(From, To, Term)
{
    /// <summary>The index of the last entry, or <see cref="PreviousIndex"/> without entries.</summary>
    public LogIndex LastIndex => PreviousIndex + Entries.Count;

    /// <summary>The total size of the entries in bytes.</summary>
    public long Size
    {
        get
        {
            long bytes = 0;
            foreach (LogEntry entry in Entries)
                bytes += entry.Size;
            return bytes;
        }
    }

    /// <summary>Whether the entries follow the previous one without a gap, and their terms neither fall nor exceed the sender's.</summary>
    internal bool IsWellFormed
    {
        get
        {
            LogIndex index = PreviousIndex;
            Term term = PreviousTerm;
            if (index < LogIndex.Zero || term < Term.Zero)
                return false;
            foreach (LogEntry entry in Entries)
            {
                if (entry.Index != index.Next || entry.Term < term)
                    return false;
                index = entry.Index;
                term = entry.Term;
            }

            return term <= Term;
        }
    }

    /// <summary>The same message with its first entries only.</summary>
    /// <param name="count">How many entries to keep; at least one.</param>
    public EntryMessage Take(int count) => this with { Entries = EntrySlice.Of([.. Entries.Take(count)]) };

    /// <summary>The same message without its first entries.</summary>
    /// <param name="count">How many entries to leave out; at least one.</param>
    public EntryMessage Skip(int count) => this with
    {
        PreviousIndex = Entries[count - 1].Index,
        PreviousTerm = Entries[count - 1].Term,
        Entries = Entries.After(count),
    };
}
