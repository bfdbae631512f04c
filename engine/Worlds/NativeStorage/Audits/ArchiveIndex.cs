using Aurigraph.Storage.Archives;
using Aurigraph.Storage.Segments;

namespace Aurigraph.Storage.Audits;

/// <summary>The entries of a stopped node's archive, and the addresses of their bodies.</summary>
/// <param name="Entries">The entries, ordered by index, each once and with the folder of its segment.</param>
/// <param name="Extent">Their spans.</param>
internal sealed record ArchiveIndex(IReadOnlyList<(LogEntry Entry, string Folder, ContentAddress? Body)> Entries, ArchiveExtent Extent)
{
    /// <summary>Reads and checks the records of an archive.</summary>
    /// <param name="archive">Its folder; it may be missing.</param>
    /// <param name="notes">Receives what was found and ignored.</param>
    /// <exception cref="StorageException">A record is damaged, or a newer version of the program wrote it.</exception>
    public static ArchiveIndex Read(StorePath archive, ICollection<RecoveryNote> notes)
    {
        List<(LogEntry Entry, string Folder, ContentAddress? Body)> entries = [];
        var extent = new ArchiveExtent(ArchiveStart.Read(archive));
        foreach ((int log, StorePath folder) in ArchiveFolders.Of(archive).Index())
        {
            var spans = new SpanBuilder(log);
            var records = new ArchiveRecords(spans, (entry, body) => entries.Add((entry, folder, body)));
            SegmentFolder.Read(folder, records, notes, mayLackSegments: true).NoteUnfinished(notes);
            spans.Publish(extent);
        }
        return new ArchiveIndex([.. entries.OrderBy(e => e.Entry.Index).DistinctBy(e => e.Entry.Index)], extent);
    }
}
