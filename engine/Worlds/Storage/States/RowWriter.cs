using Aurigraph.Node.Ledger;
using Aurigraph.Units;

namespace Aurigraph.Storage.States;

/// <summary>Writes any number of rows in bounded memory, without a sync. Only for rows that are not in use yet: a crash may leave some of
/// them. The last ones stay staged until the database's next commit.</summary>
/// <param name="database">The database.</param>
/// <param name="rowSize">Size of a row, bytes.</param>
/// <param name="width">How many numbers an account has.</param>
/// <param name="constants">Those that a simulation has lowered; null for none.</param>
internal sealed class RowWriter(IKeyValueDatabase database, int rowSize, int width, NodeConstants? constants = null)
{
    private const int BytesPerCommit = 128 << 10;

    private readonly int _bytesPerCommit = constants?.Of(NodeConstant.RowCommitBytes, BytesPerCommit) ?? BytesPerCommit;
    private readonly byte[] _key = new byte[AccountKey.Size];
    private readonly byte[] _row = new byte[rowSize];
    private readonly long[] _numbers = new long[width];
    private int _stagedBytes;

    /// <summary>Stages a row, and commits if enough are staged.</summary>
    /// <returns>Bytes written; 0 if the row was only staged.</returns>
    public long Put(byte generation, long account, AccountValue state)
    {
        state.WriteTo(_numbers);
        AccountKey.Write(_key, generation, account);
        AccountRow.Write(_row, account, _numbers);
        database.Put(_key, _row);
        _stagedBytes += _key.Length + _row.Length;
        if (_stagedBytes < _bytesPerCommit)
            return 0;
        _stagedBytes = 0;
        return database.Commit(isSynced: false);
    }
}
