using Aurigraph.Node.Ledger;
using Aurigraph.Units;

namespace Aurigraph.Storage.States;

/// <summary>Stores the balances of an arriving snapshot as rows of a generation that is not in use yet. Only for the writer's
/// thread.</summary>
/// <param name="database">The database of the node.</param>
/// <param name="accounts">The accounts of the network.</param>
/// <param name="rowSize">Size of a row, bytes.</param>
/// <param name="rowsAtStart">How many accounts, the first by number, have a row whatever their balance is.</param>
/// <param name="constants">Those that a simulation has lowered; null for none.</param>
internal sealed class StagedBalances(
    IKeyValueDatabase database, AccountSettings accounts, int rowSize, long rowsAtStart = 0, NodeConstants? constants = null)
{
    private readonly byte[] _cut = new byte[accounts.Width * sizeof(long)];
    private readonly long[] _numbers = new long[accounts.Width];
    private readonly RowWriter _rows = new(database, rowSize, accounts.Width, constants);
    private byte _generation;
    private long _received;
    private long _written;
    private ulong _hash;
    private Int128 _total;

    /// <summary>Stages the next part of the balances.</summary>
    /// <param name="generation">The generation of the new rows.</param>
    /// <param name="offset">Bytes received before this part; 0 starts over.</param>
    /// <param name="balances">The part; it may begin and end within a number.</param>
    /// <returns>Bytes that it has written already, without a sync.</returns>
    public long Add(byte generation, long offset, ReadOnlySpan<byte> balances)
    {
        _written = 0;
        if (offset == 0)
            Begin(generation);
        if (offset != _received)
            throw new ArgumentException($"A part of a snapshot's balances begins at byte {offset}, but {_received} bytes were received.",
                nameof(offset));
        // A part can end within an account, so collect the bytes of each.
        while (!balances.IsEmpty)
        {
            int at = (int)(_received % _cut.Length);
            int taken = Math.Min(_cut.Length - at, balances.Length);
            balances[..taken].CopyTo(_cut.AsSpan(at));
            balances = balances[taken..];
            _received += taken;
            if (_received % _cut.Length == 0)
                Put((_received / _cut.Length) - 1);
        }
        return _written;
    }

    /// <summary>Checks the balances after the last part.</summary>
    /// <param name="folder">The folder of the database, for errors.</param>
    /// <param name="applied">The last entry that the snapshot includes.</param>
    /// <returns>The hash over all balances.</returns>
    /// <exception cref="StorageException">The snapshot does not have the balances of all accounts, or they do not add up to what the
    /// accounts started with.</exception>
    public ulong Complete(string folder, LogIndex applied)
    {
        if (_received != accounts.Words * sizeof(long))
            throw Unfit(
                folder, applied, $"has {_received} bytes of balances, but {accounts.Count} accounts need {accounts.Words * sizeof(long)}");
        if (accounts.ExpectedTotal is { } expected && _total != expected)
            throw Unfit(folder, applied, $"has balances that add up to {_total}, but the accounts started with {expected}");
        _received = 0;
        return _hash;
    }

    private static StorageException Unfit(string folder, LogIndex applied, string what) =>
        new(folder, $"the snapshot up to entry {applied} {what}",
            "Check the node that sent it: its state store is damaged, or it runs another scenario");

    private void Begin(byte generation)
    {
        (_generation, _received, _hash, _total) = (generation, 0, 0, 0);
        database.ClearNow(AccountKey.Of(generation, 0), AccountKey.EndOf(generation));
    }

    private void Put(long account)
    {
        AccountRow.Read(_cut, _numbers);
        var state = AccountValue.Of(_numbers);
        _total += state.Balance;
        if (state == new AccountValue(accounts.InitialBalance) && account >= rowsAtStart)
            return;
        _hash += BalanceHash.Of(accounts, account, state.Balance);
        _written += _rows.Put(_generation, account, state);
    }
}
