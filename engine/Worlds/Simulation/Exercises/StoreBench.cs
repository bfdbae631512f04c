using System.Runtime.ExceptionServices;
using Akka.Actor;
using Aurigraph.Experiment;
using Aurigraph.Simulation.Crashes;
using Aurigraph.Simulation.Files;
using Aurigraph.Storage;
using Aurigraph.Storage.Faults;
using Aurigraph.Storage.Machines;
using Aurigraph.Units;
using static Aurigraph.Simulation.Exercises.BrokenContractException;

namespace Aurigraph.Simulation.Exercises;

/// <summary>The real stores on a disk of their own, without a node. It checks what all exercises share: stores that stop or refuse to
/// start let go of everything, and their counters agree with what they have reported to the disk.</summary>
internal sealed class StoreBench
{
    /// <summary>The path of the data folder.</summary>
    public const string DataPath = "/data/node";

    private readonly SeededGenerator _draws;
    private readonly List<string> _steps = [];
    private DiskMeter _meter = new();

    /// <summary>Begins with an empty disk, and draws the sizes with which a few requests fill a segment or a buffer.</summary>
    public StoreBench(SeededGenerator draws, IActorRefProvider actors)
    {
        (_draws, Replies) = (draws, new Replies(actors));
        Constants = new NodeConstants(
        [
            new(NodeConstant.SpareSegments, draws.OneOf(1, 2, 4)), new(NodeConstant.CachedSegments, draws.OneOf(1, 2, 4)),
            new(NodeConstant.ExpiredSegments, draws.OneOf(1, 3, 128)), new(NodeConstant.LogBlockBytes, draws.OneOf(8, 512, 4_096)),
            new(NodeConstant.LogBufferBytes, draws.OneOf(37, 300, 4_096)), new(NodeConstant.ScanBufferBytes, draws.OneOf(101, 8_192)),
            new(NodeConstant.AccountBlockWords, draws.OneOf(64, 192)), new(NodeConstant.AccountBlocksPerSync, draws.OneOf(1, 2)),
            new(NodeConstant.RowCommitBytes, draws.OneOf(101, 1_009)), new(NodeConstant.TrailEntries, 8),
        ]);
        Settings = new NodeStorageSettings
        {
            Cluster = "exercise",
            Node = NodeId.Validator(1),
            Engine = StateEngine.Memory,
            Sync = draws.Chance(0.15) ? SyncMode.None : SyncMode.Batch,
            SegmentSize = new ByteCount(draws.OneOf(600, 1_024, 2_000)),
        };
        Process = new CopyProcess(Disk, draws, DateTimeOffset.UnixEpoch.AddYears(50));
    }

    /// <summary>The disk.</summary>
    public MemoryDisk Disk { get; set; } = new();

    /// <summary>The constants of all processes.</summary>
    public NodeConstants Constants { get; }

    /// <summary>The settings of the next start.</summary>
    public NodeStorageSettings Settings { get; set; }

    /// <summary>The latest process. Each sync of a file takes one of its nanoseconds, so that clock also counts them.</summary>
    public CopyProcess Process { get; private set; }

    /// <summary>The stores of the latest start.</summary>
    public NodeStorage Storage { get; private set; } = null!;

    /// <summary>The way from those stores to the disk.</summary>
    public DiskGate Gate { get; private set; } = new();

    /// <summary>Receives completions.</summary>
    public Replies Replies { get; }

    /// <summary>Learns of each call that changes the disk, and may fail it; null if nobody does.</summary>
    public Action<FileCall, string>? BeforeCall { get; set; }

    /// <summary>Whether the stores sync.</summary>
    public bool IsSynced => Settings.Sync == SyncMode.Batch;

    /// <summary>The file calls of the latest process.</summary>
    public ProcessFiles Files => (ProcessFiles)Process.Files;

    /// <summary>The data folder, as the latest process reaches it.</summary>
    public StorePath Folder => Process.At(DataPath);

