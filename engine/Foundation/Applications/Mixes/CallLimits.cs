using System.Text;

namespace Aurigraph.Applications.Mixes;

/// <summary>The sizes of a call: a transaction that states its own length and accounts. They are part of the ledger's format.</summary>
public static class CallLimits
{
    /// <summary>The most accounts that a call changes, and the most that it only reads.</summary>
    public const int AccountsMax = 128;

    /// <summary>The largest size in bytes. Accounts and a signature on top of it still leave a length that fits into 24 bits.</summary>
    public const int BytesMax = 16_000_000;

    /// <summary>The bytes before the accounts.</summary>
    public const int HeadBytes = 40;

    /// <summary>The bytes of a call without padding and signature.</summary>
    public static int SizeOf(int accounts, int dataBytes) => HeadBytes + (accounts * sizeof(int)) + dataBytes;

    /// <inheritdoc cref="SizeOf(int, int)"/>
    public static int SizeOf(in Transaction call) => SizeOf(call.Writes.Length + call.Reads.Length, call.Data.Length)
        + (call.KeyCount == 0 ? 0 : SizeOf(call.WriteKeys) + SizeOf(call.ReadKeys));

    /// <summary>A list of keys has their number in two bytes, and each key has its length in two bytes.</summary>
    private static int SizeOf(ReadOnlySpan<string> keys)
    {
        int bytes = sizeof(ushort);
        foreach (string key in keys)
            bytes += sizeof(ushort) + Encoding.UTF8.GetByteCount(key);
        return bytes;
    }
}
