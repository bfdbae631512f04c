using System.Buffers.Binary;
using Aurigraph.Experiment;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Records;
using Aurigraph.Simulation.Crashes;
using Aurigraph.Simulation.Files;
using Aurigraph.Storage;
using Aurigraph.Storage.States;
using Aurigraph.Units;
using static Aurigraph.Simulation.Exercises.BrokenContractException;

namespace Aurigraph.Simulation.Exercises;

/// <summary>Gives a state store drawn checkpoints, snapshots and changes of its layout, and compares it with a <see cref="PlainState"/>
/// after each. A snapshot may be abandoned or wrong, and must then leave the old state.</summary>
/// <param name="bench">An empty bench.</param>
/// <param name="draws">Chooses the steps.</param>
internal sealed class StateExercise(StoreBench bench, SeededGenerator draws)
{
    private const int Rounds = 8;

    /// <summary>The counters leave out the removals of ranges. The removals for one snapshot take fewer bytes than this.</summary>
    private const int RemovalBytesMax = 250;

    private readonly bool _hasRecords = draws.Chance(0.6);
    private PlainState _plain =
        PlainState.First(new AccountSettings(draws.OneOf(2, 9, 40, 64, 130, 512, 530), 1_000) { HasNonces = draws.Chance(0.5) });

    private AccountLayout _layout;

    // The accounts that must have a row, in the layout that has rows.
    private SortedSet<long> _rows = [];

    private IStateStore Store => bench.Storage.State;

    private AccountSettings Accounts => _plain.Accounts;

    private IEnumerable<long> Existing => Enumerable.Range(0, (int)bench.Settings.State.RowsAtStart).Select(account => (long)account);

    private long[] Changed => _plain.ChangedSince(PlainState.First(Accounts));

    /// <summary>Runs the exercise.</summary>
    /// <exception cref="BrokenContractException">The store is wrong.</exception>
    public void Run()
    {
        var state = new StateStoreSettings
        {
            Application = new StoredApplication(Accounts, _hasRecords, Genesis: null),
            RowsAtStart = draws.OneOf(0, 1, Math.Min(40, Accounts.Count)),
            RowSize = draws.OneOf(8, 19, 32),
            ReadThreads = draws.OneOf(1, 3),
            RecordCache = new ByteCount(draws.OneOf(0, 2_000, 100_000)),
        };
        bench.Settings = bench.Settings with { Engine = StateEngine.RocksDb, State = state };
        Start();
        for (int round = 0; round < Rounds; round++)
        {
            draws.OneOf<Action>(Checkpoint, Checkpoint, Snapshot, Snapshot, WrongSnapshot, Restart)();
            Check();
        }
        IStateStore closed = Store;
        KeepImage();
        bench.Stop();
        Require(closed.Balances?.TryReadCached([0], new long[Accounts.Width]) != true, "the store reads a balance after it has closed");
        if (_plain.Applied > 0)
            LoseRow();
    }

    /// <summary>An image shows its state whatever is written later. The store must close it if the sender of a snapshot does not.</summary>
    private void KeepImage()
    {
        if (StoredStateAudit.ImageOf(Store) is not { } image)
            return;
        byte[] due = [.. _plain.BalanceBytes(_layout), .. _plain.RecordBytes()];
        draws.OneOf<Action>(Checkpoint, Snapshot)();
        Require(StoredStateAudit.Read(image, image.Length - due.Length, due.Length).Span.SequenceEqual(due), "an image has changed");
        if (draws.Chance(0.5))
            return;
        image.Dispose();
        image.Dispose();
        Require(StoredStateAudit.Read(image, 0, 1).IsEmpty, "an image is read after it was closed");
    }

