using Aurigraph.Experiment;
using Aurigraph.Live.Disks;
using Aurigraph.Live.Time;
using Aurigraph.Measurement;
using Aurigraph.Testbed.Budgets;
using Aurigraph.Testbed.Systems;
using Aurigraph.Units;

namespace Aurigraph.Testbed.Emulation;

/// <summary>Imposes the cores and disks of a scenario on the processes of a live run, from the start of the load until the nodes stop.
/// With a slowdown of N, every rate is divided by N, so that the scale model saturates where the design does. This is the method of DieCast
/// (Gupta, Vishwanath and Vahdat, 2008).</summary>
internal sealed class HardwareEmulation : IAsyncDisposable
{
    private readonly ExperimentDefinition _experiment;
    private readonly ContainerBudgets _budgets;
    private readonly EmulatedCores _cores;
    private readonly Action<string> _log;
    private readonly DiskSchedule[] _disks;
    private readonly MergeTraffic[] _merges;
    private readonly PeriodicTimer _steps = new(TimeSpan.FromMilliseconds(250));

    /// <summary>Guards the cores, the threads and the starts, because faults restart nodes from another thread.</summary>
    private readonly Lock _gate = new();

    /// <summary>The container of each node that is starting.</summary>
    private readonly List<Container> _starting = [];
    private HashSet<NodeThread> _threads = [];
    private Task? _following;
    private VirtualTime _coresDue = VirtualTime.Never;
    private bool _limitsCores;

    /// <summary>Prepares the emulation before any node starts.</summary>
    public HardwareEmulation(LiveRunOptions options, ContainerBudgets budgets)
    {
        (_experiment, _budgets, _cores) = (options.Experiment, budgets, new EmulatedCores(options.Experiment, budgets));
        _log = options.Log;
        _disks = DiskSchedule.All(_experiment, options.ScenarioFile);
        _merges = [.. _disks.Select(disk => new MergeTraffic(disk))];
    }

    /// <summary>A warning for each budget that this run cannot enforce, beyond a general lack of control groups.</summary>
    public IEnumerable<Warning> Gaps => Unenforced().Select(gap => new Warning(Warning.NotEmulated, gap));

    /// <summary>What the emulation did.</summary>
    public EmulationFacts Facts
    {
        get
        {
            lock (_gate)
            {
                IReadOnlyList<ThreadUse> threads = _cores.Threads;
                var used = threads.AggregateBy(t => t.Container, 0.0, (sum, t) => sum + t.Share, StringComparer.Ordinal)
                    .ToDictionary(c => c.Key, c => c.Value / _experiment.Live.Slowdown, StringComparer.Ordinal);
                return new(used, _disks.Max(disk => disk.Overrun.Seconds))
                {
                    HasQuotas = _budgets.Containers.Count > 0,
                    BusiestThread = threads is [var busiest, ..] ? busiest : null,
                };
            }
        }
    }

    /// <summary>Imposes the budgets, except for the cores if those must wait for the first transactions.</summary>
    public void Impose()
    {
        lock (_gate)
        {
            if (EmulatedCores.DelayOf(_experiment) == Duration.Zero)
                _coresDue = VirtualTime.Zero;
            Array.ForEach(_disks, disk => disk.IsOn = true);
            Step();
            _following = FollowAsync();
        }
    }

    /// <summary>Lets a node start without the quotas of its container. The time limits of the runtime and of the libraries do not slow
    /// down, so a slowed process would never come up.</summary>
    /// <param name="node">The node.</param>
    /// <param name="start">Starts it, and returns whether it is up.</param>
    public async Task<bool> StartAtFullSpeedAsync(NodeId node, Func<Task<bool>> start)
    {
        Container container = _experiment.Deployment.ContainerOf(node);
        ChangeStarts(() => _starting.Add(container));
        try
        {
            return await start().ConfigureAwait(false);
        }
        finally
        {
            ChangeStarts(() => _starting.Remove(container));
        }
    }

