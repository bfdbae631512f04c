namespace Aurigraph.Storage.States;

/// <summary>The rows of the accounts that exist before anything was applied. They belong to generation 0.</summary>
/// <param name="Count">How many accounts, the first by number, have a row; at least 1.</param>
/// <param name="Balance">The balance of each.</param>
/// <param name="RowSize">Size of a row, bytes.</param>
public sealed record InitialRows(long Count, long Balance, int RowSize)
{
    /// <summary>Passes on the key and the value of each row, in the order of the keys. They are valid only during the call.</summary>
    public void Visit(Action<ReadOnlySpan<byte>, ReadOnlySpan<byte>> visit)
    {
        (byte[] key, byte[] row) = (new byte[AccountKey.Size], new byte[RowSize]);
        for (long account = 0; account < Count; account++)
        {
            AccountKey.Write(key, 0, account);
            AccountRow.Write(row, account, Balance);
            visit(key, row);
        }
    }
}
