using System.Buffers.Binary;
using System.Runtime.InteropServices;
using Aurigraph.Node.Ledger;

namespace Aurigraph.Storage.States;

/// <summary>The accounts in a snapshot of a database, which holds them in rows or in pages.</summary>
/// <param name="image">The snapshot, which its owner disposes of.</param>
/// <param name="accounts">The number of accounts, and the balance of those that are not stored.</param>
/// <param name="generation">The generation of the valid rows; null for pages.</param>
internal sealed class ImageBalances(IKeyValueReader image, AccountSettings accounts, byte? generation) : IImageAccounts
{
    /// <inheritdoc/>
    public long Length => accounts.Words * sizeof(long);

    /// <inheritdoc/>
    public void Read(long offset, Span<byte> part)
    {
        // Rows are read whole.
        int width = generation is null ? 1 : accounts.Width, unit = width * sizeof(long);
        long first = offset / unit, end = (offset + part.Length + unit - 1) / unit;
        long[] numbers = new long[(end - first) * width];
        if (generation is { } rows)
            ReadRows(rows, first, end, numbers);
        else
            StoredPages.Read(image, accounts, first, numbers);
        if (!BitConverter.IsLittleEndian)
            BinaryPrimitives.ReverseEndianness(numbers, numbers);
        MemoryMarshal.AsBytes(numbers.AsSpan()).Slice((int)(offset % unit), part.Length).CopyTo(part);
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        // It holds nothing of its own.
    }

    private void ReadRows(byte rows, long first, long end, long[] numbers)
    {
        int width = accounts.Width;
        for (int at = 0; at < numbers.Length; at += width)
            numbers[at] = accounts.InitialBalance;
        image.Visit(AccountKey.Of(rows, first), AccountKey.Of(rows, end), (key, row) =>
        {
            AccountRow.Read(row, numbers.AsSpan((int)(AccountKey.AccountOf(key) - first) * width, width));
            return true;
        });
    }
}
