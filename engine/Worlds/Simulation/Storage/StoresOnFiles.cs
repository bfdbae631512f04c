using Aurigraph.Experiment;
using Aurigraph.Experiment.Faults;
using Aurigraph.Node;
using Aurigraph.Node.Agreement;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Simulation.Crashes;
using Aurigraph.Simulation.Files;
using Aurigraph.Simulation.Ledgers;
using Aurigraph.Simulation.Network;
using Aurigraph.Simulation.Peers;
using Aurigraph.Simulation.World;
using Aurigraph.Storage;
using Aurigraph.Storage.Archives;
using Aurigraph.Storage.Folders;
using Aurigraph.Storage.Machines;
using Aurigraph.Units;
using Aurigraph.Worlds;

namespace Aurigraph.Simulation.Storage;

/// <summary>Runs a live node's stores on files in memory, for <c>simulation.detail: full</c>.</summary>
internal sealed partial class StoresOnFiles : INodeStores
{
    private readonly SimulatedNode _node;
    private readonly NodeSettings _settings;
    private readonly FullDetail _world;
    private readonly ModelledTimes _times;
    private readonly SeededGenerator _generator;
    private readonly Action _diskFailed;
    private readonly MemoryDisk _disk = new();
    private readonly DurabilityAudit _audit;
    private SimulatedProcess _process;
    private NodeStorage? _storage;
    private AgreementFiles? _files;
    private ArchiveFeed? _feed;
    private StoredLog _lastLog = new(null, []);
    private int _processes;

    // Unless the scenario asks for a founding, the cluster exists when the run begins.
    private bool _needsPreset;

    // The operator keeps a backup until the node has started from its copy, and copies it again if the power fails before that.
    private MemoryFolder? _backup;

    /// <summary>Creates an empty disk.</summary>
    /// <param name="node">The node.</param>
    /// <param name="settings">Its settings.</param>
    /// <param name="hardware">Gives the stores their times.</param>
    /// <param name="world">What the nodes of the world share.</param>
    /// <param name="generator">The node's source of randomness.</param>
    /// <param name="diskFailed">Called when a fault of the disk has stopped the stores.</param>
    public StoresOnFiles(
        SimulatedNode node, NodeSettings settings, StoreHardware hardware, FullDetail world, SeededGenerator generator, Action diskFailed)
    {
        (_node, _world, _times, _generator, _diskFailed) = (node, world, new ModelledTimes(hardware), generator, diskFailed);
        _settings = LedgerSetup.WithLedger(settings, Experiment);
        NodeStorageSettings stored = LedgerSetup.StorageOf(Experiment, node.Container.Definition, _settings) with
        {
            Bodies = LentBytes.NewPool(),
        };
        // The model of lookups has the threads, so each lookup reaches it in one piece.
        Settings = stored with { SegmentSize = Experiment.Simulation.SegmentSize, State = stored.State with { ReadThreads = 1 } };
        (_audit, ArchiveAudit) = (new DurabilityAudit(node.Id, world.Actors), new ArchiveAudit(node.Id, world));
        (_process, _needsPreset) = (NewProcess(), !Experiment.Simulation.Founding);
    }

    /// <inheritdoc/>
    public ILogStore Log => _storage!.Log;

    /// <inheritdoc/>
    public IStateStore State => _feed ?? _storage!.State;

    /// <inheritdoc/>
    public IArchive Archive => _feed ?? _storage!.Archive;

    /// <inheritdoc/>
    public StoredLog Durable => _node.IsUp && Log.Recover().State is { } log ? new StoredLog(log.LogBegin, log.Entries) : _lastLog;

    /// <inheritdoc/>
    public long UnarchivedBytes => _storage?.Log.Unarchived!.Extent.Bytes ?? 0;

    /// <inheritdoc/>
    public long ArchivedBytes => _times.ArchivedBytes;

    /// <inheritdoc/>
    public List<DiskRequests> Errors => _disk.Errors;

    /// <summary>The settings of the stores.</summary>
    public NodeStorageSettings Settings { get; }

    /// <summary>The node's data folder.</summary>
    public StorePath Folder => _process.At($"/data/{_node.Id}");

    /// <summary>The stores of a running node.</summary>
    public NodeStorage Storage => _storage!;

    /// <inheritdoc cref="ProcessFiles.OpenFiles"/>
    public IEnumerable<MemoryFile> OpenFiles => ((ProcessFiles)_process.Files).OpenFiles;

    /// <summary>The archive of a running node that keeps one; otherwise null.</summary>
    public ArchiveFeed? Feed => _node.IsUp ? _feed : null;

