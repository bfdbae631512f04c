using Aurigraph.Consensus.Log;
using Aurigraph.Units;

namespace Aurigraph.Checkers.Leaders;

/// <summary>Checks that two logs with an entry of the same index and term are equal up to it (Raft paper, figure 3).</summary>
/// <remarks>It checks the inductive form: wherever an entry of an index and term enters a log, it has the same content and
/// follows an entry of the same term.</remarks>
internal sealed class LogMatching(int most, Func<LogIndex> needed)
{
    // The entries first seen at the latest indices.
    private readonly IndexWindow<KnownEntry> _known = new(most, needed);

    /// <summary>Checks an entry that a node appends to its log. Returns the violation, if any.</summary>
    public string? Appended(ObservedNode node, LogEntry entry)
    {
        if (entry.Index != node.Log.Last.Next)
        {
            return $"log matching: {node} has entry {entry.Index} of term {entry.Term} " +
                $"after entry {node.Log.Last} of term {node.Log.LastTerm}: a gap or an overlap";
        }
        if (entry.Term < node.Log.LastTerm)
        {
            return $"log matching: {node} has entry {entry.Index} of term {entry.Term} " +
                $"after entry {node.Log.Last} of the later term {node.Log.LastTerm}";
        }
        return entry.Index < _known.Low ? null : Compare(node, entry, node.Log.LastTerm);
    }

    private string? Compare(ObservedNode node, LogEntry entry, Term previous)
    {
        ref KnownEntry slot = ref _known.At(entry.Index);
        if (slot.Entry is null)
        {
            slot = new KnownEntry(entry, previous, null);
            return null;
        }
        if (slot.Entry.Term == entry.Term)
            return Judge(node, entry, previous, slot);
        foreach (KnownEntry other in slot.Others ?? [])
        {
            if (other.Entry!.Term == entry.Term)
                return Judge(node, entry, previous, other);
        }
        slot = slot with { Others = [.. slot.Others ?? [], new KnownEntry(entry, previous, null)] };
        return null;
    }

    private static string? Judge(ObservedNode node, LogEntry entry, Term previous, in KnownEntry known)
    {
        if (!ReferenceEquals(known.Entry, entry) && known.Entry!.TraceHash != entry.TraceHash)
            return $"log matching: {node} and another node have different entries of term {entry.Term} at index {entry.Index}";
        return known.Previous == previous
            ? null
            : $"log matching: {node} has entry {entry.Index} of term {entry.Term} after an entry of term {previous}, " +
                $"but another node has it after one of term {known.Previous}";
    }

    // The first entry seen at an index, the term of the entry before it, and the entries of other terms there. These are few,
    // because only a change of leaders creates them.
    private readonly record struct KnownEntry(LogEntry? Entry, Term Previous, KnownEntry[]? Others);
}
