using Aurigraph.Applications;
using Aurigraph.Applications.Records;
using Aurigraph.Contracts.Tests.Storage;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Transactions;
using Aurigraph.Storage.Audits;
using Aurigraph.Storage.Machines;
using Aurigraph.Storage.States;
using Aurigraph.Storage.Tests.Given;
using Aurigraph.Units;

namespace Aurigraph.Storage.Tests.States;

/// <summary>The total that a store checks is the one that the application's set-up has written.</summary>
public sealed class SetUpGainTests : IDisposable
{
    /// <summary>The set-up empties one account, so the total is 99,000.</summary>
    private static readonly AccountSettings Accounts = new(100, 1_000) { SetUpGain = null };

    private readonly TemporaryFolder _folder = new();
    private readonly Completions _answers = new();
    private readonly Emptying _application = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("rows")]
    [InlineData("pages")]
    [InlineData("whole")]
    public async Task A_store_that_has_not_recorded_its_total_learns_it_without_a_second_set_up(string layout)
    {
        // Release 0.5.0 writes the same folder.
        await using (NodeStorage storage = Open(layout, Accounts with { KeepsTotal = false }))
            Pay(storage, lost: 0);
        Assert.Empty(Verify(layout).Damage);

        await Open(layout, Accounts).DisposeAsync();

        Assert.Empty(Verify(layout).Damage);
        await using NodeStorage converted = Open("pages", Accounts);
        AccountBook book = BookOf(converted);
        Assert.Equal((99_000, 7, 1), ((long?)book.Settings.ExpectedTotal, book.Balance(1), _application.SetUps));
    }

    [Theory]
    [InlineData("rows")]
    [InlineData("pages")]
    public async Task Balances_that_differ_from_the_total_of_the_set_up_are_damage(string layout)
    {
        await using (NodeStorage storage = Open(layout, Accounts))
            Pay(storage, lost: 1);

        Assert.EndsWith("add up to 98999, but the accounts started with 99000", Assert.Single(Verify(layout).Damage).Problem.What);
        await using NodeStorage reopened = Open("pages", Accounts);
        Assert.Contains("add up to 98999", Assert.Throws<CorruptStoreException>(() => BookOf(reopened)).Message);
    }

    [Fact]
    public async Task Nonces_in_a_whole_checkpoint_do_not_count_as_balances()
    {
        AccountSettings ordered = Accounts with { HasNonces = true }, unrecorded = ordered with { KeepsTotal = false };
        await using (NodeStorage storage = Open("whole", unrecorded))
            BookOf(storage, unrecorded);

        await using NodeStorage reopened = Open("whole", ordered);

        Assert.Equal(99_000, (long?)BookOf(reopened, ordered).Settings.ExpectedTotal);
    }

    private static AccountBook BookOf(NodeStorage storage, AccountSettings? accounts = null)
    {
        var book = new AccountBook(accounts ?? Accounts);
        storage.State.ReadAccounts(book);
        return book;
    }

    /// <summary>Writes a checkpoint in which account 0 has paid 7 to the empty account, and has lost some more.</summary>
    private void Pay(NodeStorage storage, long lost)
    {
        bool hasRows = storage.State.Balances is not null;
        AccountBook book = hasRows ? new AccountBook(Accounts) : BookOf(storage, Accounts with { KeepsTotal = false });
        book.Load(0, [Accounts.InitialBalance - lost, 0]);
        Assert.True(book.Apply(new Transfer(0, 1, 7, 1)));
        // Entry 0 needs no log.
        LedgerState state = storage.RecoverState();
        if (storage.State.Balances is { } rows)
            rows.Checkpoint(state, new BalanceChanges([0, 1], [book.Balance(0), book.Balance(1)], book.Hash), 1, _answers, "done");
        else if (storage.State.Whole is { } whole)
            whole.Checkpoint(state, book.Freeze(), _answers, "done");
        else
            storage.State.Checkpoint(state, book.TakeChanges(), 1, _answers, "done");
        Assert.Equal("done", _answers.Next());
    }

    private NodeStorage Open(string layout, AccountSettings accounts) =>
        StorageProvider.Open(LocalMachine.At(_folder.Path), SettingsOf(layout, accounts), failure => throw failure, TimeProvider.System);

    private FolderVerdict Verify(string layout) => FolderVerification.Run(_folder.Path, SettingsOf(layout, Accounts), Accounts);

    private NodeStorageSettings SettingsOf(string layout, AccountSettings accounts) => new()
    {
        Cluster = "net",
        Node = NodeId.Validator(1),
        SegmentSize = new ByteCount(65_536),
        State = new StateStoreSettings
        {
            AccountsOnDisk = layout == "rows" ? accounts : null,
            WholeAccounts = layout == "whole" ? accounts : null,
            Application = new StoredApplication(accounts, HasRecords: false, new Genesis(_application, accounts.Count, Records: 0)),
        },
    };

    private sealed class Emptying : IApplication
    {
        public int SetUps { get; private set; }

        public string Name => "emptying";

        public int Version => 1;

        public IReadOnlyList<string> Kinds => ["none"];

        public void SetUp(InitialState state)
        {
            SetUps++;
            state.Set(1, 5);
            state.Set(1, 0);
        }

        public void Generate(TransactionDraft draft) => throw new NotSupportedException();

        public bool Execute(Transaction transaction, AccountValues values) => throw new NotSupportedException();

        public bool InvariantHolds(Transaction transaction, AccountValues before, AccountValues after) => true;
    }
}