    /// <summary>Takes note of when the load starts, by the monotonic clock.</summary>
    public void OnLoad(VirtualTime start)
    {
        lock (_gate)
        {
            _cores.Times.Begin(new(start + _experiment.Warmup, start + _experiment.LoadTime));
            _coresDue = start + EmulatedCores.DelayOf(_experiment);
        }
    }

    /// <summary>Lifts the budgets. It may be called again.</summary>
    public async ValueTask DisposeAsync()
    {
        _steps.Dispose();
        Task? following;
        lock (_gate)
            (following, _following) = (_following, null);
        if (following is null)
            return;
        try
        {
            await following.ConfigureAwait(false);
        }
        finally
        {
            // If a quota could not be set, the run fails here. Its nodes must still be able to stop quickly.
            Lift();
        }
    }

    private void Lift()
    {
        Array.ForEach(_disks, disk => disk.IsOn = false);
        lock (_gate)
        {
            _cores.Times.Count(MonotonicClock.Instance.Now);
            _cores.Lift();
            if (_experiment.Live.Slowdown > 1 && _cores.Threads is [{ Share: > 0 }, ..] threads)
                _log(ThreadUse.Summary(threads));
        }
    }

    private void ChangeStarts(Action change)
    {
        lock (_gate)
        {
            change();
            if (_following is null)
                return;
            if (_limitsCores)
                _cores.Impose(_starting);
            Step();
        }
    }

    private async Task FollowAsync()
    {
        while (await _steps.WaitForNextTickAsync().ConfigureAwait(false))
        {
            lock (_gate)
                Step();
        }
    }

    /// <summary>Nodes start some threads only under load, and a fault can restart a process.</summary>
    private void Step()
    {
        VirtualTime now = MonotonicClock.Instance.Now;
        HashSet<NodeThread> running = NodeThread.Of(_budgets.Processes);
        // While a node starts, the new threads of its container get no quota. A later step limits them.
        running.RemoveWhere(thread => !_threads.Contains(thread) && _starting.Exists(container => container.Id == thread.Container));
        foreach (NodeThread started in running.Except(_threads))
            Array.ForEach(_merges, merges => merges.OnStarted(started));
        foreach (NodeThread ended in _threads.Except(running))
            Array.ForEach(_merges, merges => merges.OnEnded(ended));
        _threads = running;
        Array.ForEach(_merges, merges => merges.Step(now));
        if (!_limitsCores && now >= _coresDue)
        {
            _limitsCores = true;
            _cores.Impose(_starting);
        }
        if (_limitsCores)
            _cores.Follow(running, now);
    }

    private IEnumerable<string> Unenforced()
    {
        Container smallest = _experiment.Deployment.Containers.MinBy(c => c.Cores)!;
        if (Math.Min(_experiment.Live.CoresOf(smallest, Environment.ProcessorCount), 1 / _experiment.Live.Slowdown) < VoidRun.CoresMin)
        {
            yield return FormattableString.Invariant($"Some containers or threads get less than {VoidRun.CoresMin} cores of this machine, ")
                + "which is too little to enforce. The run is void if a container or an event loop needs all of such a budget.";
        }
        if (_cores.TightHosts.FirstOrDefault() is { } tight && _budgets.Threads.Values.Any(threads => !threads.ReleasesFromOuterGroup))
        {
            yield return $"The containers of host {tight.Id} have more cores than the host. With cgroup v2, the .NET compiler and the "
                + "work of idle processes count against the quota of such a host, which can lower the result by a fifth.";
        }
        if (_experiment.Storage.Engine == StateEngine.LevelDb || !SystemCalls.Current.CountsBytesOfThreads)
            yield return "Merges of the state store take no disk time, because they can be counted only for RocksDB on Linux.";
        if (_experiment.Workload.ClientHost is { } host)
            yield return $"The load driver takes none of the cores of host {host}, because it runs in the process of the command.";
        if (_experiment.Deployment.OnMemoryLimit != MemoryLimitAction.Kill)
            yield return "The page cache is not limited, because the kernel limits memory only with `deployment.onMemoryLimit: kill`.";
    }
}
