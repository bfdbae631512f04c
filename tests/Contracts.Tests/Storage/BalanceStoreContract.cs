using Akka.Actor;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Transactions;
using Aurigraph.Units;

namespace Aurigraph.Contracts.Tests.Storage;

/// <summary>The contract of every store that looks balances up on disk.</summary>
public abstract class BalanceStoreContract
{
    protected static readonly AccountSettings Accounts = new(1_300, 100);
    private readonly Completions _answers = new();

    /// <summary>The open store.</summary>
    protected abstract IStateStore Store { get; }

    /// <summary>Closes the store and opens it again.</summary>
    protected abstract void Restart();

    private IBalanceStore Balances => Store.Balances!;

    [Fact]
    public void An_account_that_was_never_written_has_the_initial_balance()
    {
        Assert.Null(Store.Recover());
        AssertHolds(new AccountBook(Accounts));
    }

    [Fact]
    public void Changed_balances_are_restored_with_their_state_after_a_restart()
    {
        var book = new AccountBook(Accounts);
        for (int i = 1; i <= 10; i++)
            Checkpoint(i, book, new Transfer(i * 17 % 1_300, i * 131 % 1_300, 5, 0), new Transfer(3, i, 2, 0));
        AssertHolds(book);
        Restart();
        Assert.Equal(new LogIndex(10), Store.Recover()!.Applied);
        AssertHolds(book);
    }

    [Fact]
    public void Every_look_up_after_a_completed_checkpoint_sees_it()
    {
        var book = new AccountBook(Accounts);
        for (int i = 1; i <= 30; i++)
        {
            Checkpoint(i, book, new Transfer(7, 8, 1, 0));
            Assert.Equal([100 - i, 100 + i], Look(7, 8));
        }
    }

    [Fact]
    public void Each_of_many_look_ups_is_answered()
    {
        long[] accounts = [.. Enumerable.Range(0, 700).Select(i => (long)i)];
        long[][] balances = new long[100][];
        for (int i = 0; i < balances.Length; i++)
            Balances.Read(accounts, balances[i] = new long[accounts.Length], _answers, i);
        Assert.Equal(Enumerable.Range(0, 100), Enumerable.Range(0, 100).Select(_ => (int)_answers.Next()).Order());
        Assert.All(balances, b => Assert.All(b, x => Assert.Equal(100, x)));
    }

    [Fact]
    public void An_empty_store_has_no_image() => Assert.Null(Image());

    [Fact]
    public void An_image_is_immutable_and_has_the_format_of_a_node_with_balances_in_memory()
    {
        var book = new AccountBook(Accounts);
        Checkpoint(1, book, new Transfer(0, 1_299, 50, 0), new Transfer(600, 601, 9, 0));
        byte[] expected = LedgerStateCodec.Write(State(1), book);
        using IStateImage image = Image()!;
        Checkpoint(2, book, new Transfer(0, 1_299, 50, 0));
        Assert.Equal(new LogIndex(1), image.State.Applied);
        Assert.Equal(expected, BytesOf(image, 997));
        Assert.Equal(expected, BytesOf(image, 100_000));
    }

    [Fact]
    public void A_snapshot_from_a_node_with_balances_in_memory_replaces_the_whole_state()
    {
        Checkpoint(1, new AccountBook(Accounts), new Transfer(0, 1_299, 50, 0));
        var sent = new AccountBook(Accounts);
        sent.Apply(new Transfer(600, 601, 9, 0));
        Stage(sent, 333);
        Restore(20);
        AssertHolds(sent);
        Restart();
        Assert.Equal(new LogIndex(20), Store.Recover()!.Applied);
        AssertHolds(sent);
        Checkpoint(21, sent, new Transfer(5, 6, 7, 0));
        Restart();
        AssertHolds(sent);
    }

    [Fact]
    public void A_node_with_balances_in_memory_reads_a_snapshot_from_one_with_balances_on_disk()
    {
        var book = new AccountBook(Accounts);
        Checkpoint(1, book, new Transfer(0, 1_299, 50, 0), new Transfer(17, 16, 1, 0));
        using IStateImage image = Image()!;
        (LedgerState state, AccountBook read) = LedgerStateCodec.Read(BytesOf(image, 1_001), Accounts);
        Assert.Equal((new LogIndex(1), book.Hash), (state.Applied, read.Hash));
    }

