using System.Buffers.Binary;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Aurigraph.Applications;
using Aurigraph.Applications.Mixes;
using Aurigraph.Ordering.Batches;

namespace Aurigraph.Node.Transactions;

/// <summary>The encoding of a transaction that states its own size and accounts; docs/reference/api.md has its layout.</summary>
/// <remarks>It begins like a <see cref="Transfer"/>, so the rules for signatures, duplicates and nonces hold for it too. In place of the
/// payee it has its length, its kind and a mark, which make a negative number. No release has admitted such a transfer from a client, so
/// older batches read as they did. In place of the amount it has a digest, which makes different calls different transfers.</remarks>
public static class Call
{
    /// <summary>The kind of a call whose data is the code of a contract.</summary>
    public const byte DeploymentKind = 254;

    /// <summary>The bytes 43 41 4C 82: "CAL", then the sign bit and the version of this encoding.</summary>
    private const int Mark = unchecked((int)0x82_4C_41_43);

    /// <summary>Turns the last byte of the mark into 83, for a call that has <see cref="CallKeys"/> between accounts and data.</summary>
    private const int WithKeys = 1 << 24;

    private const int LengthMask = 0xFF_FFFF;
    private const int LengthAt = 8, KindAt = 11, MarkAt = 12, WritesAt = 32, ReadsAt = 34, DataLengthAt = 36;

    /// <summary>Whether a transaction of at least <see cref="Transfer.MinSize"/> bytes has the mark of a call.</summary>
    public static bool IsMarked(ReadOnlySpan<byte> transaction) => (MarkOf(transaction) & ~WithKeys) == Mark;

    /// <summary>Whether such a transaction has the mark of a call that names keys.</summary>
    public static bool HasKeys(ReadOnlySpan<byte> transaction) => MarkOf(transaction) == (Mark | WithKeys);

    /// <summary>Whether the start of a transaction has the mark of a call.</summary>
    public static bool IsMarked(in Transfer head) => ((head.To >> 32) & ~WithKeys) == Mark;

    /// <summary>The number of keys that a transaction names. It must be a plain transfer, or a call that can be read.</summary>
    internal static int KeysIn(ReadOnlySpan<byte> transaction)
    {
        if (!HasKeys(transaction))
            return 0;
        int accounts = BinaryPrimitives.ReadUInt16LittleEndian(transaction[WritesAt..])
            + BinaryPrimitives.ReadUInt16LittleEndian(transaction[ReadsAt..]);
        return CallKeys.Count(transaction, CallLimits.SizeOf(accounts, dataBytes: 0));
    }

    /// <summary>The kind of a call.</summary>
    public static byte KindOf(ReadOnlySpan<byte> call) => call[KindAt];

    /// <summary>The bytes of the first of some concatenated transactions, with its signature; 0 if it is not complete.</summary>
    /// <param name="transactions">The bytes; may be empty.</param>
    /// <param name="transferBytes">The size of a plain transfer with its signature.</param>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static int LengthOfFirst(ReadOnlySpan<byte> transactions, int transferBytes)
    {
        if (transactions.Length < Transfer.MinSize || !IsMarked(transactions))
            return transferBytes <= transactions.Length ? transferBytes : 0;
        int length = BinaryPrimitives.ReadInt32LittleEndian(transactions[LengthAt..]) & LengthMask;
        return length >= CallLimits.HeadBytes && length <= transactions.Length ? length : 0;
    }

    /// <summary>Whether there is a call among concatenated transactions, whose plain transfers have so many bytes.</summary>
    public static bool IsIn(ReadOnlySpan<byte> transactions, int transferBytes)
    {
        for (int at = 0; at + Transfer.MinSize <= transactions.Length; at += transferBytes)
        {
            if (IsMarked(transactions[at..]))
                return true;
        }
        return false;
    }

