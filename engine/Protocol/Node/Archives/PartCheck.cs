using Aurigraph.Node.Operations;
using Aurigraph.Node.Wire;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Node.Archives;

/// <summary>Checks a part of another archive before it is stored. Pure.</summary>
internal static class PartCheck
{
    /// <summary>Returns what is wrong with a part, as a clause; null if nothing is.</summary>
    /// <param name="part">The part.</param>
    /// <param name="hashBefore">This node's hash before the first index that it asked for; null if it is unknown.</param>
    public static string? FaultOf(ArchivePart part, ulong? hashBefore)
    {
        LogIndex next = part.Request.First;
        ulong? hash = part.SkipsEntries ? null : hashBefore;
        foreach ((LogEntry entry, ArchivePart.Link link) in part.Entries.Zip(part.Links))
        {
            if (entry.Index < next || entry.Index > part.Request.Last)
                return $"entry {entry.Index} is out of order, or outside the gap";
            if (entry.Payload is not (BatchPayload { Body.MatchesDigest: true } or OperationPayload))
                return $"entry {entry.Index} has no body that matches its digest";
            if (link.IsKnown && hash is { } before && link.Before != before)
                return $"entry {entry.Index} does not continue the hashes of this archive, so one of the two is of another history";
            (next, hash) = (entry.Index.Next, link.IsKnown ? link.After : null);
        }
        bool endsGap = part.IsLast || next > part.Request.Last;
        return endsGap && hash is { } after && after != part.Request.HashAfter ? "its entries do not lead to this node's hash" : null;
    }
}
