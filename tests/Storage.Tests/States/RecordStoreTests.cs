using Aurigraph.Contracts.Tests.Storage;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Records;
using Aurigraph.Storage.States;
using Aurigraph.Units;

namespace Aurigraph.Storage.Tests.States;

/// <summary>Records in a real RocksDB.</summary>
public sealed class RecordStoreTests : IDisposable
{
    private const int ValueBytes = 1_000;

    private static readonly AccountSettings Accounts = new(20_000, 1_000) { HasNonces = true };

    private readonly StateInFolder _state = new(RocksDatabase.Open, new StateStoreSettings
    {
        Application = new StoredApplication(Accounts, true, Genesis: null),
        WholeAccounts = Accounts,
        ReadThreads = 1,
    });

    private readonly Completions _answers = new();
    private readonly SeededGenerator _draws = new(1);
    private readonly Dictionary<string, byte[]> _written = [];

    private IRecordStore Records => _state.Store.Records!;

    public void Dispose() => _state.Dispose();

    [Fact]
    public void Amendments_keep_the_file_of_accounts_until_the_next_whole_checkpoint_and_come_back_with_their_records()
    {
        Whole(1, Opened());
        string[] file = Directory.GetFiles(_state.Folder, "accounts-*");
        Amend(2, new AccountAmendment([0, 19_999], [400, 1_600]), "a");
        Amend(3, new AccountAmendment([0, 8_192], [100, 1_300]), "b");

        _state.Close();
        AccountBook amended = Opened();
        Assert.Equal(file, Directory.GetFiles(_state.Folder, "accounts-*"));
        Assert.Equal((3, 100, 1_300, 1_600),
            (_state.Store.Recover()!.Applied.Value, amended.Balance(0), amended.Balance(8_192), amended.Balance(19_999)));
        Assert.Equal([_written["a"], _written["b"]], Read(LookupRoom.Unlimited, "a", "b"));

        Whole(4, new AccountBook(Accounts));
        Amend(5, new AccountAmendment([1, 2], [999, 1_001]));
        _state.Close();
        Assert.Equal(1_000, Opened().Balance(0));
    }

    [Fact]
    public void An_amended_checkpoint_survives_a_change_of_layout_and_leaves_no_rows_for_a_later_file()
    {
        AccountSettings plain = Accounts with { HasNonces = false };
        StateStoreSettings whole = _state.Settings = _state.Settings with { WholeAccounts = plain };
        Whole(1, new AccountBook(plain));
        Amend(2, new AccountAmendment([0, 1], [400, 1_600]));
        _state.Close();
        _state.Settings = whole with { WholeAccounts = null };
        Assert.Equal(400, Opened(plain).Balance(0));

        _state.Close();
        _state.Settings = whole;
        Whole(3, new AccountBook(plain));
        Amend(4, new AccountAmendment([2, 3], [999, 1_001]));
        _state.Close();
        Assert.Equal(1_000, Opened(plain).Balance(0));
    }

    [Fact]
    public void A_lookup_stops_at_its_room_and_the_other_records_can_be_read_later()
    {
        Whole(1, Opened(), "a", "b", "c", "d");

        byte[]?[] values = Read(new LookupRoom(2 * ValueBytes, ValueBytes), "a", "none", "b", "c", "d");

        Assert.Equal([_written["a"], null, _written["b"]], values[..3]);
        Assert.All(values[3..], value => Assert.Same(LookupRoom.Unread, value));
        Assert.Equal(_written["d"], Records.ReadNow("d"));
    }

    [Theory]
    [InlineData(0, true)]
    [InlineData(10_000_000, false)]
    public void Written_records_are_found_without_the_disk_if_they_have_a_cache(long cacheBytes, bool readsBlocks)
    {
        string[] keys = WriteManyFiles(_state.Settings with { RecordCache = new ByteCount(cacheBytes) });

        Assert.Equal(keys.Select(key => _written[key]), Read(LookupRoom.Unlimited, keys));
        Assert.Equal(readsBlocks, _state.Counters.DataBlocksRead > 0);
    }

    [Fact]
    public void A_store_with_more_files_than_may_be_open_finds_all_records()
    {
        string[] keys = WriteManyFiles(_state.Settings with { OpenFiles = 20 });
        _state.Close();

        Assert.InRange(Directory.GetFiles(_state.Folder, "*.sst").Length, 21, 200);
        Assert.Equal(keys.Select(key => _written[key]), Read(LookupRoom.Unlimited, keys));
    }

    [Fact]
    public void The_room_for_a_snapshot_allows_for_records_that_compress()
    {
        Assert.InRange(Records.StoredShare(new byte[100_000]), 0, 0.05);
        Assert.InRange(Records.StoredShare([.. Enumerable.Range(0, 100).SelectMany(_ => Value())]), 0.99, 1);
    }

    private static LedgerState State(long applied) => new(new LogIndex(applied), 1, []);

    private string[] WriteManyFiles(StateStoreSettings settings)
    {
        _state.Settings = settings with { WriteBuffer = new ByteCount(64_000), IsSynced = false };
        string[] keys = [.. Enumerable.Range(0, 5_000).Select(number => $"{number:0000}")];
        Whole(1, Opened());
        foreach (string[] part in keys.Chunk(100))
            Amend(2, new AccountAmendment([], []), part);
        return keys;
    }

    private byte[] Value() => [.. Enumerable.Range(0, ValueBytes).Select(_ => (byte)_draws.NextInt64(256))];

    private AccountBook Opened(AccountSettings? accounts = null)
    {
        var book = new AccountBook(accounts ?? Accounts);
        _state.Store.ReadAccounts(book);
        return book;
    }

    private void Prepare(string[] keys) => Records.Prepare(new RecordChanges(keys, [.. keys.Select(key => _written[key] = Value())]));

    private void Whole(int applied, AccountBook book, params string[] keys)
    {
        Prepare(keys);
        _state.Store.Whole!.Checkpoint(State(applied), book.Freeze(), _answers, applied);
        Assert.Equal(applied, _answers.Next());
    }

    private void Amend(int applied, AccountAmendment accounts, params string[] keys)
    {
        Prepare(keys);
        _state.Store.Whole!.Amend(State(applied), accounts, _answers, applied);
        Assert.Equal(applied, _answers.Next());
    }

    private byte[]?[] Read(LookupRoom room, params string[] keys)
    {
        byte[]?[] values = new byte[]?[keys.Length];
        Records.Read(keys, values, room, _answers, "read", batches: 1);
        Assert.Equal("read", _answers.Next());
        return values;
    }
}
