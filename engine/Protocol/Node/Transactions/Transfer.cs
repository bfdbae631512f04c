using System.Buffers.Binary;
using System.Runtime.CompilerServices;
using Aurigraph.Node.Ledger;

namespace Aurigraph.Node.Transactions;

/// <summary>A transfer of money between accounts, and its encoding in a transaction. Little-endian; zeros fill the transaction up to its
/// configured size. A signature of all bytes before it may follow.</summary>
/// <param name="From">The payer's account number, from 0.</param>
/// <param name="To">The payee's account number, from 0.</param>
/// <param name="Amount">The amount; not negative.</param>
/// <param name="Nonce">Makes the transfer unique: identifies its creator and its number there.</param>
public readonly record struct Transfer(long From, long To, long Amount, ulong Nonce)
{
    /// <summary>Minimum size of a transaction in bytes, without the signature.</summary>
    public const int MinSize = 32;

    /// <summary>Reads the transfer at the start of a transaction.</summary>
    /// <param name="bytes">At least <see cref="MinSize"/> bytes.</param>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Transfer Read(ReadOnlySpan<byte> bytes) => new(
        BinaryPrimitives.ReadInt64LittleEndian(bytes),
        BinaryPrimitives.ReadInt64LittleEndian(bytes[8..]),
        BinaryPrimitives.ReadInt64LittleEndian(bytes[16..]),
        BinaryPrimitives.ReadUInt64LittleEndian(bytes[24..]));

    /// <summary>Writes the transfer to the start of a transaction, and zeros to the rest.</summary>
    /// <param name="bytes">One transaction, of at least <see cref="MinSize"/> bytes.</param>
    public void Write(Span<byte> bytes)
    {
        BinaryPrimitives.WriteInt64LittleEndian(bytes, From);
        BinaryPrimitives.WriteInt64LittleEndian(bytes[8..], To);
        BinaryPrimitives.WriteInt64LittleEndian(bytes[16..], Amount);
        BinaryPrimitives.WriteUInt64LittleEndian(bytes[24..], Nonce);
        bytes[MinSize..].Clear();
    }

    /// <summary>Returns whether both accounts exist and the amount is not negative.</summary>
    public bool IsWithin(AccountSettings accounts) =>
        (ulong)From < (ulong)accounts.Count && (ulong)To < (ulong)accounts.Count && Amount >= 0;

    /// <summary>Returns whether the payer can afford the transfer and the payee's balance does not overflow.</summary>
    /// <param name="payer">The payer's balance.</param>
    /// <param name="payee">The payee's balance.</param>
    public bool IsCovered(long payer, long payee) => payer >= Amount && payee <= long.MaxValue - Amount;
}
