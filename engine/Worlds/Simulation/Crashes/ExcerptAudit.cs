using Aurigraph.Node.Archives;
using Aurigraph.Node.Wire;
using Aurigraph.Storage.Archives;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Crashes;

/// <summary>Asks an archive for drawn ranges of its entries, as a slim node with a gap would.</summary>
/// <param name="archive">The archive, whose entries have been checked from the first to the last.</param>
/// <param name="draws">Chooses the range and the size of the parts.</param>
internal sealed class ExcerptAudit(ArchiveFeed archive, SeededGenerator draws)
{
    private const int PartBytesMax = 20_000;

    /// <summary>More than an entry takes in a part besides its body.</summary>
    private const int EntryBytesMax = 200;

    private readonly ArchiveContent _content = new(archive);

    /// <summary>The lowest index from which the archive was to give entries; the largest number if there was none.</summary>
    public long FirstGiven { get; private set; } = long.MaxValue;

    /// <summary>Says what is wrong with the answers, as a clause; null if nothing.</summary>
    public string? Run()
    {
        List<ArchivedEntry> all = [];
        for (ArchiveReader reader = archive.ReadFrom(archive.Expired + 1); reader.Next() is { } next;)
            all.Add(next);
        // The other node may give up after a part, and then ask for something else.
        return all.Count == 0 ? null : Ask(all, partsMax: 1) ?? Ask(all, int.MaxValue);
    }

    private string? Ask(List<ArchivedEntry> all, int partsMax)
    {
        int place = (int)draws.NextInt64(all.Count);
        IReadOnlyList<ArchiveGap> gaps = archive.FindGaps();
        (ArchivedEntry end, ArchivedEntry? next) = (all[place], all.ElementAtOrDefault(place + 1));
        bool isFollowed = next is not null && gaps.All(gap => gap.First != end.Index + 1);
        // The range may end with entries that no archive keeps. An entry without a link has its hash in the next one.
        long first = 1 + draws.NextInt64(end.Index), last = end.Index + (isFollowed ? draws.NextInt64(next!.Index - end.Index) : 0);
        ulong? hash = end.Link?.After ?? (isFollowed ? next!.Link?.Before : null);
        ArchiveRequest RequestWith(ulong hashAfter) => new(new LogIndex(first), new LogIndex(last), hashAfter);
        if (_content.Read(NodeId.Slim(1), RequestWith(~hash ?? next?.Link?.Before ?? 0), 1).Entries.Count > 0)
            return "it gives entries to an archive of another history";
        if (hash is null)
            return null;
        // It can vouch only for what leads up to the end without a gap.
        long start = gaps.Where(gap => gap.Last < end.Index).Select(gap => gap.Last).Append(archive.Expired).Append(first - 1).Max() + 1;
        FirstGiven = Math.Min(FirstGiven, start);
        return WrongParts(RequestWith(hash.Value), start, new(all.Take(place + 1).Where(entry => entry.Index >= start)), partsMax);
    }

    private string? WrongParts(ArchiveRequest request, long start, Queue<ArchivedEntry> due, int partsMax)
    {
        long bytesMax = 1 + draws.NextInt64(1 + draws.NextInt64(PartBytesMax));
        for (int parts = 0; due.Count > 0 && parts < partsMax; parts++)
        {
            ArchivePart part = _content.Read(NodeId.None, request, bytesMax);
            if (part.Entries.Count > 1 && part.WireSize - ArchivePart.EmptySize > bytesMax)
                return "it gives a part that is too large";
            bool areDue = part.Entries.Count > 0 && part.Entries.Zip(part.Links).All(given => due.TryDequeue(out ArchivedEntry? next)
                && next.Index == given.First.Index.Value && next.Link == LinkOf(given.Second));
            if (!areDue || part.IsLast != (due.Count == 0) || part.SkipsEntries != (start > request.First.Value))
                return $"it does not give the entries that it has from {request.First} to {request.Last}";
            // Each part costs a round trip, so it must take the next batch if that clearly fits.
            long? roomNeeded = part.Entries.Sum(entry => entry.Size + EntryBytesMax) + due.FirstOrDefault()?.Batch?.Bytes + EntryBytesMax;
            if (roomNeeded < bytesMax)
                return "it gives a part that is too small";
            request = new ArchiveRequest(part.Entries[^1].Index.Next, request.Last, request.HashAfter);
        }
        return null;
    }

    private static HashLink? LinkOf(ArchivePart.Link link) => link.IsKnown ? new HashLink(link.Before, link.After) : null;
}
