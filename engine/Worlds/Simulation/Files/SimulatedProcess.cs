using Aurigraph.Experiment;
using Aurigraph.Node.Ports;
using Aurigraph.Simulation.Time;
using Aurigraph.Storage.Faults;
using Aurigraph.Storage.Machines;
using Aurigraph.Storage.States;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Files;

/// <summary>The machine of the real stores in a simulation, from the start of a node until it crashes: files in memory, threads in virtual
/// time, and seeded randomness.</summary>
internal sealed class SimulatedProcess : IStoreMachine
{
    private readonly List<SimulatedWriter> _writers = [];

    // Threads and timers, which end with the process.
    private readonly List<IDisposable> _running = [];

    /// <summary>Starts a process.</summary>
    /// <param name="kernel">Provides time and events.</param>
    /// <param name="disk">Its files.</param>
    /// <param name="times">Says how long requests take.</param>
    /// <param name="draws">Its source of randomness.</param>
    /// <param name="dateError">Returns how far the machine's time of day is ahead; negative if it is behind.</param>
    public SimulatedProcess(Kernel kernel, MemoryDisk disk, IStoreTimes times, SeededGenerator draws, Func<Duration> dateError)
    {
        (Kernel, Times, Faults) = (kernel, times, new CallFaults(disk, draws));
        Time = new Clocks(this, dateError);
        Files = new ProcessFiles(disk, Faults, Time);
    }

    /// <summary>Provides time and events.</summary>
    public Kernel Kernel { get; }

    /// <summary>Says how long requests take.</summary>
    public IStoreTimes Times { get; }

    /// <summary>Makes file calls fail, or kills the process at one.</summary>
    public CallFaults Faults { get; }

    /// <summary>The machine's time of day, its monotonic clock, and the timers of this process.</summary>
    public TimeProvider Time { get; }

    /// <summary>Follows the writes; null if nobody does.</summary>
    public IWriteWatcher? Watcher { get; init; }

    /// <summary>Learns of each rare path that is taken; null if nobody does.</summary>
    public Action<string>? RarePathTaken { get; init; }

    /// <inheritdoc/>
    public NodeConstants Constants { get; init; } = NodeConstants.Usual;

    /// <inheritdoc/>
    public IFileSystem Files { get; }

    /// <inheritdoc/>
    public long Nanoseconds => Kernel.Now.Nanoseconds;

    /// <summary>A path on its disk.</summary>
    public StorePath At(string path) => new(this, path);

    /// <summary>Runs a chore until the process ends. Its file calls take no time.</summary>
    public void Run(IChore chore)
    {
        ITimer? timer = null;
        bool isDue = true;
        timer = Time.CreateTimer(_ => Advance(), null, TimeSpan.Zero, Timeout.InfiniteTimeSpan);
        chore.Due += Wake;

        void Advance()
        {
            isDue = false;
            var pause = Duration.Max(chore.Advance(), IChore.PauseMin);
            if (!isDue)
                timer!.Change(pause.ToTimeSpan(), Timeout.InfiniteTimeSpan);
        }

        void Wake()
        {
            if (!isDue)
                timer!.Change(TimeSpan.Zero, Timeout.InfiniteTimeSpan);
            isDue = true;
        }
    }

    /// <summary>Ends all threads and timers.</summary>
    /// <param name="isInMidWrite">Whether the writes that wait are carried out in part. Otherwise none of them has begun.</param>
    public void Kill(bool isInMidWrite)
    {
        // A thread may queue writes for another, so their order matters.
        int first = (int)Faults.Draws.NextInt64(Math.Max(1, _writers.Count));
        for (int i = 0; isInMidWrite && i < _writers.Count; i++)
            _writers[(first + i) % _writers.Count].Interrupt();
        foreach (IDisposable part in _running)
            part.Dispose();
    }

    /// <inheritdoc/>
    public long DrawNumber() => (long)Faults.Draws.NextUInt64();

    /// <inheritdoc/>
    public IWriteQueue NewWriter(StoreThread thread, GroupCommit commit)
    {
        SimulatedWriter writer = Started(new SimulatedWriter(this, thread, commit));
        _writers.Add(writer);
        return writer;
    }

    /// <inheritdoc/>
    public IReadQueue NewReader(StoreThread thread, string place, Action<Exception> failed, DiskGate? disk) =>
        Started(new SimulatedReader(this, thread, place, failed));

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
    public void Reached(string rarePath)
    {
        Faults.OnRarePath();
        RarePathTaken?.Invoke(rarePath);
    }

    private T Started<T>(T part)
        where T : IDisposable
    {
        _running.Add(part);
        return part;
    }

    private sealed class Clocks(SimulatedProcess process, Func<Duration> dateError) : TimeProvider
    {
        private TimeProvider Right => process.Kernel.TimeProvider;

        public override long TimestampFrequency => Right.TimestampFrequency;

        public override DateTimeOffset GetUtcNow() => Right.GetUtcNow().AddTicks(dateError().Nanoseconds / TimeSpan.NanosecondsPerTick);

        public override long GetTimestamp() => Right.GetTimestamp();

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
            process.Started(Right.CreateTimer(_ => process.Faults.Expose(() => callback(state)), null, dueTime, period));
    }
}
