using System.Buffers.Binary;
using Aurigraph.Units;

namespace Aurigraph.Storage.States;

/// <summary>The row of an account: its balance, and filler up to the account size of the scenario. The filler stands for data such as a
/// key, a name or a policy. It never changes and does not compress.</summary>
internal static class AccountRow
{
    /// <summary>Smallest size of a row, bytes.</summary>
    public const int MinSize = sizeof(long);

    /// <summary>Largest size of a row, bytes.</summary>
    public const int MaxSize = 1 << 20;

    /// <summary>Writes a row.</summary>
    /// <param name="row">Takes the row and sets its size; at least <see cref="MinSize"/> bytes.</param>
    /// <param name="account">The account.</param>
    /// <param name="balance">Its balance.</param>
    public static void Write(Span<byte> row, long account, long balance)
    {
        BinaryPrimitives.WriteInt64LittleEndian(row, balance);
        Span<byte> rest = row[MinSize..];
        ulong word = StableHash.Mix(StableHash.Empty, account);
        for (; rest.Length >= sizeof(ulong); rest = rest[sizeof(ulong)..])
        {
            BinaryPrimitives.WriteUInt64LittleEndian(rest, word);
            word = StableHash.Mix(word, account);
        }
        for (int i = 0; i < rest.Length; i++)
            rest[i] = (byte)(word >> (8 * i));
    }

    /// <summary>The balance in a row.</summary>
    public static long BalanceOf(ReadOnlySpan<byte> row) => BinaryPrimitives.ReadInt64LittleEndian(row);
}
