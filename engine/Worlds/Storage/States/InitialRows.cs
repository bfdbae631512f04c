namespace Aurigraph.Storage.States;

/// <summary>The rows of the accounts that exist before anything was applied. They belong to generation 0.</summary>
/// <param name="Count">How many accounts, the first by number, have a row; at least 1.</param>
/// <param name="Balance">The balance of each.</param>
/// <param name="RowSize">Size of a row, bytes.</param>
/// <param name="Width">How many numbers an account has. Those after its balance are 0.</param>
public sealed record InitialRows(long Count, long Balance, int RowSize, int Width = 1)
{
    /// <summary>Passes on the key and the value of each row, in the order of the keys. They are valid only during the call.</summary>
    public void Visit(Action<ReadOnlySpan<byte>, ReadOnlySpan<byte>> visit) => Visit(0, Count, visit);

    /// <summary>The same for the accounts from one up to another, which is not visited.</summary>
    public void Visit(long first, long end, Action<ReadOnlySpan<byte>, ReadOnlySpan<byte>> visit)
    {
        (byte[] key, byte[] row) = (new byte[AccountKey.Size], new byte[RowSize]);
        long[] numbers = [Balance, .. new long[Width - 1]];
        for (long account = first; account < end; account++)
        {
            AccountKey.Write(key, 0, account);
            AccountRow.Write(row, account, numbers);
            visit(key, row);
        }
    }
}
