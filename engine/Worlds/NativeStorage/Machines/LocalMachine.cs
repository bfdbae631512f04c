using System.Diagnostics;
using System.Security.Cryptography;
using Aurigraph.Experiment;
using Aurigraph.Storage.Audits;
using Aurigraph.Storage.Faults;
using Aurigraph.Storage.States;
using Aurigraph.Storage.Writing;

namespace Aurigraph.Storage.Machines;

/// <summary>The machine that this process runs on, with its real files, threads and databases.</summary>
public sealed class LocalMachine : IStoreMachine
{
    private static readonly LocalMachine Instance = new();
    private static readonly long Started = Stopwatch.GetTimestamp();

    private LocalMachine()
    {
    }

    /// <inheritdoc/>
    public IFileSystem Files { get; } = new LocalFiles();

    /// <inheritdoc/>
    public long Nanoseconds => (long)Stopwatch.GetElapsedTime(Started).TotalNanoseconds;

    /// <summary>A path on this machine.</summary>
    public static StorePath At(string path) => new(Instance, path);

    /// <inheritdoc/>
    public long DrawNumber() => BitConverter.ToInt64(RandomNumberGenerator.GetBytes(sizeof(long)));

    /// <inheritdoc/>
    public IWriteQueue NewWriter(StoreThread thread, GroupCommit commit) => new GroupWriter(NameOf(thread), commit);

    /// <inheritdoc/>
    public IReadQueue NewReader(StoreThread thread, string place, Action<Exception> failed, DiskGate? disk) =>
        new ReadThread(NameOf(thread), place, failed, disk);

    /// <inheritdoc/>
    public Task RunAsync(Action work) =>
        Task.Factory.StartNew(work, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);

    /// <inheritdoc/>
    /// <remarks>Both databases copy what their write-ahead logs hold into new files when they open, so no doubtful write stays.</remarks>
    public IKeyValueDatabase OpenDatabase(string folder, StateEngine engine, StateStoreSettings settings) => engine switch
    {
        StateEngine.RocksDb => RocksDatabase.Open(folder, settings),
        StateEngine.LevelDb => LevelDatabase.Open(folder, settings),
        _ => throw new ArgumentOutOfRangeException(nameof(engine), engine, "Unknown state store."),
    };

    /// <inheritdoc/>
    public T InspectDatabase<T>(string folder, StateEngine engine, Func<IKeyValueReader, T> read) =>
        StateVerification.Inspect(folder, engine, read);

    /// <inheritdoc/>
    public void Reached(string rarePath)
    {
        // The operator learns of what matters from the notes of a start.
    }

    private static string NameOf(StoreThread thread) => thread switch
    {
        StoreThread.LogWriter => "log writer",
        StoreThread.ArchiveWriter => "archive writer",
        StoreThread.StateWriter => "state writer",
        StoreThread.SnapshotWriter => "snapshot writer",
        StoreThread.LogReader => "log reader",
        StoreThread.AccountReader => "state reader",
        _ => "image reader",
    };
}