    /// <summary>Writes a call, and zeros to the rest of the transaction.</summary>
    /// <param name="bytes">One transaction, including the room for its signature.</param>
    /// <param name="call">Its content, which must fit.</param>
    /// <param name="nonce">The nonce, as in a transfer of the signer.</param>
    public static void Write(Span<byte> bytes, in Transaction call, ulong nonce)
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThan(bytes.Length, LengthMask);
        bytes.Clear();
        BinaryPrimitives.WriteUInt16LittleEndian(bytes[WritesAt..], (ushort)call.Writes.Length);
        BinaryPrimitives.WriteUInt16LittleEndian(bytes[ReadsAt..], (ushort)call.Reads.Length);
        BinaryPrimitives.WriteInt32LittleEndian(bytes[DataLengthAt..], call.Data.Length);
        Span<int> accounts = MemoryMarshal.Cast<byte, int>(bytes[CallLimits.HeadBytes..]);
        call.Writes.CopyTo(accounts);
        call.Reads.CopyTo(accounts[call.Writes.Length..]);
        call.Data.CopyTo(bytes[(CallLimits.SizeOf(call) - call.Data.Length)..]);
        if (call.KeyCount > 0)
            CallKeys.Write(bytes[CallLimits.SizeOf(call.Writes.Length + call.Reads.Length, dataBytes: 0)..], call);
        long marked = ((long)(call.KeyCount > 0 ? Mark | WithKeys : Mark) << 32) + ((long)call.Kind << 24) + bytes.Length;
        new Transfer(call.Signer, marked, DigestOf(bytes, call), nonce).Write(bytes[..Transfer.MinSize]);
    }

    /// <summary>Reads one whole transaction. Returns false if it is no call, its lengths do not fit, an account does not exist, or
    /// a key is not UTF-8.</summary>
    /// <param name="bytes">The transaction, to which the result refers.</param>
    /// <param name="accounts">The number of accounts.</param>
    /// <param name="call">Its content.</param>
    public static bool TryRead(ReadOnlySpan<byte> bytes, long accounts, out Transaction call)
    {
        call = default;
        if (LengthOfFirst(bytes, transferBytes: 0) != bytes.Length)
            return false;
        long signer = BinaryPrimitives.ReadInt64LittleEndian(bytes);
        int writes = BinaryPrimitives.ReadUInt16LittleEndian(bytes[WritesAt..]);
        int reads = BinaryPrimitives.ReadUInt16LittleEndian(bytes[ReadsAt..]);
        long dataLength = BinaryPrimitives.ReadUInt32LittleEndian(bytes[DataLengthAt..]);
        int dataAt = CallLimits.SizeOf(writes + reads, dataBytes: 0);
        if (Math.Max(writes, reads) > CallLimits.AccountsMax || dataAt + dataLength > bytes.Length || (ulong)signer >= (ulong)accounts)
            return false;
        ReadOnlySpan<int> named = MemoryMarshal.Cast<byte, int>(bytes[CallLimits.HeadBytes..dataAt]);
        foreach (int account in named)
        {
            if (account < 0 || account >= accounts)
                return false;
        }
        (string[] writeKeys, string[] readKeys) = ([], []);
        if (HasKeys(bytes) && (!CallKeys.TryRead(bytes, ref dataAt, out writeKeys, out readKeys) || dataAt + dataLength > bytes.Length))
            return false;
        call = new Transaction
        {
            Kind = KindOf(bytes),
            Signer = (int)signer,
            Writes = named[..writes],
            Reads = named[writes..],
            WriteKeys = writeKeys,
            ReadKeys = readKeys,
            Data = bytes.Slice(dataAt, (int)dataLength),
        };
        return true;
    }

    /// <summary>Whether a transaction has the right digest for the call that was read from it.</summary>
    public static bool HasItsDigest(ReadOnlySpan<byte> bytes, in Transaction call) => Transfer.Read(bytes).Amount == DigestOf(bytes, call);

    private static int MarkOf(ReadOnlySpan<byte> transaction) => BinaryPrimitives.ReadInt32LittleEndian(transaction[MarkAt..]);

    private static long DigestOf(ReadOnlySpan<byte> bytes, in Transaction call) =>
        (long)BatchDigest.Of(bytes[WritesAt..CallLimits.SizeOf(call)]).A;
}
