using System.Buffers.Binary;
using System.Runtime.InteropServices;
using Aurigraph.Node.Ledger;

namespace Aurigraph.Storage.States;

/// <summary>The balances in a snapshot of a database, which holds them in rows or in pages.</summary>
/// <param name="image">The snapshot, which its owner disposes of.</param>
/// <param name="accounts">The number of accounts, and the balance of those that are not stored.</param>
/// <param name="generation">The generation of the valid rows; null for pages.</param>
internal sealed class ImageBalances(IKeyValueReader image, AccountSettings accounts, byte? generation) : IImageAccounts
{
    /// <inheritdoc/>
    public long Length => accounts.Count * sizeof(long);

    /// <inheritdoc/>
    public void Read(long offset, Span<byte> part)
    {
        long first = offset / sizeof(long);
        long end = (offset + part.Length + sizeof(long) - 1) / sizeof(long);
        long[] balances = new long[end - first];
        Array.Fill(balances, accounts.InitialBalance);
        if (generation is { } rows)
            ReadRows(rows, first, balances);
        else
            ReadPages(first, balances);
        if (!BitConverter.IsLittleEndian)
            BinaryPrimitives.ReverseEndianness(balances, balances);
        MemoryMarshal.AsBytes(balances.AsSpan()).Slice((int)(offset % sizeof(long)), part.Length).CopyTo(part);
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        // It holds nothing of its own.
    }

    private void ReadRows(byte rows, long first, long[] balances) =>
        image.Visit(AccountKey.Of(rows, first), AccountKey.Of(rows, first + balances.Length), (key, row) =>
        {
            balances[AccountKey.AccountOf(key) - first] = AccountRow.BalanceOf(row);
            return true;
        });

    private void ReadPages(long first, long[] balances)
    {
        byte[] key = new byte[PageKey.Size];
        for (int done = 0; done < balances.Length;)
        {
            (long page, long skipped) = Math.DivRem(first + done, AccountBook.PageSize);
            int count = (int)Math.Min(AccountBook.PageSize - skipped, balances.Length - done);
            PageKey.Write(key, (int)page);
            if (image.Get(key) is { } stored)
                MemoryMarshal.Cast<byte, long>(stored.AsSpan()).Slice((int)skipped, count).CopyTo(balances.AsSpan(done));
            done += count;
        }
    }
}
