using System.Buffers.Binary;
using System.Numerics;
using System.Runtime.InteropServices;

namespace Aurigraph.Units;

/// <summary>The checksum of frames and of records on disk: CRC-32C with the reflected polynomial 0x1EDC6F41, initial value and final XOR
/// all ones (RFC 3720, section 12.1). Uses the CPU instruction if there is one.</summary>
public static class Crc32C
{
    /// <summary>The checksum of no bytes.</summary>
    public const uint Empty = 0;

    private const int LaneBytes = 4096;
    private const int LaneWords = LaneBytes / sizeof(ulong);

    // What a lane of zeros makes of each bit of an unfinished checksum.
    private static readonly uint[] AfterLane = [.. Enumerable.Range(0, 32).Select(bit => Extend(1u << bit, new byte[LaneBytes]))];

    /// <summary>Extends a finished checksum by more bytes.</summary>
    public static uint Append(uint crc, ReadOnlySpan<byte> bytes) => ~Extend(~crc, bytes);

    /// <summary>Extends a finished checksum by the four bytes of a number, little-endian.</summary>
    public static uint Append(uint crc, uint value) => ~BitOperations.Crc32C(~crc, value);

    /// <summary>Returns the checksum of some bytes.</summary>
    public static uint Of(ReadOnlySpan<byte> bytes) => ~Extend(uint.MaxValue, bytes);

    /// <summary>Extends an unfinished checksum by more bytes. Start with all bits set, and invert the result at the end.</summary>
    private static uint Extend(uint crc, ReadOnlySpan<byte> bytes)
    {
        for (; BitConverter.IsLittleEndian && bytes.Length >= 3 * LaneBytes; bytes = bytes[(3 * LaneBytes)..])
            crc = ExtendByLanes(crc, MemoryMarshal.Cast<byte, ulong>(bytes));
        foreach (ulong word in MemoryMarshal.Cast<byte, ulong>(bytes))
            crc = BitOperations.Crc32C(crc, BitConverter.IsLittleEndian ? word : BinaryPrimitives.ReverseEndianness(word));
        foreach (byte value in bytes[^(bytes.Length % sizeof(ulong))..])
            crc = BitOperations.Crc32C(crc, value);
        return crc;
    }

    /// <summary>Takes in three lanes side by side: the instruction needs three cycles, but one can start in each cycle. A CRC is linear, so
    /// the three results can be joined.</summary>
    private static uint ExtendByLanes(uint first, ReadOnlySpan<ulong> words)
    {
        (uint second, uint third) = (0, 0);
        for (int i = 0; i < LaneWords; i++)
        {
            first = BitOperations.Crc32C(first, words[i]);
            second = BitOperations.Crc32C(second, words[i + LaneWords]);
            third = BitOperations.Crc32C(third, words[i + (2 * LaneWords)]);
        }
        return SkipLane(SkipLane(first) ^ second) ^ third;
    }

    private static uint SkipLane(uint crc)
    {
        uint result = 0;
        for (; crc != 0; crc &= crc - 1)
            result ^= AfterLane[BitOperations.TrailingZeroCount(crc)];
        return result;
    }
}
