using Aurigraph.Consensus;
using Aurigraph.Experiment;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Transactions;
using Aurigraph.Ordering.Batches;
using Aurigraph.Storage.Logs;
using Aurigraph.Storage.Records;
using Aurigraph.Storage.Segments;
using Aurigraph.Storage.States;
using Aurigraph.Storage.States.Whole;
using Aurigraph.Units;

namespace Aurigraph.Storage.Folders;

/// <summary>Looks in the log, the archive and the state of a folder for what contradicts some settings. Changes none of them.</summary>
/// <param name="path">The data folder, locked.</param>
/// <param name="wanted">The settings.</param>
/// <param name="engine">The engine that the node is to run with.</param>
internal sealed class SettingsEvidence(StorePath path, LedgerSettings wanted, StateEngine engine)
{
    private bool? _mayHaveCalls;

    private StorePath LogFolder => path.Child(StorageProvider.LogFolder);

    private bool MayHaveCalls => _mayHaveCalls ??= VersionsFile.Read(path)?.Promised >= PeerVersions.WithCalls;

    /// <summary>Checks all settings, for a folder that has recorded none.</summary>
    /// <exception cref="DataFolderException">The data contradicts one.</exception>
    public void RequireMatch()
    {
        LogContents? log = Undamaged(ReadLog);
        StoredState?[] states = [StateOf(StateEngine.RocksDb), StateOf(StateEngine.LevelDb)];
        if (!MayHaveCalls && (states.Any(state => state is not null) || log?.Entries.Any(entry => entry.Reference is not null) == true))
            StoredSettings.RequireApplication(path, stored: "", wanted.Application);
        if (log is not null)
        {
            RequireProtocol(log);
            RequireState(log);
            RequireBodies(log, checksAccounts: !Array.Exists(states, s => s is { NamesAccounts: true }));
        }
        Undamaged(ReadArchive);
    }

    /// <summary>Checks that the engine has the state that the log builds on. A node may change its engine while its log is whole.</summary>
    /// <exception cref="DataFolderException">Only another engine has it.</exception>
    public void RequireState()
    {
        if (Undamaged(ReadLog) is { } log)
            RequireState(log);
    }

    /// <summary>Damaged data is no evidence. Opening or verifying the folder comes next, and names the damage with its remedy.</summary>
    private static T? Undamaged<T>(Func<T?> read)
        where T : class
    {
        try
        {
            return read();
        }
        catch (CorruptStoreException)
        {
            return null;
        }
    }

    private static byte[] Read(StorePath folder, in ContentAddress address)
    {
        StorePath segment = folder.Child(Segment.NameOf(address.Segment));
        using IFile file = segment.Open(FileUse.Read);
        return address.Read(file, segment);
    }

    private LogContents ReadLog()
    {
        var contents = new LogContents();
        SegmentFolder.Read(LogFolder, contents, []);
        contents.Complete(LogFolder);
        return contents;
    }

    /// <summary>All batches of an archive have the same settings, so its last segment with a body is enough.</summary>
    private ArchivedBatches ReadArchive()
    {
        StorePath folder = path.Child(StorageProvider.ArchiveFolder);
        var batches = new ArchivedBatches(batch => RequireSize(batch, log: null));
        var present = SegmentNumbers.In(folder);
        SegmentNumbers left = SegmentFolder.Read(folder, present, known: present, batches, []).Numbers;
        while (batches.Last is null && (left = left.Within(0, left.Last - 1)).Last > 0)
            SegmentFolder.ReadSegment(folder, left, left.Last, batches, []);
        if (batches.Last is { } last)
            RequireSignature(Read(folder, last));
        return batches;
    }

    private void RequireProtocol(LogContents log)
    {
        if (log.State is { } state && OrderingProtocols.OfState(state.Number) is { Name: var name } && name != wanted.Protocol.Name)
            throw Refusal($"the log was written with `consensus.protocol: {name}`, but the scenario has `{wanted.Protocol.Name}`");
    }

    private void RequireState(LogContents log)
    {
        if (log.Begin is not { Index: var begin } || StateOf(engine)?.Applied >= begin)
            return;
        foreach (StateEngine other in (StateEngine[])[StateEngine.RocksDb, StateEngine.LevelDb])
        {
            if (other != engine && StateOf(other)?.Applied >= begin)
                throw new DataFolderException(FolderError.OtherSettings, path,
                    $"the log begins after entry {begin}, and the state up to there was stored with "
                    + $"`storage.engine: {StoredSettings.NameOf(other)}`, but the scenario has `{StoredSettings.NameOf(engine)}`",
                    "Use that engine. To change it, replace one validator at a time, while the others commit");
        }
    }

