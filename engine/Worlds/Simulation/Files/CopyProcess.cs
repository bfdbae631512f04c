using Aurigraph.Experiment;
using Aurigraph.Node;
using Aurigraph.Storage.Faults;
using Aurigraph.Storage.Machines;
using Aurigraph.Storage.States;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Files;

/// <summary>The machine of the real stores on a copy of a disk. It carries out each request at once, its clock stands still, and its
/// timers never fire. So it causes no event, and can work in the middle of a run without changing that run.</summary>
internal sealed class CopyProcess : IStoreMachine
{
    /// <summary>Starts a process.</summary>
    /// <param name="disk">Its files.</param>
    /// <param name="draws">Its source of randomness.</param>
    /// <param name="now">Its time of day.</param>
    public CopyProcess(MemoryDisk disk, SeededGenerator draws, DateTimeOffset now)
    {
        (Faults, Time) = (new CallFaults(disk, draws), new StoppedClock(now));
        Files = new ProcessFiles(disk, Faults, Time);
    }

    /// <summary>Makes file calls fail, or kills the process at one.</summary>
    public CallFaults Faults { get; }

    /// <summary>Its clock.</summary>
    public TimeProvider Time { get; }

    /// <inheritdoc/>
    public NodeConstants Constants { get; init; } = NodeConstants.Usual;

    /// <inheritdoc/>
    public IFileSystem Files { get; }

    /// <inheritdoc/>
    public long Nanoseconds => 0;

    /// <summary>Whether it has not closed all its files.</summary>
    public bool HasOpenFiles => ((ProcessFiles)Files).OpenFiles.Any();

    /// <summary>A path on its disk.</summary>
    public StorePath At(string path) => new(this, path);

    /// <inheritdoc/>
    public long DrawNumber() => (long)Faults.Draws.NextUInt64();

    /// <inheritdoc/>
    public IWriteQueue NewWriter(StoreThread thread, GroupCommit commit) => new Writer(commit);

    /// <inheritdoc/>
    public IReadQueue NewReader(StoreThread thread, string place, Action<Exception> failed, DiskGate? disk) => new Reader();

    /// <inheritdoc/>
    public Task RunAsync(Action work)
    {
        work();
        return Task.CompletedTask;
    }

    /// <inheritdoc/>
    public IKeyValueDatabase OpenDatabase(string folder, StateEngine engine, StateStoreSettings settings) =>
        JournalDatabase.Open(At(folder));

    /// <inheritdoc/>
    public T InspectDatabase<T>(string folder, StateEngine engine, Func<IKeyValueReader, T> read) => read(JournalDatabase.Read(At(folder)));

    /// <inheritdoc/>
    public void Reached(string rarePath) => Faults.OnRarePath();

    private sealed class Writer(GroupCommit commit) : IWriteQueue
    {
        public void Enqueue(IQueuedWrite write)
        {
            commit.Write([write]);
            commit.Acknowledge([write]);
        }

        public void Dispose()
        {
            // No write ever waits.
        }
    }

    private sealed class Reader : IReadQueue
    {
        public bool IsIdle => true;

        public void Enqueue(Action read, long amount = 0) => read();

        public void Dispose()
        {
            // No read ever waits.
        }
    }

    private sealed class StoppedClock(DateTimeOffset now) : TimeProvider
    {
        public override DateTimeOffset GetUtcNow() => now;

        public override long GetTimestamp() => 0;

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) => new IdleTimer();
    }

    private sealed class IdleTimer : ITimer
    {
        public bool Change(TimeSpan dueTime, TimeSpan period) => true;

        public ValueTask DisposeAsync() => ValueTask.CompletedTask;

        public void Dispose()
        {
            // It was never started.
        }
    }
}
