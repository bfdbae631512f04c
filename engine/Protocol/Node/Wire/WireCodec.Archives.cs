namespace Aurigraph.Node.Wire;

/// <summary>Encodes and decodes the messages with which slim nodes fill the gaps of their archives.</summary>
public static partial class WireCodec
{
    private static void WriteArchiveRequest(ref WireWriter writer, ArchiveRequest request)
    {
        writer.Index(request.First);
        writer.Index(request.Last);
        writer.Int64(unchecked((long)request.HashAfter));
    }

    private static ArchiveRequest ReadArchiveRequest(ref WireReader reader) =>
        new(reader.Index(), reader.Index(), unchecked((ulong)reader.Int64()));

    private static void WriteArchivePart(ref WireWriter writer, ArchivePart part)
    {
        WriteArchiveRequest(ref writer, part.Request);
        writer.Flag(part.SkipsEntries);
        writer.Flag(part.IsLast);
        writer.Int32(part.Links.Count);
        foreach (ArchivePart.Link link in part.Links)
        {
            writer.Flag(link.IsKnown);
            writer.Int64(unchecked((long)link.Before));
            writer.Int64(unchecked((long)link.After));
        }
        foreach (LogEntry entry in part.Entries)
            EntryCodec.WriteEntry(ref writer, entry, withBody: true);
    }

    private static ArchivePart ReadArchivePart(ref WireReader reader)
    {
        ArchiveRequest request = ReadArchiveRequest(ref reader);
        (bool skips, bool isLast, int count) = (reader.Flag(), reader.Flag(), reader.Int32());
        if (count < 0 || count > reader.Remaining / ArchivePart.LinkSize)
            throw new WireFormatException(
                WireError.Length, $"A part of an archive claims {count} links, but only {reader.Remaining} bytes are left", "enough bytes");
        var links = new ArchivePart.Link[count];
        for (int i = 0; i < count; i++)
            links[i] = new ArchivePart.Link(reader.Flag(), unchecked((ulong)reader.Int64()), unchecked((ulong)reader.Int64()));
        LogEntry[] entries = EntryCodec.ReadEntries(ref reader, bodies: true);
        return entries.Length == count
            ? new ArchivePart(request, entries, links) { SkipsEntries = skips, IsLast = isLast }
            : throw new WireFormatException(WireError.Value, $"A part of an archive has {entries.Length} entries", $"{count}, one a link");
    }
}
