using System.Buffers.Binary;
using Aurigraph.Node.Ledger;
using Aurigraph.Units;

namespace Aurigraph.Storage.States;

/// <summary>The row of an account: its numbers, and filler up to the account size of the scenario. The numbers are the balance, and the
/// window of nonces if they are ordered. The filler stands for data such as a key, a name or a policy. It never changes and does not
/// compress.</summary>
public static class AccountRow
{
    /// <summary>Smallest size of a row without nonces, bytes.</summary>
    public const int MinSize = sizeof(long);

    /// <summary>Largest size of a row, bytes.</summary>
    public const int MaxSize = 1 << 20;

    /// <summary>The size of the rows of some accounts, bytes: a wanted size, unless their numbers need more.</summary>
    public static int SizeOf(AccountSettings accounts, int wanted = 0) => Math.Max(wanted, accounts.Width * sizeof(long));

    /// <summary>Writes a row.</summary>
    /// <param name="row">Takes the row and sets its size; it must have room for the numbers.</param>
    /// <param name="account">The account.</param>
    /// <param name="numbers">Its <see cref="AccountSettings.Width"/> numbers.</param>
    public static void Write(Span<byte> row, long account, params ReadOnlySpan<long> numbers)
    {
        for (int i = 0; i < numbers.Length; i++)
            BinaryPrimitives.WriteInt64LittleEndian(row[(i * sizeof(long))..], numbers[i]);
        Span<byte> rest = row[(numbers.Length * sizeof(long))..];
        ulong word = StableHash.Mix(StableHash.Empty, account);
        for (; rest.Length >= sizeof(ulong); rest = rest[sizeof(ulong)..])
        {
            BinaryPrimitives.WriteUInt64LittleEndian(rest, word);
            word = StableHash.Mix(word, account);
        }
        for (int i = 0; i < rest.Length; i++)
            rest[i] = (byte)(word >> (8 * i));
    }

    /// <summary>Reads the first numbers of a row. An empty row stands for an account with some balance that has used no nonce.</summary>
    public static void Read(ReadOnlySpan<byte> row, Span<long> numbers, long absent = 0)
    {
        for (int i = 0; i < numbers.Length; i++)
            numbers[i] = !row.IsEmpty ? BinaryPrimitives.ReadInt64LittleEndian(row[(i * sizeof(long))..]) : i == 0 ? absent : 0;
    }

    /// <summary>The balance in a row.</summary>
    public static long BalanceOf(ReadOnlySpan<byte> row) => BinaryPrimitives.ReadInt64LittleEndian(row);
}
