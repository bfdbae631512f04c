namespace Aurigraph.Storage.Segments;

/// <summary>The segments in a folder. Reading them changes nothing.</summary>
/// <param name="Numbers">The segments.</param>
/// <param name="LastEnd">Where the records of the last segment end; 0 if there is none.</param>
/// <param name="ProvenEnd">Up to where those records prove that their segment was durable. What follows may be only in the page
/// cache.</param>
/// <param name="Unfinished">A last file without a valid header, left by a crash while a segment was being created; null if there is
/// none.</param>
internal sealed record SegmentFolder(SegmentNumbers Numbers, long LastEnd, long ProvenEnd, StorePath? Unfinished)
{
    /// <summary>A folder without segments.</summary>
    public static SegmentFolder Empty { get; } = new(SegmentNumbers.None, 0, 0, null);

    /// <summary>Number of the last segment; 0 if there is none.</summary>
    public long LastNumber => Numbers.Last;

    /// <summary>Reads the records of all segments.</summary>
    /// <param name="folder">The folder; it may be missing.</param>
    /// <param name="visitor">Receives the records.</param>
    /// <param name="notes">Receives what was found and ignored.</param>
    /// <param name="mayLackSegments">Whether a segment between two others may be missing.</param>
    /// <exception cref="StorageException">Durable data is damaged or missing, or a newer version of the program wrote it.</exception>
    public static SegmentFolder Read(
        StorePath folder, IRecordVisitor visitor, ICollection<RecoveryNote> notes, bool mayLackSegments = false)
    {
        var present = SegmentNumbers.In(folder);
        if (!mayLackSegments && present.Ranges is [var before, var after, ..] && HeaderOf(folder, after.First) is not null)
            throw new CorruptStoreException(
                Segment.PathOf(folder, after.First), 0, $"segment {before.Last + 1}, which precedes this one, is missing");
        return Read(folder, present, SegmentNumbers.None, visitor, notes);
    }

    /// <summary>Reads the records of the last segment, and of those that the caller does not know yet. Opens no other file.</summary>
    /// <param name="folder">The folder.</param>
    /// <param name="present">The segment files in it.</param>
    /// <param name="known">The segments whose records the caller knows.</param>
    /// <param name="visitor">Receives the records.</param>
    /// <param name="notes">Receives what was found and ignored.</param>
    /// <exception cref="StorageException">Durable data is damaged, or a newer version of the program wrote it.</exception>
    public static SegmentFolder Read(
        StorePath folder, SegmentNumbers present, SegmentNumbers known, IRecordVisitor visitor, ICollection<RecoveryNote> notes)
    {
        StorePath? unfinished = UnfinishedOf(folder, present);
        SegmentNumbers numbers = unfinished is null ? present : present.Within(0, present.Last - 1);
        (long End, long Proven) last = default;
        foreach (long number in numbers.Except(known.Within(0, numbers.Last - 1)).Ascending())
            last = ReadSegment(folder, numbers, number, visitor, notes);
        return new SegmentFolder(numbers, last.End, last.Proven, unfinished);
    }

    /// <summary>Reads the records of one of the segments in a folder.</summary>
    /// <returns>Where they end, and up to where they prove that the segment was durable.</returns>
    /// <exception cref="StorageException">Durable data is damaged, or a newer version of the program wrote it.</exception>
    public static (long End, long Proven) ReadSegment(
        StorePath folder, SegmentNumbers numbers, long number, IRecordVisitor visitor, ICollection<RecoveryNote> notes)
    {
        RequireHeader(folder, number);
        long? end = numbers.Contains(number + 1) ? RequireHeader(folder, number + 1).PreviousEnd : null;
        StorePath path = Segment.PathOf(folder, number);
        using IFile file = path.Open(FileUse.Scan);
        var scan = new SegmentScan(path, number, new FileWindow(file, path.Machine.Constants));
        if (end is { } known)
        {
            scan.ReadTo(known, visitor);
            return (known, known);
        }
        long found = scan.ReadAll(visitor, out RecoveryNote? note);
        if (note is not null)
        {
            notes.Add(note);
            folder.Machine.Reached(RarePaths.WriteTorn);
        }
        return (found, scan.ProvenEnd);
    }

    /// <summary>Reads the header of an open segment; null if it is not valid, or is that of another segment.</summary>
    /// <exception cref="StorageException">A newer version of the program wrote it.</exception>
    public static SegmentHeader? HeaderOf(IFile file, string path, long number)
    {
        byte[] bytes = new byte[SegmentHeader.Size];
        if (file.Read(bytes, 0) < SegmentHeader.Size)
            return null;
        SegmentHeader? header = SegmentHeader.Read(bytes, out int version);
        if (header is not null && version > SegmentHeader.Version)
            throw new StorageException(
                path, $"the segment has format {version}, but this program reads formats up to {SegmentHeader.Version}",
                "Use the version of the program that wrote it, or a newer one");
        return header?.Number == number ? header : null;
    }

    /// <summary>Requires that the records reach as far as they are known to have been durable.</summary>
    /// <exception cref="CorruptStoreException">They end earlier.</exception>
    public void RequireEnd(StorePath folder, (long Segment, long Offset) known)
    {
        if ((LastNumber, LastEnd).CompareTo(known) < 0)
            throw new CorruptStoreException(Segment.PathOf(folder, known.Segment), known.Segment == LastNumber ? LastEnd : 0,
                $"the end of the log is missing or damaged: this segment was durable up to {known.Offset}");
    }

    /// <summary>Adds a note if there is an unfinished file.</summary>
    public void NoteUnfinished(ICollection<RecoveryNote> notes)
    {
        if (Unfinished is { } unfinished)
            notes.Add(new RecoveryNote(unfinished, 0, "ignored a segment whose creation was interrupted"));
    }

    /// <summary>Returns the last file if it has no valid header. It should not contain acknowledged records then: a segment takes records
    /// only once its header is durable.</summary>
    private static StorePath? UnfinishedOf(StorePath folder, SegmentNumbers present)
    {
        if (present.Last == 0 || HeaderOf(folder, present.Last) is not null)
            return null;
        StorePath path = Segment.PathOf(folder, present.Last);
        if (present.First == present.Last && present.Last != 1)
            throw new CorruptStoreException(path, 0, "the header of the only segment is damaged");
        using IFile file = path.Open(FileUse.Scan);
        return new SegmentScan(path, present.Last, new FileWindow(file, path.Machine.Constants)).AcknowledgedBehind(0) is { } proof
            ? throw new CorruptStoreException(
                path, 0, $"the header of the segment is damaged, but an acknowledged record follows at {proof}")
            : path;
    }

    private static SegmentHeader RequireHeader(StorePath folder, long number) => HeaderOf(folder, number)
        ?? throw new CorruptStoreException(
            Segment.PathOf(folder, number), 0, "the header of the segment is damaged, and more segments follow");

    private static SegmentHeader? HeaderOf(StorePath folder, long number)
    {
        StorePath path = Segment.PathOf(folder, number);
        using IFile file = path.Open(FileUse.Read);
        return HeaderOf(file, path, number);
    }
}
