using Aurigraph.Node.Archives;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Wire;
using Aurigraph.Units;

namespace Aurigraph.Storage.Archives;

/// <summary>Turns entries of an archive into the messages that slim nodes exchange, and back.</summary>
/// <param name="archive">The archive.</param>
public sealed class ArchiveContent(ArchiveFeed archive) : IArchiveContent
{
    // The request that each peer is expected to send next, and the place in the archive that answers it.
    private readonly Dictionary<NodeId, (ArchiveRequest Next, ArchiveExcerpt Excerpt)> _expected = [];

    /// <inheritdoc/>
    public IReadOnlyList<ArchiveGap> FindGaps() => archive.FindGaps();

    /// <inheritdoc/>
    public ArchivePart Read(NodeId peer, ArchiveRequest request, long bytesMax)
    {
        try
        {
            return ExcerptFor(peer, request) is { } excerpt ? Take(peer, request, excerpt, bytesMax) : new ArchivePart(request, [], []);
        }
        catch (Exception failure) when (failure is StorageException or UnauthorizedAccessException)
        {
            throw new IOException(failure.Message, failure);
        }
    }

    /// <inheritdoc/>
    public void Fill(ArchivePart part, Action durable)
    {
        IEnumerable<HashLink?> links = part.Links.Select(l => l.IsKnown ? new HashLink(l.Before, l.After) : (HashLink?)null);
        archive.Fill([.. part.Entries.Zip(links)], durable);
    }

    private ArchiveExcerpt? ExcerptFor(NodeId peer, ArchiveRequest request) =>
        _expected.Remove(peer, out (ArchiveRequest Next, ArchiveExcerpt Excerpt) open) && open.Next.IsLike(request)
            ? open.Excerpt
            : archive.ExcerptFor(request.First.Value, request.Last.Value, request.HashAfter);

    private ArchivePart Take(NodeId peer, ArchiveRequest request, ArchiveExcerpt excerpt, long bytesMax)
    {
        bool skips = excerpt.Next > request.First.Value;
        IReadOnlyList<(LogEntry Entry, HashLink? Link)> taken = excerpt.Take(bytesMax);
        if (!excerpt.IsAtEnd)
            _expected[peer] = (new ArchiveRequest(new LogIndex(excerpt.Next), request.Last, request.HashAfter), excerpt);
        ArchivePart.Link[] links =
            [.. taken.Select(t => t.Link is { } link ? new ArchivePart.Link(true, link.Before, link.After) : default)];
        return new ArchivePart(request, [.. taken.Select(t => t.Entry)], links) { SkipsEntries = skips, IsLast = excerpt.IsAtEnd };
    }
}