    /// <summary>The database may lose or change a row without noticing. The store must not take the rest for its state.</summary>
    private void LoseRow()
    {
        bench.Step("damage to a row of the database");
        using (var database = JournalDatabase.Open(bench.Folder.Child("state")))
        {
            // The first byte of a key says what the row holds: a page, a record, or the state that a whole checkpoint belongs to.
            RowChange[] rows = Array.FindAll(JournalDatabase.Read(bench.Folder.Child("state")).AsChanges(), row =>
                row.Key[0] == 'r' || (row.Key[0] == 's' && _layout == AccountLayout.Whole) || (row.Key[0] == 'p' && HasBalances(row)));
            if (rows.Length == 0)
                return;
            (_, byte[] key, byte[] value) = draws.OneOf(rows);
            if (key[0] != 'p')
                database.Remove(key);
            else if (draws.Chance(0.5))
                database.Put(key, [(byte)~value[0], .. value[1..]]);
            else
                Shorten(database, key, value);
            database.Commit(isSynced: true);
        }
        StorageException? refusal = bench.Try(() =>
        {
            Read(Accounts);
            new StoredStateAudit(Store, bench.Settings.State, Accounts, draws).WrongImage(_plain.Hash);
        });
        Require(refusal is CorruptStoreException, "the store does not report the damage");
    }

    /// <summary>A page of the wrong size must also stop its conversion to another layout.</summary>
    private void Shorten(JournalDatabase database, byte[] key, byte[] page)
    {
        database.Put(key, page.AsSpan(sizeof(long)));
        Use(draws.OneOf(Enum.GetValues<AccountLayout>()), Accounts);
    }

    /// <summary>Nonces have no total that could show a change. Only the checksums of the database cover them.</summary>
    private bool HasBalances(RowChange page) =>
        new AccountPages(Accounts).StartOf(BinaryPrimitives.ReadInt32BigEndian(page.Key.AsSpan(1))) < Accounts.Count;

    private void Start()
    {
        AccountLayout before = _layout;
        Use(_layout = draws.Chance(0.4) ? _layout : draws.OneOf(Enum.GetValues<AccountLayout>()), Accounts);
        bench.Start();
        _rows = _plain.Applied == 0 ? [.. Existing] : before == AccountLayout.Rows ? _rows : [.. Changed];
        if (_layout != AccountLayout.Rows)
            RequireBook(Read(Accounts));
        Check();
    }

    private void Use(AccountLayout layout, AccountSettings accounts)
    {
        bench.Step($"{accounts.Count} accounts as {layout.ToString().ToLowerInvariant()}");
        bench.Settings = bench.Settings with { State = bench.Settings.State.With(layout, accounts) };
    }

    private AccountBook Read(AccountSettings accounts)
    {
        var book = new AccountBook(accounts);
        if (Store.Balances is null)
            Store.ReadAccounts(book);
        return book;
    }

    private void RequireBook(AccountBook book) => Require(
        book.Hash == _plain.Hash && _plain.Balances.Index().All(one => book.Read(one.Index) == AccountValue.Of(_plain.Of(one.Index))),
        "the store loads other accounts than it was given");

    private void Restart()
    {
        bench.Process.HoldsRequests = true;
        if (draws.Chance(0.5))
            AskForCheckpoint();
        else if (draws.Chance(0.5))
            AskForSnapshot();
        else
            Abandon();
        bench.End();
        bench.Replies.Take();
        if (_plain.Applied > 0 && _layout != AccountLayout.Pages && draws.Chance(0.5))
            RefuseOtherAccounts();
        Start();
    }

    /// <summary>Rows and whole checkpoints name their accounts. That is the last guard if a folder has no record of its settings.</summary>
    private void RefuseOtherAccounts()
    {
        AccountSettings other = draws.Chance(0.5) ? Accounts with { Count = Accounts.Count + 1 } : Accounts with { InitialBalance = 7 };
        Use(_layout == AccountLayout.Whole ? _layout : draws.OneOf(Enum.GetValues<AccountLayout>()), other);
        Require(bench.Try(() => Read(other)) is { } and not CorruptStoreException, "another set of accounts is not refused properly");
    }

    private void Checkpoint()
    {
        StorageCounters counters = bench.Storage.Counters;
        long uncounted = bench.Files.BytesWritten - counters.BytesWritten;
        (long syncs, long counted) = (bench.Process.Nanoseconds, counters.Syncs);
        AskForCheckpoint();
        Require(bench.Replies.Take() == 1, "the store does not confirm a checkpoint once");
        Require(bench.Files.BytesWritten - counters.BytesWritten == uncounted, "the store miscounts the bytes of a checkpoint");
        (syncs, counted) = (bench.Process.Nanoseconds - syncs, counters.Syncs - counted);
        // A whole checkpoint also syncs each piece of its file, and the write that names the file. The counters leave that write out.
        long pieceBytes = sizeof(long) * bench.Constants.Of(NodeConstant.AccountBlockWords, long.MaxValue)
            * bench.Constants.Of(NodeConstant.AccountBlocksPerSync, long.MaxValue);
        long due = 1 + (_layout == AccountLayout.Whole ? ((Accounts.Words * sizeof(long)) + pieceBytes - 1) / pieceBytes : 0);
        Require(bench.IsSynced ? counted == due && syncs >= due && syncs <= due + 1 : syncs + counted == 0,
            $"a checkpoint takes {syncs} syncs, and counts {counted}");
    }

