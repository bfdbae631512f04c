using Aurigraph.Experiment;
using Aurigraph.Node;
using Aurigraph.Storage.Faults;
using Aurigraph.Storage.Machines;
using Aurigraph.Storage.States;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Files;

/// <summary>The machine of the real stores on a copy of a disk. Its threads and its clock move only when its owner calls it, and its
/// timers never fire. So it causes no event, and can work in the middle of a run without changing that run.</summary>
internal sealed class CopyProcess : IStoreMachine
{
    // The threads and timers that the stores have not ended.
    private readonly List<object> _running = [];
    private JournalDatabase? _database;
    private TimeSpan _uptime;

    /// <summary>Starts a process.</summary>
    /// <param name="disk">Its files.</param>
    /// <param name="draws">Its source of randomness.</param>
    /// <param name="now">Its time of day.</param>
    public CopyProcess(MemoryDisk disk, SeededGenerator draws, DateTimeOffset now)
    {
        (Faults, Time, Now) = (new CallFaults(disk, draws), new StoppedClock(this), now);
        Files = new ProcessFiles(disk, Faults, Time);
    }

    private interface IWorker
    {
        bool IsIdle { get; }

        void RunHeld();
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
    public long Nanoseconds { get; set; }

    /// <summary>Its time of day. Setting it leaves the monotonic clock alone.</summary>
    public DateTimeOffset Now { get; set; }

    /// <summary>Whether requests wait for <see cref="RunHeld"/>. Otherwise each is carried out at once.</summary>
    public bool HoldsRequests { get; set; }

    /// <summary>Whether the stores have left a file or an image open, or a thread or a timer running.</summary>
    public bool IsInUse => ((ProcessFiles)Files).OpenFiles.Any() || _running.Count > 0 || HasOpenImages;

    /// <inheritdoc cref="JournalDatabase.HasOpenImages"/>
    public bool HasOpenImages => _database is { HasOpenImages: true };

    /// <summary>Lets time pass on both clocks.</summary>
    public void Wait(TimeSpan time) => (Now, _uptime) = (Now + time, _uptime + time);

    /// <summary>Carries out all requests that wait, and holds no more. The writes of a thread form a group, and reads come last.</summary>
    public void RunHeld()
    {
        while (_running.OfType<IWorker>().Where(worker => !worker.IsIdle).MinBy(worker => worker is Reader) is { } next)
            next.RunHeld();
        HoldsRequests = false;
    }

    /// <summary>A path on its disk.</summary>
    public StorePath At(string path) => new(this, path);

    /// <inheritdoc/>
    public long DrawNumber() => (long)Faults.Draws.NextUInt64();

    /// <inheritdoc/>
    public IWriteQueue NewWriter(StoreThread thread, GroupCommit commit) => Started(new Writer(this, commit));

    /// <inheritdoc/>
    public IReadQueue NewReader(StoreThread thread, string place, Action<Exception> failed, DiskGate? disk) => Started(new Reader(this));

    /// <inheritdoc/>
    public Task RunAsync(Action work)
    {
        work();
        return Task.CompletedTask;
    }

    /// <inheritdoc/>
    public IKeyValueDatabase OpenDatabase(string folder, StateEngine engine, StateStoreSettings settings)
    {
        _database = JournalDatabase.Open(At(folder));
        _database.HasCache = true;
        return _database;
    }

    /// <inheritdoc/>
    public T InspectDatabase<T>(string folder, StateEngine engine, Func<IKeyValueReader, T> read) => read(JournalDatabase.Read(At(folder)));

    /// <inheritdoc/>
    public void Reached(string rarePath) => Faults.OnRarePath();

    private T Started<T>(T part) where T : class
    {
        _running.Add(part);
        return part;
    }

    /// <summary>A thread that carries out its requests at once, unless the process holds them.</summary>
    private abstract class Worker<T>(CopyProcess process) : IWorker, IDisposable
    {
        private readonly List<T> _held = [];

        public bool IsIdle => _held.Count == 0;

        public void RunHeld()
        {
            T[] group = [.. _held];
            _held.Clear();
            if (group.Length > 0)
                Run(group);
        }

        public virtual void Dispose() => process._running.Remove(this);

        protected void Add(T request)
        {
            if (!process._running.Contains(this))
                return;
            _held.Add(request);
            if (!process.HoldsRequests)
                RunHeld();
        }

        protected abstract void Run(T[] group);
    }

    private sealed class Writer(CopyProcess process, GroupCommit commit) : Worker<IQueuedWrite>(process), IWriteQueue
    {
        public void Enqueue(IQueuedWrite write) => Add(write);

        public override void Dispose()
        {
            RunHeld();
            base.Dispose();
        }

        protected override void Run(IQueuedWrite[] group)
        {
            commit.Write(group);
            commit.Acknowledge(group);
        }
    }

    private sealed class Reader(CopyProcess process) : Worker<Action>(process), IReadQueue
    {
        public void Enqueue(Action read, long amount = 0) => Add(read);

        protected override void Run(Action[] group) => Array.ForEach(group, read => read());
    }

    private sealed class StoppedClock(CopyProcess process) : TimeProvider
    {
        public override long TimestampFrequency => TimeSpan.TicksPerSecond;

        public override DateTimeOffset GetUtcNow() => process.Now;

        public override long GetTimestamp() => process._uptime.Ticks;

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
            process.Started(new IdleTimer(process));
    }

    private sealed class IdleTimer(CopyProcess process) : ITimer
    {
        public bool Change(TimeSpan dueTime, TimeSpan period) => true;

        public ValueTask DisposeAsync()
        {
            Dispose();
            return ValueTask.CompletedTask;
        }

        public void Dispose() => process._running.Remove(this);
    }
}
