using System.Buffers.Binary;
using System.Numerics;
using Aurigraph.Units;

namespace Aurigraph.Storage.Audits;

/// <summary>Checks a write-ahead log or a manifest of RocksDB or LevelDB. RocksDB itself ends a write-ahead log at a damaged record without
/// an error, and neither library names the place.
/// <para>Such a file has blocks of 32 KiB. A record lies within a block: a masked CRC-32C (4 bytes), the length (2), the type (1) and the
/// content. A longer write is split into several records.</para></summary>
internal static class DatabaseJournal
{
    private const int BlockSize = 32 << 10;
    private const int HeaderSize = 7;
    private const int TypeAt = 6;
    private const byte WholeWrite = 1;
    private const byte FirstOfWrite = 2;
    private const uint MaskDelta = 0xa282ead8;

    /// <summary>Checks all records of a file.</summary>
    /// <returns>A note if the last write is incomplete; else null.</returns>
    /// <exception cref="CorruptStoreException">A record is damaged, and a later write follows it.</exception>
    public static RecoveryNote? Check(string path)
    {
        using FileStream file = File.OpenRead(path);
        byte[] buffer = new byte[BlockSize];
        long? broken = null;
        bool hasRemains = false;
        for (long start = 0; file.ReadAtLeast(buffer, BlockSize, throwOnEndOfStream: false) is > 0 and int read; start += read)
        {
            // A block ends with zeros where no header fits.
            for (int at = 0; at < read && at + HeaderSize <= BlockSize;)
            {
                ReadOnlySpan<byte> rest = buffer.AsSpan(at, read - at);
                if (broken is null && LengthOf(rest) is { } length)
                {
                    at += length;
                    continue;
                }
                broken ??= start + at;
                hasRemains |= rest[0] != 0;
                if (rest.Length >= HeaderSize && rest[TypeAt] is WholeWrite or FirstOfWrite && LengthOf(rest) is not null)
                    throw new CorruptStoreException(path, broken.Value,
                        $"the state store is damaged: a record does not match its checksum, and a later write follows at {start + at}");
                at++;
            }
        }
        return hasRemains ? new RecoveryNote(path, broken!.Value, "ignored the last write, which is incomplete") : null;
    }

    /// <summary>The length of the record that the bytes begin with, header included; null if there is no valid one.</summary>
    private static int? LengthOf(ReadOnlySpan<byte> bytes)
    {
        if (bytes.Length < HeaderSize)
            return null;
        int length = HeaderSize + BinaryPrimitives.ReadUInt16LittleEndian(bytes[4..]);
        if (length > bytes.Length)
            return null;
        uint masked = unchecked(BitOperations.RotateRight(Crc32C.Of(bytes[TypeAt..length]), 15) + MaskDelta);
        return masked == BinaryPrimitives.ReadUInt32LittleEndian(bytes) ? length : null;
    }
}