    [Fact]
    public void A_staged_snapshot_is_invisible_until_it_is_installed_and_a_restart_drops_it()
    {
        var book = new AccountBook(Accounts);
        Checkpoint(1, book, new Transfer(0, 1, 50, 0));
        var sent = new AccountBook(Accounts);
        sent.Apply(new Transfer(2, 3, 9, 0));
        Stage(sent, 1_000);
        AssertHolds(book);
        Checkpoint(2, book, new Transfer(4, 5, 1, 0));
        Restart();
        AssertHolds(book);
        Assert.Equal(new LogIndex(2), Store.Recover()!.Applied);
    }

    [Fact]
    public void A_restarted_snapshot_keeps_nothing_of_the_first_attempt()
    {
        var givenUp = new AccountBook(Accounts);
        givenUp.Apply(new Transfer(0, 1, 50, 0));
        Balances.Stage(0, BytesOf(givenUp).AsMemory(0, 5_001));
        var sent = new AccountBook(Accounts);
        sent.Apply(new Transfer(2, 3, 9, 0));
        Stage(sent, 5_000);
        Restore(3);
        AssertHolds(sent);
    }

    [Fact]
    public void Any_number_of_snapshots_can_follow_each_other()
    {
        var sent = new AccountBook(Accounts);
        for (int i = 1; i <= 300; i++)
        {
            sent.Apply(new Transfer(i, i + 1, 3, 0));
            Stage(sent, 20_000);
            Restore(i);
        }
        AssertHolds(sent);
        Restart();
        AssertHolds(sent);
    }

    protected static LedgerState State(long applied) =>
        new(new LogIndex(applied), (ulong)applied * 31, [new OriginMark(NodeId.Business(1), 2, applied)]) { Term = new Term(1) };

    private static byte[] BytesOf(AccountBook book) => LedgerStateCodec.Write(State(1), book)[^(int)(Accounts.Count * sizeof(long))..];

    protected void Checkpoint(long applied, AccountBook book, params Transfer[] transfers)
    {
        var changed = new SortedSet<long>();
        foreach (Transfer transfer in transfers)
        {
            Assert.True(book.Apply(transfer));
            changed.UnionWith([transfer.From, transfer.To]);
        }
        var changes = new BalanceChanges([.. changed], [.. changed.Select(book.Balance)], book.Hash);
        Ask((to, done) => Balances.Checkpoint(State(applied), changes, 100, to, done));
    }

    protected void AssertHolds(AccountBook expected)
    {
        long[] all = [.. Enumerable.Range(0, (int)Accounts.Count).Select(i => (long)i)];
        Assert.Equal(all.Select(expected.Balance), Look(all));
        Assert.Equal(expected.Hash, Balances.Hash);
    }

    protected long[] Look(params long[] accounts)
    {
        long[] balances = new long[accounts.Length];
        Ask((to, done) => Balances.Read(accounts, balances, to, done));
        return balances;
    }

    protected void Stage(AccountBook book, int part)
    {
        byte[] bytes = BytesOf(book);
        for (int at = 0; at < bytes.Length; at += part)
            Balances.Stage(at, bytes.AsMemory(at, Math.Min(part, bytes.Length - at)));
    }

    protected void Restore(long applied) => Ask((to, done) => Balances.Restore(State(applied), to, done));

    private IStateImage? Image()
    {
        Balances.TakeImage(_answers, image => new Taken(image));
        return ((Taken)_answers.Next()).Image;
    }

    private byte[] BytesOf(IStateImage image, int part)
    {
        byte[] bytes = new byte[image.Length];
        for (int at = 0; at < bytes.Length; at += part)
        {
            image.Read(at, Math.Min(part, bytes.Length - at), _answers, read => read);
            ((ReadOnlyMemory<byte>)_answers.Next()).CopyTo(bytes.AsMemory(at));
        }
        return bytes;
    }

    private void Ask(Action<IActorRef, object> what)
    {
        object token = new();
        what(_answers, token);
        Assert.Same(token, _answers.Next());
    }

    private sealed record Taken(IStateImage? Image);
}
