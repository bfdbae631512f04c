using System.Buffers.Binary;
using Aurigraph.Storage.Records;
using Aurigraph.Units;

namespace Aurigraph.Storage.Segments;

/// <summary>Reads the records of one segment and verifies their checksums.</summary>
/// <param name="path">Path of the segment.</param>
/// <param name="number">Number of the segment.</param>
/// <param name="window">The open file.</param>
internal sealed class SegmentScan(string path, long number, FileWindow window)
{
    private const int PayloadBytesMax = 1 << 30;

    private byte[] _meta = new byte[4096];
    private ContentAddress[] _contents = new ContentAddress[16];

    /// <summary>Up to where the segment was durable when the last record that was read was written. A record begins there, unless it is
    /// 0.</summary>
    public long ProvenEnd { get; private set; }

    /// <summary>Whether the records from a <see cref="ProvenEnd"/> up to an end match their checksums.</summary>
    public bool IsWhole(long from, long end)
    {
        long at = Math.Max(from, SegmentHeader.Size);
        while (at < end && Read(at, null) is { } length)
            at += length;
        return at == end;
    }

    /// <summary>Passes on the records up to a known end, for a segment that another one follows.</summary>
    /// <exception cref="CorruptStoreException">A record is damaged.</exception>
    public void ReadTo(long end, IRecordVisitor visitor)
    {
        long at = SegmentHeader.Size;
        while (at < end)
        {
            if (Read(at, visitor) is not { } length || at + length > end)
                throw new CorruptStoreException(path, at, $"a record is damaged, and the segment continues up to {end}");
            at += length;
        }
    }

    /// <summary>Passes on the records of the last segment. The last whole record may be followed by an incomplete write, which was never
    /// acknowledged.</summary>
    /// <param name="visitor">Receives the records.</param>
    /// <param name="note">Describes an incomplete write; null if there is none.</param>
    /// <returns>Where the last whole record ends.</returns>
    /// <exception cref="CorruptStoreException">An acknowledged record is damaged.</exception>
    public long ReadAll(IRecordVisitor visitor, out RecoveryNote? note)
    {
        long at = SegmentHeader.Size;
        while (Read(at, visitor) is { } length)
            at += length;
        note = null;
        if (AcknowledgedBehind(at) is { } proof)
            throw new CorruptStoreException(
                path, at, $"a record is damaged, although it was durable before the one at {proof} was written");
        if (IsEnd(at))
            return at;
        note = new RecoveryNote(path, at, "ignored the last write, which is incomplete and was never acknowledged");
        return at;
    }

    private long? Read(long at, IRecordVisitor? visitor)
    {
        Span<byte> bytes = stackalloc byte[RecordHeader.Size];
        if (!window.TryCopy(at, bytes) || RecordHeader.Read(bytes, number, at) is not { } header)
            return null;
        int table = header.Contents * RecordHeader.RowSize;
        if (header.MetaLength < table || header.MetaLength > PayloadBytesMax || header.ContentLength < 0
            || at + RecordHeader.Size + header.MetaLength + header.ContentLength > window.FileLength)
            return null;
        if (_meta.Length < header.MetaLength)
            _meta = new byte[Math.Max(header.MetaLength, _meta.Length * 2)];
        Span<byte> meta = _meta.AsSpan(0, header.MetaLength);
        if (!window.TryCopy(at + RecordHeader.Size, meta) || Crc32C.Of(meta) != header.MetaCrc)
            return null;
        if (_contents.Length < header.Contents)
            _contents = new ContentAddress[header.Contents];
        long offset = at + RecordHeader.Size + header.MetaLength;
        for (int i = 0; i < header.Contents; i++)
        {
            int length = BinaryPrimitives.ReadInt32LittleEndian(meta[(i * RecordHeader.RowSize)..]);
            uint crc = BinaryPrimitives.ReadUInt32LittleEndian(meta[((i * RecordHeader.RowSize) + 4)..]);
            if (length < 0 || window.CrcOf(offset, length) != crc)
                return null;
            _contents[i] = new ContentAddress(number, offset, length, crc);
            offset += length;
        }
        try
        {
            visitor?.Visit(header.Kind, number, meta[table..], _contents.AsSpan(0, header.Contents));
        }
        catch (Exception unread) when (unread is FormatException or ArgumentException)
        {
            throw new CorruptStoreException(
                path, at, $"a record has correct checksums, but this program cannot read it: {unread.Message}", unread);
        }
        ProvenEnd = header.DurableTo;
        return header.Length;
    }

    /// <summary>Whether the records end here properly: with a header of zeros, or with the end of the file.</summary>
    private bool IsEnd(long at)
    {
        Span<byte> bytes = stackalloc byte[RecordHeader.Size];
        return !window.TryCopy(at, bytes) ? window.FileLength <= at || !HasData(at) : bytes.IndexOfAnyExcept((byte)0) < 0;
    }

    private bool HasData(long at)
    {
        while (window.At(at, int.MaxValue) is { IsEmpty: false } part)
        {
            if (part.IndexOfAnyExcept((byte)0) >= 0)
                return true;
            at += part.Length;
        }
        return false;
    }

    /// <summary>Searches after a damaged record for one that was written when the damaged one was already durable.</summary>
    /// <returns>Its offset; null if there is none.</returns>
    public long? AcknowledgedBehind(long damaged)
    {
        byte[] bytes = new byte[RecordHeader.Size];
        for (long at = damaged + RecordHeader.Alignment; at + RecordHeader.Size <= window.FileLength; at += RecordHeader.Alignment)
        {
            // A young segment is mostly zeros, up to its full size.
            at += RecordHeader.SkippableIn(window.At(at, int.MaxValue));
            ReadOnlySpan<byte> near = window.At(at, RecordHeader.Size);
            if (near.Length < RecordHeader.Size)
            {
                if (!window.TryCopy(at, bytes))
                    return null;
                near = bytes;
            }
            // Most of these bytes are content. Comparing two bytes of the header first saves most checksums.
            if (near[5] == 1 && near[4] is >= (byte)RecordKind.Base and <= (byte)RecordKind.Archived
                && RecordHeader.Read(near, number, at) is { } header && header.DurableTo > damaged)
                return at;
        }
        return null;
    }
}