    private void AskForCheckpoint()
    {
        bench.Step("a checkpoint");
        (PlainState before, _plain) = (_plain, _plain.Next(draws, _hasRecords));
        string[] keys = [.. PlainState.Keys.Where(key => before.Records.GetValueOrDefault(key) != _plain.Records.GetValueOrDefault(key))];
        if (keys.Length > 0)
            Store.Records!.Prepare(new RecordChanges(keys, [.. keys.Select(key => _plain.Records.GetValueOrDefault(key))]));
        Store.Checkpoint(_plain.Ledger, before, _plain, bench.Replies);
        _rows.UnionWith(_plain.ChangedSince(before));
    }

    private void Snapshot()
    {
        StorageCounters counters = bench.Storage.Counters;
        long uncounted = bench.Files.BytesWritten - counters.BytesWritten;
        AccountBook book = AskForSnapshot();
        Require(bench.Replies.Take() == 1, "the store does not confirm a snapshot once");
        Require(bench.Files.BytesWritten - counters.BytesWritten - uncounted <= RemovalBytesMax, "the store miscounts a snapshot");
        RequireBook(_layout == AccountLayout.Whole ? book : _plain.ToBook());
    }

    private AccountBook AskForSnapshot()
    {
        if (draws.Chance(0.4))
            Abandon();
        bench.Step("a snapshot");
        // A snapshot may also bring a balance back to where it began.
        PlainState basis = draws.Chance(0.5) ? _plain : PlainState.First(Accounts) with { Applied = _plain.Applied };
        _plain = basis.Next(draws, _hasRecords);
        _rows = [.. Existing, .. Changed];
        return Restore(_plain, _plain.BalanceBytes(_layout), _plain.RecordBytes());
    }

    private void Abandon()
    {
        bench.Step("a part of a snapshot");
        PlainState other = _plain.Next(draws, _hasRecords).Next(draws, _hasRecords);
        (byte[] balances, byte[] records) = (other.BalanceBytes(_layout), other.RecordBytes());
        Stage(balances[..draws.OneOf(balances.Length, draws.Between(1, balances.Length))], records[..draws.Between(0, records.Length)]);
    }

    private void WrongSnapshot()
    {
        PlainState next = _plain.Next(draws, _hasRecords);
        (byte[] balances, byte[] records) = (next.BalanceBytes(_layout), next.RecordBytes());
        if (records.Length > 0 && draws.Chance(0.6))
            records = draws.OneOf<byte[]>([.. records, 1], [.. records[..^1], (byte)~records[^1]], [0, 0, .. records[2..]]);
        else if (Store.Staging is not null)
            balances = draws.OneOf<byte[]>([(byte)~balances[0], .. balances[1..]], balances[..^1]);
        else
            return;
        bench.Step("a damaged snapshot");
        Exception? refusal = Thrown<Exception>(() => Restore(next, balances, records));
        Require(refusal is StorageException or InvariantException,
            $"the store does not refuse the snapshot as damaged: {refusal?.Message}");
        bench.Replies.Take();
        bench.Crash();
        Start();
    }

    /// <summary>Returns the book into which a whole checkpoint is loaded.</summary>
    private AccountBook Restore(PlainState next, byte[] balances, byte[] records)
    {
        Stage(balances, records);
        var book = new AccountBook(Accounts);
        if (Store.Balances is { } rows)
            rows.Restore(next.Ledger, bench.Replies, next);
        else if (Store.Whole is { } whole)
            whole.Restore(next.Ledger, book, bench.Replies, next);
        else
            Store.Restore(next.Ledger, next.ToBook(), 0, bench.Replies, next);
        return book;
    }

