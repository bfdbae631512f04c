using Aurigraph.Consensus;
using Aurigraph.Experiment;
using Aurigraph.Node.Ledger;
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
    private readonly BatchEvidence _batches = new(wanted);
    private int? _promised;

    private StorePath LogFolder => path.Child(StorageProvider.LogFolder);

    /// <summary>The protocol version that the folder has promised; 0 if it does not say.</summary>
    private int Promised => _promised ??= VersionsFile.Read(path)?.Promised ?? 0;

    /// <summary>Whether the network is known to take no calls yet. A folder that has agreed on nothing may have been repaired, and may
    /// have kept an archive with calls.</summary>
    private bool PrecedesCalls => Promised is > PeerVersions.Unagreed and < PeerVersions.WithCalls;

    /// <summary>Checks all settings, for a folder that has recorded none.</summary>
    /// <param name="executes">Whether the node executes the entries that it applies.</param>
    /// <exception cref="DataFolderException">The data contradicts one.</exception>
    public void RequireMatch(bool executes)
    {
        LogContents? log = Undamaged(ReadLog);
        StoredState?[] states = [StateOf(StateEngine.RocksDb), StateOf(StateEngine.LevelDb)];
        bool hasBatches = Array.Exists(states, s => s is { HasBatches: true }) || log?.Entries.Any(e => e.Reference is not null) == true;
        if (KnownApplication(hasBatches) is { } application)
            ApplicationChange.Require(path, application, wanted, executes);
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
        var batches = new ArchivedBatches((batch, body) => RequireSize(batch, folder, body));
        var present = SegmentNumbers.In(folder);
        SegmentNumbers left = SegmentFolder.Read(folder, present, known: present, batches, []).Numbers;
        while (batches.Last is null && (left = left.Within(0, left.Last - 1)).Last > 0)
            SegmentFolder.ReadSegment(folder, left, left.Last, batches, []);
        if (batches.Last is var (last, address))
            RequireSignature(last, Read(folder, address));
        return batches;
    }

    /// <summary>The application of the folder; null if nothing tells. The user's own has only calls, so batches from before calls
    /// belong to the built-in one.</summary>
    private string? KnownApplication(bool hasBatches)
    {
        StorePath identity = path.Child(DataFolder.IdentityFile);
        FolderParts parts = identity.IsFile ? NodeIdentity.Parse(identity.ReadText(DataFolder.NoteBytesMax), identity).Parts : default;
        bool hasLostVersions = parts.HasProtocol && Promised == 0;
        bool isFromBeforeCalls = hasBatches && Promised < PeerVersions.WithCalls && !hasLostVersions;
        return parts.Application ?? (isFromBeforeCalls ? "" : null);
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
    /// <param name="checksAccounts">Whether only the transactions tell anything of the number of accounts.</param>
    private void RequireBodies(LogContents log, bool checksAccounts)
    {
        BatchReference[] batches = [.. log.Entries.Select(e => e.Reference).OfType<BatchReference>()];
        foreach (BatchReference batch in batches)
            RequireSize(batch, LogFolder, log.Find(batch.Id)?.Address);
        StoredBody[] bodies = [.. batches.Select(b => log.Find(b.Id)).OfType<StoredBody>().Where(b => b.Address.Length > 0)];
        if (bodies.Length > 0)
            RequireSignature(bodies[^1].Reference, Read(LogFolder, bodies[^1].Address));
        if (!checksAccounts)
            return;
        foreach (StoredBody body in bodies)
            RefuseIf(_batches.AgainstAccounts(Read(LogFolder, body.Address)));
    }

    /// <summary>Calls have their own sizes, so only its body can show that a batch with some is wrong.</summary>
    private void RequireSize(BatchReference batch, StorePath folder, ContentAddress? body)
    {
        if (_batches.HasSizeOfTransfers(batch))
            return;
        if (body is { Length: > 0 } address)
            RefuseIf(_batches.AgainstSize(batch, Read(folder, address)));
        else if (PrecedesCalls)
            throw Refusal(_batches.OtherSize(batch));
    }

    private void RequireSignature(BatchReference batch, byte[] body) =>
        RefuseIf(_batches.AgainstSize(batch, body) ?? _batches.AgainstSignature(body));

    /// <summary>Reads how far the store of an engine has got, and checks its accounts. Null if it has no checkpoint.</summary>
    private StoredState? StateOf(StateEngine of)
    {
        StorePath folder = StorageProvider.StateFolderOf(path, of);
        if (of == StateEngine.Memory || !folder.Child(DatabaseFiles.Current).IsFile)
            return null;
        return Undamaged(() => folder.Machine.InspectDatabase(folder, of, database =>
            DatabaseStateStore.Recover(database, folder) is { } state
                ? new StoredState(state.Applied, RequireAccounts(database, folder), state.Marks.Count > 0)
                : null));
    }

    /// <summary>Returns whether the store says how many accounts there are. Of pages, only a last one that is not full does, and
    /// only if no pages of nonces follow.</summary>
    private bool RequireAccounts(IKeyValueReader database, StorePath folder)
    {
        long? count = (WholeMark.In(database, folder)?.Accounts ?? BalanceMark.In(database, folder)?.Accounts)?.Count;
        long atLeast = 0;
        if (count is null && wanted.Accounts.HasNonces)
        {
            if (!StoredPages.TryVisit(database, wanted.Accounts, (_, _) => { }))
                throw Refusal(_batches.OtherAccounts("the stored balances belong to another number of accounts"));
        }
        else if (count is null)
        {
            database.Visit(PageKey.First, PageKey.End, (key, page) =>
            {
                atLeast = ((long)PageKey.PageOf(key) * AccountPages.Size) + (page.Length / sizeof(long));
                return true;
            });
            count = atLeast % AccountPages.Size == 0 ? null : atLeast;
        }
        if (count is { } known ? known != wanted.Accounts.Count : atLeast > wanted.Accounts.Count)
            throw Refusal(
                _batches.OtherAccounts($"the stored balances belong to {(count is null ? "at least " : "")}{count ?? atLeast} accounts"));
        return count is not null;
    }

    private void RefuseIf(string? contradiction)
    {
        if (contradiction is not null)
            throw Refusal(contradiction);
    }

    private DataFolderException Refusal(string what) => StoredSettings.Refusal(path, what);

    private sealed record StoredState(LogIndex Applied, bool NamesAccounts, bool HasBatches);

    /// <summary>Shows each batch of an archive to a check, and keeps none: an archive may be larger than memory.</summary>
    private sealed class ArchivedBatches(Action<BatchReference, ContentAddress?> check) : IRecordVisitor
    {
        public (BatchReference Batch, ContentAddress Body)? Last { get; private set; }

        public void Visit(RecordKind kind, long segment, ReadOnlySpan<byte> payload, ReadOnlySpan<ContentAddress> contents)
        {
            if (kind != RecordKind.Archived || new RecordReader(payload).Entry(out bool hasBody).Payload is not BatchPayload batch)
                return;
            check(batch.Reference, hasBody ? contents[0] : null);
            if (hasBody && contents[0].Length > 0)
                Last = (batch.Reference, contents[0]);
        }
    }
}
