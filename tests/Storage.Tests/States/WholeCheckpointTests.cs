using Aurigraph.Contracts.Tests.Storage;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Transactions;
using Aurigraph.Storage.Folders;
using Aurigraph.Storage.Machines;
using Aurigraph.Storage.States;
using Aurigraph.Storage.Tests.Given;
using Aurigraph.Units;

namespace Aurigraph.Storage.Tests.States;

public sealed class WholeCheckpointTests : IDisposable
{
    /// <summary>Two pieces of a file without nonces, and a short last block.</summary>
    private static readonly AccountSettings Plain = new(300_001, 1_000);
    private static readonly AccountSettings Ordered = Plain with { HasNonces = true };

    private readonly StateInFolder _state = new(RocksDatabase.Open, new StateStoreSettings { WholeAccounts = Ordered });
    private readonly Completions _answers = new();
    private readonly SeededGenerator _draws = new(1);
    private ulong _nonce;

    private string[] Files => Directory.GetFiles(_state.Folder, "accounts-*");

    public void Dispose() => _state.Dispose();

    [Fact]
    public void A_checkpoint_holds_the_accounts_of_its_beginning_although_transfers_go_on()
    {
        AccountBook book = Opened(Ordered);
        for (int round = 1; round <= 4; round++)
        {
            Transfer last = Pay(book, 1_000);
            ulong hash = book.Hash;
            FrozenAccounts frozen = book.Freeze();
            Transfer later = Pay(book, 1);
            _state.Store.Whole!.Checkpoint(State(round), frozen, _answers, round);
            do
                Pay(book, 100);
            while (_answers.Waiting == 0 && _state.Failure is null);
            Assert.Equal(round, _answers.Next());
            Assert.Single(Files);
            AccountBook stored = Reopened(Ordered);
            Assert.Equal((hash, round), (stored.Hash, _state.Store.Recover()!.Applied.Value));
            Assert.Equal((NonceStatus.Used, NonceStatus.New), (stored.UseNonce(last), stored.UseNonce(later)));
        }
    }

    [Fact]
    public void A_checkpoint_that_is_not_completed_leaves_the_last_one()
    {
        AccountBook book = Opened(Ordered);
        ulong hash = Checkpoint(book, 1);
        byte[] whole = File.ReadAllBytes(Files[0]);
        _state.Close();
        File.WriteAllBytes(Path.Combine(_state.Folder, "accounts-2"), whole[..100_000]);
        Assert.Equal((hash, 1), (Opened(Ordered).Hash, _state.Store.Recover()!.Applied.Value));
        Assert.Single(Files);
    }

    [Theory]
    [InlineData("flipped")]
    [InlineData("short")]
    [InlineData("missing")]
    public void A_damaged_file_is_refused_by_name(string damage)
    {
        Checkpoint(Opened(Ordered), 1);
        _state.Close();
        string file = Files[0];
        byte[] bytes = File.ReadAllBytes(file);
        bytes[^10] ^= 1;
        File.WriteAllBytes(file, damage == "short" ? bytes[..100_000] : bytes);
        if (damage == "missing")
            File.Delete(file);
        Assert.Equal(file, Assert.Throws<CorruptStoreException>(() => Opened(Ordered)).File);
    }

    [Fact]
    public void Balances_survive_every_change_of_layout()
    {
        var whole = new StateStoreSettings { WholeAccounts = Plain };
        _state.Settings = new StateStoreSettings();
        AccountBook book = Opened(Plain);
        Pay(book, 1_000);
        _state.Store.Checkpoint(State(1), book.TakeChanges(), 1, _answers, 1);
        _answers.Next();

        _state.Settings = whole;
        Assert.Equal(book.Hash, (book = Reopened(Plain)).Hash);
        Assert.Single(Files);
        ulong hash = Checkpoint(book, 2);
        _state.Settings = new StateStoreSettings();
        Assert.Equal(hash, Reopened(Plain).Hash);
        Assert.Empty(Files);

        _state.Settings = whole;
        hash = Checkpoint(Reopened(Plain), 3);
        _state.Close();
        _state.Settings = new StateStoreSettings { AccountsOnDisk = Plain };
        Assert.Equal(hash, _state.Store.Balances!.Hash);
        _state.Settings = whole;
        Assert.Equal((hash, 3), (Reopened(Plain).Hash, _state.Store.Recover()!.Applied.Value));
    }

    [Fact]
    public void A_snapshot_carries_balances_and_nonces_although_the_sender_replaces_its_checkpoint()
    {
        AccountBook book = Opened(Ordered);
        Transfer paid = Pay(book, 1);
        ulong hash = Checkpoint(book, 1);
        _state.Store.Whole!.TakeImage(_answers, image => image!);
        using var image = (IStateImage)_answers.Next();
        Checkpoint(book, 2);

        using var receiver = new StateInFolder(RocksDatabase.Open, _state.Settings);
        long head = image.Length - (Ordered.Words * sizeof(long));
        receiver.Store.Whole!.Stage(0, new byte[9]);
        for (long at = head; at < image.Length; at += 250_001)
        {
            image.Read(at, (int)Math.Min(250_001, image.Length - at), _answers, bytes => bytes);
            receiver.Store.Whole!.Stage(at - head, (ReadOnlyMemory<byte>)_answers.Next());
        }
        var restored = new AccountBook(Ordered);
        Pay(restored, 1_000);
        receiver.Store.Whole!.Restore(image.State, restored, _answers, "restored");
        Assert.Equal("restored", _answers.Next());
        Assert.Equal((hash, NonceStatus.Used), (restored.Hash, restored.UseNonce(paid)));
        receiver.Close();
        var again = new AccountBook(Ordered);
        receiver.Store.ReadAccounts(again);
        Assert.Equal((hash, 1), (again.Hash, receiver.Store.Recover()!.Applied.Value));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_data_folder_keeps_the_rule_for_nonces_that_it_began_with(bool isOrdered)
    {
        using var folder = new TemporaryFolder();
        DataFolder Open(bool ordered) =>
            DataFolder.Open(LocalMachine.At(folder.Path), "net", NodeId.Validator(1), null, TimeProvider.System, ordered);
        Open(isOrdered).Dispose();
        Assert.Equal(FolderError.OtherNonces, Assert.Throws<DataFolderException>(() => Open(!isOrdered)).Error);
        Open(isOrdered).Dispose();
    }

    private static LedgerState State(long applied) => new(new LogIndex(applied), 1, []);

    private AccountBook Opened(AccountSettings accounts)
    {
        var book = new AccountBook(accounts);
        _state.Store.ReadAccounts(book);
        return book;
    }

    private AccountBook Reopened(AccountSettings accounts)
    {
        _state.Close();
        return Opened(accounts);
    }

    private ulong Checkpoint(AccountBook book, int applied)
    {
        Pay(book, 1_000);
        _state.Store.Whole!.Checkpoint(State(applied), book.Freeze(), _answers, applied);
        Assert.Equal(applied, _answers.Next());
        return book.Hash;
    }

    /// <summary>Applies random transfers and returns the last.</summary>
    private Transfer Pay(AccountBook book, int count)
    {
        Transfer transfer = default;
        for (int i = 0; i < count; i++)
        {
            transfer = new Transfer(_draws.NextInt64(Plain.Count), _draws.NextInt64(Plain.Count), 1 + _draws.NextInt64(9), ++_nonce);
            if (book.Settings.HasNonces)
                book.UseNonce(transfer);
            book.Apply(transfer);
        }
        return transfer;
    }
}
