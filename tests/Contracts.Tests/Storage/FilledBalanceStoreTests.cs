using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Transactions;
using Aurigraph.Storage.Audits;
using Aurigraph.Storage.States;

namespace Aurigraph.Contracts.Tests.Storage;

/// <summary>Balances in RocksDB when most accounts exist from the start. This must not change any balance.</summary>
public sealed class FilledBalanceStoreTests : BalanceStoreContract, IDisposable
{
    private const int AtStart = 1_000;
    private readonly StateInFolder _state =
        new(RocksDatabase.Open, new StateStoreSettings { AccountsOnDisk = Accounts, RowSize = 45, RowsAtStart = AtStart });

    protected override IStateStore Store => _state.Store;

    public void Dispose() => _state.Dispose();

    protected override void Restart() => _state.Close();

    [Fact]
    public void Existing_accounts_have_a_row_before_the_first_entry_and_after_a_snapshot()
    {
        var book = new AccountBook(Accounts);
        Checkpoint(1, book, new Transfer(3, 1_299, 50, 0));
        Assert.Equal(AtStart + 1, Rows());
        Stage(book, 333);
        Restore(20);
        Assert.Equal(AtStart + 1, Rows());
        AssertHolds(book);
    }

    [Fact]
    public void A_lookup_that_needs_no_file_reports_zero_blocks_and_not_an_unknown_number()
    {
        DirectoryInfo folder = Directory.CreateTempSubdirectory("aurigraph-lookup-");
        LookupCost cost;
        using (var database = RocksDatabase.Open(folder.FullName, new StateStoreSettings()))
            cost = database.ReadNumbers(new byte[AccountKey.Size], AccountKey.Size, new long[1], absent: -1);
        folder.Delete(recursive: true);

        Assert.Equal(new LookupCost(DataBlocks: 0, OtherBlocks: 0, Bytes: 0), cost);
    }

    [Fact]
    public void A_cached_read_gives_the_right_balance_or_none_and_never_reads_the_disk()
    {
        var book = new AccountBook(Accounts);

        // With a fourth file, a merge in the background could replace the blocks that were just read.
        for (int round = 1; round <= 2; round++)
        {
            Checkpoint(round, book, [.. Enumerable.Range(0, 400 / round).Select(i => new Transfer(i * 3, 1_299 - i, round, 0))]);
            Restart(); // The changes go to a file of their own, and the cache is empty.
        }
        long[] balance = new long[1];
        int misses = 0;
        for (long step = 0; step < Accounts.Count; step++)
        {
            long account = step * 37 % Accounts.Count;
            if (!Store.Balances!.TryReadCached([account], balance))
            {
                misses++;
                Look(account);
                Assert.True(Store.Balances.TryReadCached([account], balance));
            }
            Assert.Equal(book.Balance(account), balance[0]);
        }
        Assert.InRange(misses, 5, 100);
    }

    private long Rows()
    {
        _state.Close();
        using var database = RocksDatabase.Open(_state.Folder, _state.Settings);
        BalanceAudit audit = BalanceAudit.Of(database, _state.Folder)!;
        Assert.Null(audit.Error);
        return audit.Rows;
    }
}
