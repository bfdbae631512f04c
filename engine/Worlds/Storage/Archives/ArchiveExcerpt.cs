using Aurigraph.Node.Archives;

namespace Aurigraph.Storage.Archives;

/// <summary>What an archive has of another archive's gap: the entries that lead up to the end of the gap without a gap of their own. The
/// hash at that end proves that both archives are of one history. Not thread-safe.</summary>
public sealed class ArchiveExcerpt
{
    /// <summary>Bounds the bytes that an entry takes in a message besides its payload.</summary>
    private const int EntryBytes = 64;

    private readonly DurableArchive _archive;
    private readonly ArchiveReader _reader;
    private readonly long _end;

    // An entry that was read but did not fit.
    private ArchivedEntry? _held;

    private ArchiveExcerpt(DurableArchive archive, long next, long end) =>
        (_archive, _reader, Next, _end) = (archive, new ArchiveReader(archive, next), next, end);

    /// <summary>The index from which <see cref="Take"/> goes on.</summary>
    public long Next { get; private set; }

    /// <summary>Whether all entries were taken.</summary>
    public bool IsAtEnd => Next > _end;

    /// <summary>Takes the next entries with their bodies: at least one, and more while they fit into a number of bytes.</summary>
    /// <exception cref="CorruptStoreException">A record is damaged.</exception>
    /// <exception cref="IOException">The disk cannot be read.</exception>
    public IReadOnlyList<(LogEntry Entry, HashLink? Link)> Take(long bytesMax)
    {
        List<(LogEntry, HashLink?)> taken = [];
        _archive.NoteGiven(Next);
        for (long bytes = 0; !IsAtEnd;)
        {
            _held ??= _reader.Next()!;
            if (Next <= _archive.Extent.Expired)
                throw new IOException($"the retention has deleted entry {Next}");
            LogEntry entry = _reader.ReadWhole();
            bytes += EntryBytes + entry.Size;
            if (taken.Count > 0 && bytes > bytesMax)
                break;
            taken.Add((entry, _held.Link));
            (Next, _held) = (_held.Index + 1, null);
        }
        return taken;
    }

    /// <summary>See <see cref="ArchiveFeed.ExcerptFor"/>.</summary>
    internal static ArchiveExcerpt? Of(DurableArchive archive, IReadOnlyList<ArchiveGap> own, long first, long last, ulong hashAfter)
    {
        if (archive.Extent.LastUpTo(last) is not { } span)
            return null;
        var search = new ArchiveReader(archive, archive.LogOf(span).Find(span, last).Index);
        ArchivedEntry end = search.Next()!;
        ArchivedEntry? after;
        while ((after = search.Next()) is not null && after.Index <= last)
            end = after;
        // An entry without a link has its hash in the next one, unless something is missing between them.
        ulong? hash = end.Link?.After ?? (own.Any(g => g.First == end.Index + 1) ? null : after?.Link?.Before);
        long start = own.Where(g => g.Last < end.Index).Select(g => g.Last + 1).Append(first).Append(archive.Extent.Expired + 1).Max();
        return hash == hashAfter && start <= end.Index ? new ArchiveExcerpt(archive, start, end.Index) : null;
    }
}
