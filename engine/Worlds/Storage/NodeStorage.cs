using Aurigraph.Experiment;
using Aurigraph.Node.Agreement;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Membership;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Records;
using Aurigraph.Ordering.Batches;
using Aurigraph.Storage.Archives;
using Aurigraph.Storage.Folders;
using Aurigraph.Storage.Logs;
using Aurigraph.Storage.States;
using Aurigraph.Units;

namespace Aurigraph.Storage;

/// <summary>The open stores of one node. Disposing completes queued writes; later requests get no answer.</summary>
public sealed class NodeStorage : IAsyncDisposable
{
    private static readonly Duration TouchInterval = Duration.FromSeconds(30);

    private readonly DataFolder _folder;
    private readonly NodeStorageSettings _settings;
    private readonly Action<Exception> _failed;
    private readonly DurableLogStore _log;
    private readonly DurableArchive _archive;
    private readonly ITimer _touchTimer;

    // The files that were there when the folder was opened, which made their names durable.
    private bool _foundProtocol;
    private readonly bool _foundSettings;
    private volatile AgreementFiles? _agreement;

    internal NodeStorage(
        DataFolder folder, NodeStorageSettings settings, DurableLogStore log, IStateStore state, DurableArchive archive,
        StorageCounters counters, IReadOnlyList<RecoveryNote> notes, TimeProvider time, Action<Exception> failed)
    {
        (_folder, _log, State, _archive, Counters, RecoveryNotes) = (folder, log, state, archive, counters, notes);
        (_settings, _failed) = (settings, failed);
        _foundProtocol = folder.Path.Child(StorageProvider.ProtocolFile).IsFile;
        _foundSettings = folder.Path.Child(StorageProvider.SettingsFile).IsFile;
        folder.Touch(Parts());
        var interval = folder.Path.Machine.Constants.Of(NodeConstant.IdentityIntervalMs, TouchInterval).ToTimeSpan();
        _touchTimer = time.CreateTimer(_ => Touch(), null, interval, interval);
    }

    /// <summary>The log: hard state, entries, bodies and incarnation.</summary>
    public ILogStore Log => _log;

    /// <summary>The state store.</summary>
    public IStateStore State { get; }

    /// <summary>The committed entries that a slim node archives.</summary>
    public IArchive Archive => _archive;

    /// <summary>Counts of writes, reads and syncs.</summary>
    public StorageCounters Counters { get; }

    /// <summary>What was found and repaired when the stores were opened, for the operator.</summary>
    public IReadOnlyList<RecoveryNote> RecoveryNotes { get; }

    /// <summary>The node that the data belongs to.</summary>
    public NodeIdentity Identity => _folder.Identity;

    /// <summary>The highest durable index in the archive; 0 if there is none.</summary>
    public long ArchiveEnd => _archive.Extent.LastIndex;

    /// <summary>Marks a new folder as belonging to a cluster that is already founded. Call it before the node starts.</summary>
    /// <param name="protocolVersion">The version that the cluster uses.</param>
    /// <exception cref="StoreFailedException">The identity cannot be written.</exception>
    public void PresetFounding(int protocolVersion)
    {
        VersionsFile.Write(_folder.Path, new StoredVersions(protocolVersion, protocolVersion));
        _foundProtocol = true;
        _folder.SaveDiskGeneration(DiskGeneration.Preset);
        _folder.Touch(Parts());
    }

    /// <summary>Whether the log holds the body of a batch, with or without an entry.</summary>
    public bool HasBody(BatchReference batch) => _log.HasBody(batch);

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _touchTimer.DisposeAsync().ConfigureAwait(false);
        await _folder.Path.Machine.RunAsync(Close).ConfigureAwait(false);
    }

    /// <summary>Reads the memory that the state store holds; null with LevelDB, which does not tell. Thread-safe.</summary>
    public StoreMemory? StateMemory() => State is DatabaseStateStore database ? database.Memory : new StoreMemory(0, 0);

    /// <summary>Reads all stored records, and sums them up. It blocks meanwhile.</summary>
    /// <exception cref="StorageException">They cannot be read.</exception>
    public RecordTotals CountRecords() => (State as DatabaseStateStore)?.CountRecords() ?? default;

    /// <summary>Returns the state that the node starts from.</summary>
    /// <exception cref="CorruptStoreException">It is damaged or older than the beginning of the log, or the log lacks the body of a later
    /// entry.</exception>
    public LedgerState RecoverState()
    {
        LedgerState state = State.Recover() ?? LedgerState.Empty;
        if (State.IsDurable)
            MissingParts.RequireStateFor(StorageProvider.StateFolderOf(_folder.Path, _settings.Engine), state.Applied, _log.Begin);
        _log.RequireBodiesAfter(state);
        return state;
    }

    /// <summary>Reads what the node has agreed on with its network. Call it once.</summary>
    /// <param name="newest">The newest protocol version that the node speaks.</param>
    /// <exception cref="DataFolderException">A file cannot be read, or the node has promised a version that it would not speak
    /// now.</exception>
    /// <exception cref="StoreFailedException">The identity cannot be written.</exception>
    public AgreementFiles OpenAgreement(int newest)
    {
        AgreementFiles files = _agreement = new AgreementFiles(_folder.Path, _settings, newest);
        if (files.HasWrittenSettings)
            _folder.Touch(Parts());
        return files;
    }

    /// <summary>Returns what a slim node that receives bodies uses in place of <see cref="Archive"/> and <see cref="State"/>.</summary>
    /// <param name="recovered">The state that the node starts from.</param>
    public ArchiveFeed FeedArchive(LedgerState recovered) => new(_archive, State, recovered);

    private void Close()
    {
        _log.Dispose();
        _archive.Dispose(); // A checkpoint may wait for it.
        (State as IDisposable)?.Dispose();
        if (Parts() != _folder.Identity.Parts)
            Touch();
        _folder.Dispose();
    }

    /// <summary>Without syncs, a power loss may take what was written, so the end of the log is not recorded then. A new file counts
    /// only when its writer says so: the folder shows its name before that is durable.</summary>
    private FolderParts Parts() => new(
        _settings.Sync == SyncMode.Batch ? _log.CommittedTo : default, State.IsDurable,
        _foundProtocol || _agreement is { HasWrittenVersions: true },
        _archive.Extent.LastIndex, _foundSettings || _agreement is { HasWrittenSettings: true })
    {
        Application = _agreement is { HasWrittenSettings: true } && _settings.Ledger is { } ledger
            ? ledger.Application + ledger.Schedule.Encode()
            : Identity.Parts.Application,
    };

    private void Touch()
    {
        try
        {
            _folder.Touch(Parts());
        }
        catch (StoreFailedException failure)
        {
            _failed(failure);
        }
    }
}