    /// <summary>The trail of the node's latest start; null before the first.</summary>
    public LedgerTrail? Trail => _files?.Trail;

    /// <summary>Checks the archive.</summary>
    public ArchiveAudit ArchiveAudit { get; }

    /// <inheritdoc cref="DurabilityAudit.Owed"/>
    public Acknowledged Owed => _audit.Owed;

    /// <summary>Whether the node has started, and has not crashed since.</summary>
    public bool IsOpen => _audit.IsOpen;

    /// <summary>The archive of open stores; null if they keep none, or are not open.</summary>
    public ArchiveFeed? OpenArchive => IsOpen ? _feed : null;

    /// <summary>Whether the latest start has found the file with the protocol versions.</summary>
    public bool HasFoundProtocol { get; private set; }

    /// <inheritdoc cref="SimulatedNode.NewestVersion"/>
    public int NewestVersion => _node.NewestVersion;

    private ExperimentDefinition Experiment => _world.Experiment;

    /// <inheritdoc/>
    public void SetRoom(long diskBytes, long freeBytes) => (_disk.Bytes, _disk.FreeBytes) = (diskBytes, freeBytes);

    /// <inheritdoc/>
    public string? Open()
    {
        _process = NewProcess();
        try
        {
            _process.Faults.Expose(OpenFolder);
        }
        catch (Exception refusal) when (refusal is StorageException or IOException)
        {
            _process.Kill(isInMidWrite: false);
            return OnRefused(refusal) ? Open() : refusal.Message;
        }
        OnStarted();
        HasFoundProtocol = Folder.Child("protocol").IsFile;
        _world.Note(_audit.OnOpened(_storage!, _files!, Folder.Child("settings").IsFile));
        if (_feed is not null && !IsForeign)
            ArchiveAudit.OnOpened(_feed, _storage!.ArchiveEnd, State.Recover()?.Applied ?? LogIndex.Zero);
        _lastLog = Log.Recover().State is { } log ? new StoredLog(log.LogBegin, log.Entries) : new StoredLog(null, []);
        if (_feed is not null)
            StartRetention(_feed);
        return null;
    }

    /// <inheritdoc/>
    public (NodeSettings Settings, NodePorts Ports) Complete(NodeSettings settings, NodePorts ports)
    {
        if (settings.IsValidator)
            BodyReportingLog.ReportFound(_storage!, State.Recover()?.Applied ?? LogIndex.Zero, settings.Self, _world.Recorder);
        NodePorts own = ports with
        {
            Log = new BodyReportingLog(new TimedLog(_audit.Log, _times), settings.Self, ports.Probe, _world.Actors),
            Probe = _feed is null ? ports.Probe : new ProbeChain(ports.Probe, IsForeign ? _feed : new ProbeChain(_feed, ArchiveAudit)),
            Peers = ports.Peers! with { Folder = _audit.Files, Archive = _feed is null ? null : new ArchiveContent(_feed) },
        };
        NodeSettings started = _settings with
        {
            StartedAt = _process.Time.GetUtcNow().ToUnixTimeMilliseconds(),
            Peers = _settings.Peers with { NewestVersion = NewestVersion, Nodes = [.. _world.Listed.Select(node => node.Id)] },
            Application = HasChangedRules ? new ChangedRules(_settings.Application!) : _settings.Application,
        };
        return (started, _world.Complete(_node, started, own));
    }

    /// <inheritdoc/>
    public void Serve(NodeEntry node)
    {
        node.Peers!.History!.FoundForeign += OnFailed;
        foreach (IChore chore in node.Peers.Chores)
            _process.Run(chore);
    }

    /// <inheritdoc/>
    public void InterruptOpening()
    {
        _process = NewProcess();
        try
        {
            if (_process.Faults.Interrupt(OpenFolder))
                OnStartInterrupted();
        }
        catch (Exception refusal) when (refusal is StorageException or IOException)
        {
            // The process is killed anyway. If the cause lasts, the next start reports it.
        }
        _process.Kill(isInMidWrite: false);
    }

    /// <inheritdoc/>
    public void Close(DiskAfterCrash disk)
    {
        _lastLog = Durable;
        if (_feed is not null && !IsForeign)
            ArchiveAudit.OnClosed(_feed, _storage!.ArchiveEnd);
        _process.Kill(isInMidWrite: disk is DiskAfterCrash.Torn or DiskAfterCrash.Unsynced);
        _audit.OnClosed();
        KeepCopy();
    }

