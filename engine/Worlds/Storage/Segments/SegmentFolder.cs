using System.Globalization;
using Aurigraph.Storage.Records;
using Microsoft.Win32.SafeHandles;

namespace Aurigraph.Storage.Segments;

/// <summary>The segments in a folder. Reading them changes nothing.</summary>
/// <param name="Segments">The segments in order, each with the offset at which its records end.</param>
/// <param name="Unfinished">Files without a valid header, left by a crash while a segment was being created.</param>
internal sealed record SegmentFolder(IReadOnlyList<(long Number, long End)> Segments, IReadOnlyList<string> Unfinished)
{
    /// <summary>Number of the last segment; 0 if there is none.</summary>
    public long LastNumber => Segments.Count == 0 ? 0 : Segments[^1].Number;

    /// <summary>Where the records of the last segment end; 0 if there is none.</summary>
    public long LastEnd => Segments.Count == 0 ? 0 : Segments[^1].End;

    /// <summary>Reads the records of all segments.</summary>
    /// <param name="folder">The folder; it may be missing.</param>
    /// <param name="visitor">Receives the records.</param>
    /// <param name="notes">Receives what was found and ignored.</param>
    /// <param name="mayLackSegments">Whether a segment between two others may be missing.</param>
    /// <exception cref="StorageException">Durable data is damaged or missing, or a newer version of the program wrote it.</exception>
    public static SegmentFolder Read(string folder, IRecordVisitor visitor, ICollection<RecoveryNote> notes, bool mayLackSegments = false)
    {
        List<(string Path, SegmentHeader Header)> files = [];
        List<string> unfinished = [];
        foreach ((string path, long number) in FilesOf(folder))
        {
            if (unfinished.Count > 0)
                throw new CorruptStoreException(unfinished[0], 0, "the header of the segment is damaged, and more segments follow");
            if (HeaderOf(path) is not { } header || header.Number != number)
                unfinished.Add(path);
            else if (!mayLackSegments && files.Count > 0 && number != files[^1].Header.Number + 1)
                throw new CorruptStoreException(path, 0, $"segment {files[^1].Header.Number + 1}, which precedes this one, is missing");
            else
                files.Add((path, header));
        }
        if (files.Count == 0 && unfinished.Count > 0 && !unfinished[0].EndsWith(Segment.NameOf(1), StringComparison.Ordinal))
            throw new CorruptStoreException(unfinished[0], 0, "the header of the only segment is damaged");
        foreach (string path in unfinished)
            RequireUnused(path);
        List<(long Number, long End)> segments = [];
        for (int i = 0; i < files.Count; i++)
        {
            long number = files[i].Header.Number;
            long? end = i + 1 < files.Count && files[i + 1].Header.Number == number + 1 ? files[i + 1].Header.PreviousEnd : null;
            segments.Add((number, ReadSegment(files[i].Path, number, end, visitor, notes)));
        }
        return new SegmentFolder(segments, unfinished);
    }

    /// <summary>Requires that the records reach as far as they are known to have been durable.</summary>
    /// <exception cref="CorruptStoreException">They end earlier.</exception>
    public void RequireEnd(string folder, (long Segment, long Offset) known)
    {
        if ((LastNumber, LastEnd).CompareTo(known) < 0)
            throw new CorruptStoreException(Path.Combine(folder, Segment.NameOf(known.Segment)), known.Segment == LastNumber ? LastEnd : 0,
                $"the end of the log is missing or damaged: this segment was durable up to {known.Offset}");
    }

    /// <summary>Adds a note for each unfinished file.</summary>
    public void NoteUnfinished(ICollection<RecoveryNote> notes)
    {
        foreach (string file in Unfinished)
            notes.Add(new RecoveryNote(file, 0, "ignored a segment whose creation was interrupted"));
    }

    private static long ReadSegment(string path, long number, long? end, IRecordVisitor visitor, ICollection<RecoveryNote> notes)
    {
        using SafeFileHandle file = File.OpenHandle(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite, FileOptions.SequentialScan);
        var scan = new SegmentScan(path, number, new FileWindow(file));
        if (end is { } known)
        {
            scan.ReadTo(known, visitor);
            return known;
        }
        long found = scan.ReadAll(visitor, out RecoveryNote? note);
        if (note is not null)
            notes.Add(note);
        return found;
    }

    /// <summary>Throws if a file without a valid header contains acknowledged records. It should not: a segment takes records only once its
    /// header is durable.</summary>
    private static void RequireUnused(string path)
    {
        using SafeFileHandle file = File.OpenHandle(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite, FileOptions.SequentialScan);
        long number = long.Parse(Path.GetFileNameWithoutExtension(path), CultureInfo.InvariantCulture);
        if (new SegmentScan(path, number, new FileWindow(file)).AcknowledgedBehind(0) is { } proof)
            throw new CorruptStoreException(
                path, 0, $"the header of the segment is damaged, but an acknowledged record follows at {proof}");
    }

    private static IEnumerable<(string Path, long Number)> FilesOf(string folder)
    {
        if (!Directory.Exists(folder))
            return [];
        return Directory.EnumerateFiles(folder, "*.segment")
            .Select(path => (path, long.TryParse(
                Path.GetFileNameWithoutExtension(path), NumberStyles.None, CultureInfo.InvariantCulture, out long number) ? number : 0))
            .Where(file => file.Item2 > 0)
            .OrderBy(file => file.Item2);
    }

    private static SegmentHeader? HeaderOf(string path)
    {
        using SafeFileHandle file = File.OpenHandle(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
        byte[] bytes = new byte[SegmentHeader.Size];
        if (RandomAccess.Read(file, bytes, 0) < SegmentHeader.Size)
            return null;
        SegmentHeader? header = SegmentHeader.Read(bytes, out int version);
        if (header is not null && version > SegmentHeader.Version)
            throw new StorageException(
                path, $"the segment has format {version}, but this program reads formats up to {SegmentHeader.Version}",
                "Use the version of the program that wrote it, or a newer one");
        return header;
    }
}