    /// <summary>Checks the batches of a log against the settings.</summary>
    /// <param name="log">The log.</param>
    /// <param name="checksAccounts">Whether only the transfers tell anything of the number of accounts. The endpoints admit none with an
    /// account that does not exist.</param>
    private void RequireBodies(LogContents log, bool checksAccounts)
    {
        BatchReference[] batches = [.. log.Entries.Select(e => e.Reference).OfType<BatchReference>()];
        foreach (BatchReference batch in batches)
            RequireSize(batch, log);
        StoredBody[] bodies = [.. batches.Select(b => log.Find(b.Id)).OfType<StoredBody>().Where(b => b.Address.Length > 0)];
        if (bodies.Length > 0)
            RequireSignature(Read(LogFolder, bodies[^1].Address));
        if (!checksAccounts)
            return;
        foreach (StoredBody body in bodies)
            RequireAccounts(Read(LogFolder, body.Address));
    }

    /// <summary>Calls have their own sizes, so only its body can show that a batch with some is wrong.</summary>
    private bool FitsWithCalls(BatchReference batch, LogContents? log) => MayHaveCalls
        && (log?.Find(batch.Id) is not { Address.Length: > 0 } body
            || new TransactionRanges(Read(LogFolder, body.Address), (int)wanted.TransactionBytes).Measure() == (batch.Count, batch.Bytes));

    private void RequireSize(BatchReference batch, LogContents? log)
    {
        if (batch.Bytes != batch.Count * wanted.TransactionBytes && !FitsWithCalls(batch, log))
            throw Refusal($"the stored transactions have {batch.Bytes / batch.Count} bytes each, but `workload.transactionSize: "
                + $"{wanted.TransactionSize}B` and `crypto.scheme: {wanted.Scheme}` make {wanted.TransactionBytes}");
    }

    private void RequireSignature(byte[] body)
    {
        if (new TransactionRanges(body, (int)wanted.TransactionBytes).Measure().Bytes != body.Length)
            throw Refusal($"the stored transactions do not have the size of `workload.transactionSize: {wanted.TransactionSize}B`");
        if (wanted.IsSigned is { } isSigned && !isSigned(body.AsMemory(0, Call.LengthOfFirst(body, (int)wanted.TransactionBytes))))
            throw Refusal($"the stored transactions were not signed with `crypto.scheme: {wanted.Scheme}` and `seed: {wanted.Seed}`");
    }

    private void RequireAccounts(byte[] body)
    {
        foreach (Range range in new TransactionRanges(body, (int)wanted.TransactionBytes))
        {
            var transfer = Transfer.Read(body.AsSpan(range));
            long highest = Math.Max(transfer.From, transfer.To);
            if (highest >= wanted.Accounts.Count)
                throw OtherAccounts($"the log has a transfer of account {highest}");
        }
    }

    /// <summary>Reads how far the store of an engine has got, and checks its accounts. Null if it has no checkpoint.</summary>
    private StoredState? StateOf(StateEngine of)
    {
        StorePath folder = StorageProvider.StateFolderOf(path, of);
        if (of == StateEngine.Memory || !folder.Child(DatabaseFiles.Current).IsFile)
            return null;
        return Undamaged(() => folder.Machine.InspectDatabase(folder, of, database =>
            DatabaseStateStore.Recover(database, folder) is { } state
                ? new StoredState(state.Applied, RequireAccounts(database, folder))
                : null));
    }

    /// <summary>Returns whether the store says how many accounts there are. Of pages, only a last one that is not full does.</summary>
    private bool RequireAccounts(IKeyValueReader database, StorePath folder)
    {
        long? count = (WholeMark.In(database, folder)?.Accounts ?? BalanceMark.In(database, folder)?.Accounts)?.Count;
        long atLeast = 0;
        if (count is null)
        {
            database.Visit(PageKey.First, PageKey.End, (key, page) =>
            {
                atLeast = ((long)PageKey.PageOf(key) * AccountBook.PageSize) + (page.Length / sizeof(long));
                return true;
            });
            count = atLeast % AccountBook.PageSize == 0 ? null : atLeast;
        }
        if (count is { } known ? known != wanted.Accounts.Count : atLeast > wanted.Accounts.Count)
            throw OtherAccounts($"the stored balances belong to {(count is null ? "at least " : "")}{count ?? atLeast} accounts");
        return count is not null;
    }

    private DataFolderException OtherAccounts(string found) =>
        Refusal($"{found}, but the scenario has `workload.accounts.count: {wanted.Accounts.Count}`");

    private DataFolderException Refusal(string what) => StoredSettings.Refusal(path, what);

    private sealed record StoredState(LogIndex Applied, bool NamesAccounts);

    /// <summary>Shows each batch of an archive to a check, and keeps none: an archive may be larger than memory.</summary>
    private sealed class ArchivedBatches(Action<BatchReference> check) : IRecordVisitor
    {
        public ContentAddress? Last { get; private set; }

        public void Visit(RecordKind kind, long segment, ReadOnlySpan<byte> payload, ReadOnlySpan<ContentAddress> contents)
        {
            if (kind != RecordKind.Archived || new RecordReader(payload).Entry(out bool hasBody).Payload is not BatchPayload batch)
                return;
            check(batch.Reference);
            if (hasBody && contents[0].Length > 0)
                Last = contents[0];
        }
    }
}
