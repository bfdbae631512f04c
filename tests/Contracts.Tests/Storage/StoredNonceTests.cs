using Aurigraph.Node.Ledger;
using Aurigraph.Storage.States;
using Aurigraph.Units;

namespace Aurigraph.Contracts.Tests.Storage;

/// <summary>Ordered nonces in the real databases.</summary>
public sealed class StoredNonceTests
{
    private static readonly AccountSettings Accounts = new(1_300, 100) { HasNonces = true };
    private static readonly long[] Named = [0, 511, 512, 700, 1_299];

    // Account 511 has used a nonce without paying, account 512 was only paid, and account 700 has its initial row.
    private static readonly AccountValue[] Values =
        [new(90, new(7, 5)), new(100, new(0, 1)), new(111), new(100), new(99, new(ulong.MaxValue, ulong.MaxValue))];

    private readonly Completions _answers = new();

    [Fact]
    public void RocksDb_keeps_them_through_every_change_of_the_layout() => ConvertAll(RocksDatabase.Open);

    [Requires(typeof(InstalledLevelDb))]
    public void LevelDb_keeps_them_through_every_change_of_the_layout() => ConvertAll(LevelDatabase.Open);

    private void ConvertAll(Func<string, StateStoreSettings, IKeyValueDatabase> open)
    {
        StateStoreSettings pages = new() { RowsAtStart = 1_000, RowSize = 60 };
        StateStoreSettings rows = pages with { AccountsOnDisk = Accounts }, whole = pages with { WholeAccounts = Accounts };
        using var state = new StateInFolder(open, rows);
        int[] written = [4, 0, 2, 1];
        ulong hash = written.Aggregate(0UL, (sum, i) => sum + BalanceHash.Of(Accounts, Named[i], Values[i].Balance));
        var changes = new BalanceChanges([.. written.Select(i => Named[i])], [.. written.SelectMany(i => NumbersOf(Values[i]))], hash);
        state.Store.Balances!.Checkpoint(new LedgerState(new LogIndex(1), 1, []), changes, 0, _answers, "written");
        Assert.Equal("written", _answers.Next());

        foreach (StateStoreSettings layout in (StateStoreSettings[])[rows, pages, whole, pages, rows, whole, rows])
        {
            state.Close();
            state.Settings = layout;
            Assert.Equal(Values, Read(state));
        }
    }

    private static long[] NumbersOf(AccountValue value) => [value.Balance, (long)value.Nonces.Highest, (long)value.Nonces.Marks];

    private AccountValue[] Read(StateInFolder state)
    {
        if (state.Store.Balances is { } rows)
        {
            long[] numbers = new long[Named.Length * Accounts.Width];
            rows.Read(Named, numbers, _answers, "read");
            Assert.Equal("read", _answers.Next());
            return [.. numbers.Chunk(Accounts.Width).Select(one => AccountValue.Of(one))];
        }
        var book = new AccountBook(Accounts);
        state.Store.ReadAccounts(book);
        return [.. Named.Select(book.Read)];
    }
}