    /// <summary>The parts begin and end anywhere.</summary>
    private void Stage(byte[] balances, byte[] records)
    {
        InParts(balances, (offset, part) => Store.Staging?.Stage(offset, part));
        InParts(records, (offset, part) => Store.Records!.Stage(offset, part));
    }

    private void InParts(byte[] bytes, Action<long, ReadOnlyMemory<byte>> stage)
    {
        bool wasHolding = bench.Process.HoldsRequests;
        bench.Process.HoldsRequests = true;
        for (int offset = 0, length; offset < bytes.Length; offset += length)
        {
            length = Math.Min(bytes.Length - offset, draws.Between(1, bytes.Length));
            stage(offset, bytes.AsMemory(offset, length));
        }
        if (wasHolding)
            return;
        bool waits = Store.AwaitStaged(0, bench.Replies, this);
        Require(waits == (_hasRecords || _layout != AccountLayout.Pages) && bench.Replies.Take() == 0,
            "the store takes more parts without waiting for the disk");
        bench.Process.RunHeld();
        Require(bench.Replies.Take() == (waits ? 1 : 0), "the store does not confirm the staged parts once");
    }

    private void Check()
    {
        Require((Store.Recover()?.Applied.Value ?? 0) == _plain.Applied, $"the stored state does not end at entry {_plain.Applied}");
        Require(bench.Storage.CountRecords() == _plain.Ledger.Records, "the store has other records than it was given");
        IEnumerable<MemoryFile> files = ((MemoryFolder)bench.Data.Entries["state"]).Entries
            .Where(file => file.Key.StartsWith("accounts-", StringComparison.Ordinal)).Select(file => (MemoryFile)file.Value);
        Require(!bench.IsSynced || !files.Any(file => file.IsCached), "a whole checkpoint stays in the page cache");
        Require(files.Count() == (_layout == AccountLayout.Whole && _plain.Applied > 0 ? 1 : 0),
            "the store has the wrong files of accounts");
        var audit = new StoredStateAudit(Store, bench.Settings.State, Accounts, draws);
        RequireNo(audit.Leftovers(bench.Folder, _layout == AccountLayout.Rows ? _rows : null));
        RequireLookups();
        if (draws.Chance(0.5))
            RequireNo(audit.WrongImage(_plain.Hash));
        Require(!bench.Process.HasOpenImages, "the store keeps an image of its database");
        foreach (MemoryFile file in files)
            file.IsCached = false;
    }

    private void RequireLookups()
    {
        (long lookups, int replies) = (bench.Storage.Counters.Lookups, 0);
        bench.Process.HoldsRequests = true;
        long[] accounts = [.. Enumerable.Range(0, Store.Balances is null ? 0 : (int)Accounts.Count).Select(account => (long)account)];
        (long[] balances, byte[]?[] values) = (new long[accounts.Length * Accounts.Width], new byte[]?[PlainState.Keys.Length]);
        long[] due = _plain.Words(AccountLayout.Rows);
        if (Store.Balances is { } rows)
        {
            rows.Read(accounts, balances, bench.Replies, this, draws.OneOf(1, 8));
            long[] few = accounts[^Math.Min(accounts.Length, draws.OneOf(1, 16, 17))..];
            long[] cached = new long[few.Length * Accounts.Width];
            bool isRead = rows.TryReadCached(few, cached);
            Require(few.Length <= 16 ? isRead && due.EndsWith(cached) : !isRead, "cached balances are read wrongly");
            (lookups, replies) = (lookups + accounts.Length + (isRead ? few.Length : 0), 1);
            Require(rows.Hash == _plain.Hash, "the rows have the wrong hash");
        }
        Store.Records?.Read(PlainState.Keys, values, bench.Replies, this, 1);
        bench.Process.RunHeld();
        Require(bench.Replies.Take() == replies + (_hasRecords ? 1 : 0), "the store does not answer each lookup once");
        Require(bench.Storage.Counters.Lookups == lookups + (_hasRecords ? values.Length : 0), "the store miscounts its lookups");
        bool areRecordsRight = PlainState.Keys.Zip(values).All(read =>
            _plain.Records.TryGetValue(read.First, out byte[]? value) ? read.Second?.SequenceEqual(value) == true : read.Second is null);
        Require(due.StartsWith(balances) && areRecordsRight, "a lookup gives a wrong balance or record");
    }
}