    /// <inheritdoc/>
    public void Wipe()
    {
        _disk.Wipe();
        ForgetAll();
        (_lastLog, _needsPreset, _backup, _isHandled) = (new StoredLog(null, []), false, null, true);
        (_damage, _hasLostAnything, IsForeign, HasChangedRules) = (null, false, false, false);
    }

    /// <inheritdoc/>
    public void RestoreBackup() => _disk.Restore(_backup ??= _disk.Root.Copy());

    /// <inheritdoc/>
    public void LoseUnsynced()
    {
        PowerCut cut = _disk.CutPower(_process.Faults.Draws);
        if (_backup is not null)
            _disk.Restore(_backup);
        if (cut.HasLostContent)
            _process.Reached(SimulatedRarePaths.ContentLost);
        if (cut.HasLostName)
            _process.Reached(SimulatedRarePaths.NameLost);
        if (Experiment.Storage.Sync != SyncMode.None)
            return;
        _hasLostAnything = true;
        ForgetAll();
    }

    /// <summary>Reads the archive of a running node, if it keeps one. Returns the violation, if any.</summary>
    public string? CheckArchive() => Feed is { } feed && !IsForeign ? ArchiveAudit.Read(feed, end: 0, lost: []) : null;

    /// <inheritdoc cref="MemoryDisk.Fork"/>
    public MemoryDisk ForkDisk() => _disk.Fork();

    /// <summary>Starts a process on a copy of the disk.</summary>
    public CopyProcess NewProcessOn(MemoryDisk copy, SeededGenerator draws) =>
        new(copy, draws, _process.Time.GetUtcNow()) { Constants = Experiment.Simulation.Constants };

    private SimulatedProcess NewProcess()
    {
        SeededGenerator draws = _generator.Derive("process", _processes++);
        var process = new SimulatedProcess(_world.Kernel, _disk, _times, draws, () => _node.Clock.DateError)
        {
            Constants = Experiment.Simulation.Constants,
            Watcher = _audit,
            RarePathTaken = path => _world.Recorder.On(new RarePathTaken(_node.Id, path)),
        };
        if (_world.Crashes is { } sampler)
            ((ProcessFiles)process.Files).BeforeCall = (call, path) => sampler.BeforeCall(this, call, path);
        return process;
    }

    /// <summary>The steps of a live node, up to the start of its actors.</summary>
    private void OpenFolder()
    {
        _storage = StorageProvider.Open(Folder, Settings, OnFailed, _process.Time);
        if (_needsPreset)
            _storage.PresetFounding(Experiment.Simulation.StoredProtocol ?? Experiment.Live.NewestVersion);
        _needsPreset = false;
        LedgerState state = _storage.RecoverState();
        _files = _storage.OpenAgreement(_node.NewestVersion);
        _feed = LedgerSetup.KeepsArchive(_settings) ? _storage.FeedArchive(state) : null;
    }

    private void StartRetention(ArchiveFeed feed)
    {
        (int looks, int warnings) = (0, 0);
        var retention = new ArchiveRetention(feed, Experiment.Storage.Retention, () => long.MaxValue, _process.Time)
        {
            Deleting = IsForeign ? _ => { } : ArchiveAudit.OnDeleted,
            Warn = _ => warnings++,
        };
        Task look = Task.CompletedTask;
        _ = _process.Time.CreateTimer(Look, null, retention.Interval, retention.Interval);

        // As on a live node, a look waits for the one before it.
        void Look(object? state)
        {
            look = look.IsCompleted ? retention.LookAsync() : look;
            if (++looks == 1)
                ArchiveAudit.OnFirstLook(feed, warnings);
        }
    }

    /// <summary>If the first sync of a copy fails and the node is killed before it has written the file again, nothing can save that copy
    /// or record its loss. The operator must repeat it.</summary>
    private void OnStartInterrupted()
    {
        _process.Reached(SimulatedRarePaths.StartInterrupted);
        if (_backup is not null && Errors.Contains(DiskRequests.Syncs))
            _disk.Restore(_backup);
    }

    private bool IsDueToFault(Exception failure) => Errors.Count > 0 && failure.GetBaseException() is IOException;

    /// <summary>Returns whether the start should be tried again at once.</summary>
    private bool OnRefused(Exception refusal)
    {
        if (!IsDueToFault(refusal))
            return OnFolderRefused(refusal);
        _process.Reached(SimulatedRarePaths.StartFailed);
        _diskFailed();
        return false;
    }

    private void OnFailed(Exception failure)
    {
        if (IsDueToFault(failure))
            _diskFailed();
        else if (IsForeign)
            _node.Foreign!.OnRefusal(failure);
        else
            _world.Recorder.On(new NodeFailed(_node.Id, failure));
    }
}
