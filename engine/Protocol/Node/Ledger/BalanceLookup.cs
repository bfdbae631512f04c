using System.Buffers.Binary;

namespace Aurigraph.Node.Ledger;

/// <summary>A look-up of the accounts that a batch refers to and the ledger does not hold in memory.</summary>
/// <param name="serial">Serial number of the look-up, from 1.</param>
/// <param name="accounts">The account numbers in ascending order, without duplicates.</param>
internal sealed class BalanceLookup(long serial, long[] accounts)
{
    /// <summary>Serial number of the look-up, from 1.</summary>
    public long Serial { get; } = serial;

    /// <summary>The account numbers in ascending order, without duplicates.</summary>
    public ReadOnlyMemory<long> Accounts { get; } = accounts;

    /// <summary>The balances, in the same order. Valid once <see cref="IsDone"/>.</summary>
    public Memory<long> Balances { get; } = new long[accounts.Length];

    /// <summary>Whether the store has answered.</summary>
    public bool IsDone { get; set; } = accounts.Length == 0;

    /// <summary>Returns the existing accounts that transactions refer to, in ascending order and without duplicates.</summary>
    /// <param name="content">Concatenated transactions.</param>
    /// <param name="size">Size of one transaction in bytes.</param>
    /// <param name="settings">Defines which accounts exist.</param>
    /// <param name="isHeld">Returns whether the ledger holds an account in memory; such accounts are left out.</param>
    public static long[] AccountsIn(ReadOnlySpan<byte> content, int size, AccountSettings settings, Func<long, bool> isHeld)
    {
        long[] named = new long[2 * (content.Length / size)];
        int count = 0;
        for (int at = 0; at + size <= content.Length; at += size)
        {
            for (int side = 0; side < 2; side++)
            {
                long account = BinaryPrimitives.ReadInt64LittleEndian(content[(at + (side * sizeof(long)))..]);
                if ((ulong)account < (ulong)settings.Count && !isHeld(account))
                    named[count++] = account;
            }
        }
        Array.Sort(named, 0, count);
        int distinct = 0;
        for (int i = 0; i < count; i++)
        {
            if (i == 0 || named[i] != named[i - 1])
                named[distinct++] = named[i];
        }
        return named[..distinct];
    }
}