    /// <summary>The data folder, as the disk has it.</summary>
    public MemoryFolder Data => (MemoryFolder)((MemoryFolder)Disk.Root.Entries["data"]).Entries["node"];

    /// <summary>What has happened so far, in words.</summary>
    public IReadOnlyList<string> Steps => _steps;

    /// <summary>Notes what happens next, such as "a checkpoint".</summary>
    public void Step(string words) => _steps.Add(words);

    /// <summary>The segments in a folder of the data folder, oldest first.</summary>
    public SegmentFile[] SegmentsIn(string folder, string? inner = null)
    {
        var found = Data.Find(folder) as MemoryFolder;
        found = inner is null ? found : found?.Find(inner) as MemoryFolder;
        return found is null ? [] : SegmentFile.AllIn(found);
    }

    /// <summary>Opens the stores in a new process.</summary>
    /// <exception cref="StorageException">They refuse the folder.</exception>
    public void Start()
    {
        Step("a start");
        Process = new CopyProcess(Disk, _draws, Process.Now) { Constants = Constants };
        Files.BeforeCall = OnCall;
        Gate = new DiskGate { Emulated = _meter = new DiskMeter() };
        Storage = StorageProvider.Open(Folder, Settings with { Disk = Gate }, ExceptionDispatchInfo.Throw, Process.Time);
    }

    /// <summary>Starts the stores, uses them and stops them. Returns their refusal; null if there was none.</summary>
    public StorageException? Try(Action? use = null)
    {
        if (Thrown<StorageException>(Start) is { } refusal)
        {
            Require(!Process.IsInUse, "the stores keep files or threads after a refusal");
            return refusal;
        }
        StorageException? later = use is null ? null : Thrown<StorageException>(use);
        Stop();
        return later;
    }

    /// <summary>Closes the stores, which must complete the writes that wait.</summary>
    public void Stop()
    {
        Step("a clean stop");
        Require(Storage.DisposeAsync().AsTask().IsCompletedSuccessfully, "the stores fail while they close");
        Require(!Process.IsInUse, "the stores keep files or threads when they close");
        StorageCounters counted = Storage.Counters;
        bool agrees = (_meter.Bytes, _meter.Syncs, _meter.BusyNanoseconds) == (counted.BytesWritten, counted.Syncs, counted.SyncNanoseconds)
            && (_meter.Groups > 0, _meter.Lookups > 0) == (counted.Writes > 0, counted.Lookups > 0);
        Require(agrees, "the counters differ from what the emulated disk was told");
        Require(counted.BusyNanoseconds == counted.SyncNanoseconds, "syncs that never overlap are counted as if they did");
    }

    /// <summary>Ends the process in a drawn way that must lose none of the requests so far. Returns whether it was a clean stop.</summary>
    public bool End()
    {
        if (_draws.Chance(0.5))
        {
            Stop();
            return true;
        }
        Process.RunHeld();
        Crash();
        return false;
    }

    /// <summary>The process is killed. If the stores sync, the power fails too.</summary>
    public void Crash()
    {
        Step(IsSynced ? "a power cut" : "a kill");
        if (IsSynced)
            Disk.CutPower(_draws);
    }

    /// <summary>Gives a file of the data folder another content.</summary>
    public void Rewrite(string path, Func<byte[], byte[]> change)
    {
        StorePath file = Folder.Child(path);
        byte[] content = change(file.ReadBytes());
        using IFile open = file.Open(FileUse.Replace);
        open.Write(content, 0);
    }

    private void OnCall(FileCall call, string path)
    {
        BeforeCall?.Invoke(call, path);
        if (call != FileCall.Sync || Process.Files.IsFolder(path))
            return;
        Process.Nanoseconds++;
        bool isData = SegmentFile.IsSegment(path) || path.Contains("accounts-", StringComparison.Ordinal);
        Require(IsSynced || !isData, "the stores sync although syncs are switched off");
    }
}
