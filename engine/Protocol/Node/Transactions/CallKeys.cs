using System.Buffers.Binary;
using System.Text;
using System.Text.Unicode;
using Aurigraph.Applications;
using Aurigraph.Applications.Records;

namespace Aurigraph.Node.Transactions;

/// <summary>The encoding of the keys of a <see cref="Call"/>: the list of those that it changes, and then the list of those that it only
/// reads. A list begins with the number of its keys, and a key with its length in bytes. Both take two bytes.</summary>
internal static class CallKeys
{
    /// <summary>Writes both lists to the start of some bytes.</summary>
    public static void Write(Span<byte> bytes, in Transaction call) => Write(Write(bytes, call.WriteKeys), call.ReadKeys);

    /// <summary>Reads both lists. Returns false if they are cut short, too long or both empty, or if a key is not UTF-8.</summary>
    /// <param name="call">The whole call.</param>
    /// <param name="at">Where the lists begin; afterwards, where they end.</param>
    /// <param name="writes">The first list.</param>
    /// <param name="reads">The second list.</param>
    public static bool TryRead(ReadOnlySpan<byte> call, ref int at, out string[] writes, out string[] reads)
    {
        reads = [];
        return TryRead(call, ref at, out writes) && TryRead(call, ref at, out reads) && writes.Length + reads.Length > 0;
    }

    /// <summary>Counts the keys in both lists, which begin at a place in a call, without decoding them.</summary>
    public static int Count(ReadOnlySpan<byte> call, int at)
    {
        TryReadLength(call, ref at, out int writes);
        for (int left = writes; left > 0 && TryReadLength(call, ref at, out int length); left--)
            at += length;
        TryReadLength(call, ref at, out int reads);
        return writes + reads;
    }

    /// <summary>Returns the bytes after the list.</summary>
    private static Span<byte> Write(Span<byte> bytes, ReadOnlySpan<string> keys)
    {
        BinaryPrimitives.WriteUInt16LittleEndian(bytes, (ushort)keys.Length);
        Span<byte> rest = bytes[sizeof(ushort)..];
        foreach (string key in keys)
        {
            int length = Encoding.UTF8.GetBytes(key, rest[sizeof(ushort)..]);
            BinaryPrimitives.WriteUInt16LittleEndian(rest, checked((ushort)length));
            rest = rest[(sizeof(ushort) + length)..];
        }
        return rest;
    }

    private static bool TryRead(ReadOnlySpan<byte> call, ref int at, out string[] keys)
    {
        keys = [];
        if (!TryReadLength(call, ref at, out int count) || count > RecordLimits.KeysCeiling)
            return false;
        keys = count == 0 ? [] : new string[count];
        for (int i = 0; i < count; i++)
        {
            if (!TryReadLength(call, ref at, out int length) || length > call.Length - at || !Utf8.IsValid(call.Slice(at, length)))
                return false;
            keys[i] = Encoding.UTF8.GetString(call.Slice(at, length));
            at += length;
        }
        return true;
    }

    private static bool TryReadLength(ReadOnlySpan<byte> call, ref int at, out int length)
    {
        bool isThere = BinaryPrimitives.TryReadUInt16LittleEndian(call[Math.Min(at, call.Length)..], out ushort found);
        (length, at) = (found, isThere ? at + sizeof(ushort) : at);
        return isThere;
    }
}
