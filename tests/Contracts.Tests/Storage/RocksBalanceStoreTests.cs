using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Transactions;
using Aurigraph.Storage;
using Aurigraph.Storage.States;

namespace Aurigraph.Contracts.Tests.Storage;

/// <summary>Runs the contract of balance stores on RocksDB, and tests what goes beyond it.</summary>
public sealed class RocksBalanceStoreTests : BalanceStoreContract, IDisposable
{
    private readonly StateInFolder _state = new(RocksDatabase.Open, new StateStoreSettings { AccountsOnDisk = Accounts, RowSize = 45 });

    protected override IStateStore Store => _state.Store;

    public void Dispose() => _state.Dispose();

    protected override void Restart() => _state.Close();

    [Fact]
    public void A_node_can_switch_between_balances_in_memory_and_on_disk()
    {
        var book = new AccountBook(Accounts);
        Checkpoint(1, book, new Transfer(0, 1_299, 50, 0), new Transfer(513, 2, 1, 0));
        for (int i = 0; i < 3; i++)
        {
            _state.Close();
            _state.Settings = _state.Settings with { AccountsOnDisk = null };
            var inMemory = new AccountBook(Accounts);
            Store.ReadAccounts(inMemory);
            Assert.Equal(book.Hash, inMemory.Hash);
            _state.Close();
            _state.Settings = _state.Settings with { AccountsOnDisk = Accounts };
            AssertHolds(book);
            Checkpoint(2 + i, book, new Transfer(4, 5 + i, 3, 0));
        }
    }

    [Fact]
    public void Balances_of_a_different_number_of_accounts_are_refused_and_left_unchanged()
    {
        var book = new AccountBook(Accounts);
        Checkpoint(1, book, new Transfer(0, 1, 50, 0));
        _state.Close();
        _state.Settings = _state.Settings with { AccountsOnDisk = Accounts with { Count = 5_000 } };
        StorageException refused = Assert.Throws<StorageException>(() => Store);
        Assert.Contains("1300 accounts that started with 100, but the scenario has 5000", refused.Message, StringComparison.Ordinal);
        _state.Settings = _state.Settings with { AccountsOnDisk = Accounts };
        AssertHolds(book);
    }

    [Fact]
    public void Every_reader_reports_a_damaged_table_file_as_damage()
    {
        var book = new AccountBook(Accounts);
        Checkpoint(1, book, [.. Enumerable.Range(0, 600).Select(i => new Transfer(i, 600 + i, 5, 0))]);
        _state.Close();
        using (var database = RocksDatabase.Open(_state.Folder, _state.Settings))
            database.Merge();
        DamageTables();
        Assert.Throws<CorruptStoreException>(() => LookedUpOrRead(lookUp: true));
        _state.Close();
        _state.Settings = _state.Settings with { AccountsOnDisk = null };
        CorruptStoreException found = Assert.Throws<CorruptStoreException>(() => LookedUpOrRead(lookUp: false));
        Assert.Contains("the state store is damaged", found.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Look_ups_and_their_file_reads_are_counted()
    {
        Checkpoint(1, new AccountBook(Accounts), [.. Enumerable.Range(0, 600).Select(i => new Transfer(i, 600 + i, 5, 0))]);
        _state.Close();
        using (var database = RocksDatabase.Open(_state.Folder, _state.Settings))
            database.Merge();
        long before = _state.Counters.Lookups;
        AssertHolds(BookAfter());
        Assert.Equal(Accounts.Count, _state.Counters.Lookups - before);
        Assert.InRange(_state.Counters.DataBlocksRead, 5, 60);
        Assert.InRange(_state.Counters.BlockBytesRead, 20_000, 200_000);
        long blocks = _state.Counters.DataBlocksRead;
        AssertHolds(BookAfter());
        Assert.Equal(blocks, _state.Counters.DataBlocksRead);
    }

    private static AccountBook BookAfter()
    {
        var book = new AccountBook(Accounts);
        for (int i = 0; i < 600; i++)
            book.Apply(new Transfer(i, 600 + i, 5, 0));
        return book;
    }

    private void LookedUpOrRead(bool lookUp)
    {
        if (!lookUp)
        {
            Store.ReadAccounts(new AccountBook(Accounts));
            return;
        }
        Store.Balances!.Read(new long[] { 3, 700 }, new long[2], new Completions(), new object());
        Assert.True(SpinWait.SpinUntil(() => _state.Failure is not null, Stuck.After));
        throw _state.Failure!;
    }

    private void DamageTables()
    {
        foreach (string table in Directory.GetFiles(_state.Folder, "*.sst"))
        {
            byte[] bytes = File.ReadAllBytes(table);
            for (int i = 100; i < bytes.Length / 2; i++)
                bytes[i] ^= 0x5A;
            File.WriteAllBytes(table, bytes);
        }
    }
}
