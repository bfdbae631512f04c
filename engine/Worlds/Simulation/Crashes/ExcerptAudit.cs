using Aurigraph.Node.Wire;
using Aurigraph.Storage.Archives;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Crashes;

/// <summary>Asks the archive on a copy of a disk for a drawn range of its entries, as a slim node with a gap would.</summary>
/// <param name="archive">The archive, whose entries have been checked from the first to the last.</param>
/// <param name="draws">Chooses the range and the size of the parts.</param>
internal sealed class ExcerptAudit(ArchiveFeed archive, SeededGenerator draws)
{
    private const int PartBytesMax = 20_000;

    private readonly ArchiveContent _content = new(archive);

    /// <summary>Says what is wrong with the answers, as a clause; null if nothing.</summary>
    public string? Run()
    {
        List<ArchivedEntry> all = [];
        for (ArchiveReader reader = archive.ReadFrom(archive.Expired + 1); reader.Next() is { } next;)
            all.Add(next);
        if (all.Count == 0)
            return null;
        ArchivedEntry end = all[(int)draws.NextInt64(all.Count)];
        long first = 1 + draws.NextInt64(end.Index);
        var request = new ArchiveRequest(new LogIndex(first), new LogIndex(end.Index), end.Link!.Value.After);
        if (_content.Read(NodeId.None, new ArchiveRequest(request.First, request.Last, ~request.HashAfter), 1).Entries.Count > 0)
            return "it gives entries to an archive of another history";
        // It can vouch only for what leads up to the end without a gap.
        long start = archive.FindGaps().Where(gap => gap.Last < end.Index).Select(gap => gap.Last + 1).Append(first).Max();
        return WrongParts(request, new Queue<ArchivedEntry>(all.Where(entry => start <= entry.Index && entry.Index <= end.Index)));
    }

    private string? WrongParts(ArchiveRequest request, Queue<ArchivedEntry> due)
    {
        long bytesMax = 1 + draws.NextInt64(PartBytesMax);
        while (due.Count > 0)
        {
            ArchivePart part = _content.Read(NodeId.None, request, bytesMax);
            if (part.Entries.Count > 1 && part.WireSize - ArchivePart.EmptySize > bytesMax)
                return "it gives a part that is too large";
            bool areDue = part.Entries.Count > 0 && part.Entries.Zip(part.Links).All(given => due.TryDequeue(out ArchivedEntry? next)
                && next.Index == given.First.Index.Value && next.Link == new HashLink(given.Second.Before, given.Second.After));
            if (!areDue || part.IsLast != (due.Count == 0))
                return $"it does not give the entries that it has from {request.First} to {request.Last}";
            request = new ArchiveRequest(part.Entries[^1].Index.Next, request.Last, request.HashAfter);
        }
        return null;
    }
}
