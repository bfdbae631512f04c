using Aurigraph.Storage.Records;
using Aurigraph.Storage.Segments;

namespace Aurigraph.Storage.Faults;

/// <summary>Damages the log of a stopped node, as broken disks and interrupted writes do.</summary>
public static class LogDamage
{
    /// <summary>Flips a bit in a record that is known to have been durable: the middle one. The node must notice that and refuse to
    /// start.</summary>
    /// <param name="dataFolder">The data folder of the node.</param>
    /// <returns>Whether there was such a record. If not, nothing was changed.</returns>
    public static bool FlipBit(StorePath dataFolder)
    {
        (StorePath Path, long At, RecordHeader Header)[][] segments = [.. SegmentsOf(dataFolder).Where(HasOwnHeader).Select(RecordsOf)];
        if (segments.Length == 0)
            return false;
        // A segment is durable before the next one begins. In the last one, later records say what was durable before them.
        long durableTo = segments[^1].Select(r => r.Header.DurableTo).DefaultIfEmpty(0).Max();
        (StorePath Path, long At, RecordHeader Header)[] durable =
            [.. segments[..^1].SelectMany(s => s), .. segments[^1].Where(r => r.At < durableTo)];
        if (durable.Length == 0)
            return false;
        (StorePath path, long at, RecordHeader header) = durable[durable.Length / 2];
        using IFile file = path.Open(FileUse.Change);
        byte[] one = new byte[1];
        long middle = at + (header.Length / 2); // Never in the padding, which no checksum covers.
        _ = file.Read(one, middle);
        one[0] ^= 1;
        file.Write(one, middle);
        return true;
    }

    /// <summary>Adds the beginning of a record behind the last one, as a write that was interrupted leaves it. Nothing durable is changed,
    /// and the node must ignore it.</summary>
    /// <param name="dataFolder">The data folder of the node.</param>
    /// <returns>Whether there was room for it. If not, nothing was changed.</returns>
    public static bool TearWrite(StorePath dataFolder)
    {
        if (SegmentsOf(dataFolder) is not [.., var path])
            return false;
        (StorePath, long At, RecordHeader Header)[] records = RecordsOf(path);
        long end = records.Length == 0 ? SegmentHeader.Size : records[^1].At + records[^1].Header.Length;
        var torn = new RecordHeader(RecordKind.Write, 0, RecordHeader.Size, MetaCrc: 1, 0, DurableTo: 0);
        using IFile file = path.Open(FileUse.Change);
        if (end + torn.Length > file.Length)
            return false;
        byte[] bytes = new byte[RecordHeader.Size];
        torn.Write(bytes, NumberOf(file), end);
        file.Write(bytes, end);
        return true;
    }

    private static StorePath[] SegmentsOf(StorePath dataFolder) =>
        dataFolder.Child(StorageProvider.LogFolder).Children(name => name.EndsWith(Segment.Extension, StringComparison.Ordinal));

    /// <summary>A crash can leave a last file without a header, or with the one from before its reuse. Such a file proves nothing about
    /// the segment before it.</summary>
    private static bool HasOwnHeader(StorePath path)
    {
        using IFile file = path.Open(FileUse.Read);
        return path.Name == Segment.NameOf(NumberOf(file));
    }

    private static (StorePath Path, long At, RecordHeader Header)[] RecordsOf(StorePath path)
    {
        using IFile file = path.Open(FileUse.Read);
        long number = NumberOf(file);
        List<(StorePath, long, RecordHeader)> records = [];
        byte[] bytes = new byte[RecordHeader.Size];
        long at = SegmentHeader.Size;
        while (file.Read(bytes, at) == bytes.Length && RecordHeader.Read(bytes, number, at) is { } header)
        {
            records.Add((path, at, header));
            at += header.Length;
        }
        return [.. records];
    }

    /// <summary>The number of a segment; 0 if it has no valid header, and therefore no records.</summary>
    private static long NumberOf(IFile file)
    {
        byte[] bytes = new byte[SegmentHeader.Size];
        return file.Read(bytes, 0) == bytes.Length && SegmentHeader.Read(bytes, out _) is { } header ? header.Number : 0;
    }
}
