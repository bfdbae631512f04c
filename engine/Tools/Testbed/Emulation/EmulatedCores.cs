using Aurigraph.Experiment;
using Aurigraph.Testbed.Budgets;
using Aurigraph.Units;

namespace Aurigraph.Testbed.Emulation;

/// <summary>Divides the cores of hosts, containers and single threads by the slowdown of a run, with quotas of the kernel. Threads whose
/// work does not slow down stay outside the quotas, so that they neither take from a budget nor leave anything to it. Not
/// thread-safe.</summary>
internal sealed class EmulatedCores(ExperimentDefinition experiment, ContainerBudgets budgets)
{
    /// <summary>At a larger slowdown, a single thread would need a smaller quota than the kernel has.</summary>
    public const int SlowdownMax = (int)(1 / CpuQuota.CoresMin);

    /// <summary>A new thread has the name of the thread that started it, which may have to wait for its quota before it renames
    /// it.</summary>
    private static readonly Duration NamedAfter = Duration.FromSeconds(3);

    /// <summary>At full speed, the first transactions of most designs have passed through all nodes after this time.</summary>
    private static readonly Duration FirstTransactions = Duration.FromMilliseconds(100);

    /// <summary>Real time that is enough to move hundreds of threads.</summary>
    private static readonly Duration ImposedAfter = Duration.FromSeconds(2);

    private readonly Deployment _deployment = experiment.Deployment;
    private readonly double _slowdown = experiment.Live.Slowdown;

    /// <summary>The name by which each thread was placed. Threads that have ended stay, because their time counts.</summary>
    private readonly Dictionary<NodeThread, string> _names = [];

    /// <summary>The threads whose names may still change, and when each was first seen.</summary>
    private readonly Dictionary<NodeThread, VirtualTime> _young = [];

    private HashSet<NodeThread> _running = [];

    /// <summary>The CPU time of all threads.</summary>
    public ThreadTimes Times { get; } = new();

    /// <summary>The threads within the quotas, the busiest first.</summary>
    public IReadOnlyList<ThreadUse> Threads =>
    [
        .. _names.Where(thread => !IsReleased(thread.Value))
            .Select(thread => new ThreadUse(thread.Key.Container, thread.Value, Times.CoresOf(thread.Key) * _slowdown))
            .OrderByDescending(use => use.Share),
    ];

    /// <summary>The hosts that have fewer cores than their containers. Any other host needs no quota.</summary>
    public IEnumerable<Host> TightHosts => _deployment.Hosts.Where(host => budgets.Hosts.ContainsKey(host.Id)
        && _deployment.Containers.Where(c => _deployment.HostOf(c) == host).Sum(c => c.Cores) > _deployment.UsableCores(host));

    /// <summary>The time from the start of the load until the quotas apply. The first transactions make each thread load and compile its
    /// code, which takes about a tenth of a second of CPU time, once. A small budget would spend a whole run on that.</summary>
    public static Duration DelayOf(ExperimentDefinition experiment)
    {
        Duration firstLoad = experiment.Workload.Stages.FirstOrDefault(s => s.From.PerSecond + s.To.PerSecond > 0)?.Start ?? Duration.Zero;
        var latest = Duration.Min(experiment.Warmup / 2, experiment.Warmup - ImposedAfter);
        return experiment.StartsCold ? Duration.Zero
            : Duration.Max(Duration.Zero, Duration.Min(firstLoad + (FirstTransactions * experiment.Live.Slowdown), latest));
    }

    /// <summary>The budget of a host, in cores of this machine.</summary>
    public static double BudgetOf(ExperimentDefinition experiment, Host host) =>
        experiment.Deployment.UsableCores(host) * experiment.Live.CoreShare / experiment.Live.Slowdown;

    /// <summary>Sets the quotas of containers and hosts.</summary>
    /// <param name="spared">Containers that get no quota for now. Their hosts get no quota either.</param>
    public void Impose(IReadOnlyCollection<Container> spared)
    {
        Host[] sparedHosts = [.. spared.Select(_deployment.HostOf).OfType<Host>()];
        // A container's quota may not exceed its host's quota, so hosts are freed first and limited last.
        foreach (Host host in sparedHosts)
            budgets.Hosts.GetValueOrDefault(host.Id)?.SetQuota(null);
        foreach (Container container in _deployment.Containers)
        {
            budgets.Containers.GetValueOrDefault(container.Id)
                ?.SetQuota(spared.Contains(container) ? null : CpuQuota.OfGroup(BudgetOf(container), _slowdown));
        }
        foreach (Host host in TightHosts.Except(sparedHosts))
            budgets.Hosts[host.Id].SetQuota(CpuQuota.OfGroup(BudgetOf(experiment, host), _slowdown));
    }

    /// <summary>Gives new and renamed threads their quotas, and counts CPU time. A garbage collection runs on the thread that caused it,
    /// and so slows too.</summary>
    /// <param name="running">All threads. The set must not change afterwards.</param>
    /// <param name="now">The time of the monotonic clock.</param>
    public void Follow(HashSet<NodeThread> running, VirtualTime now)
    {
        foreach (NodeThread ended in _running.Except(running))
            budgets.Threads.GetValueOrDefault(ended.Container)?.Forget(ended.Id);
        foreach (NodeThread started in running.Except(_running))
        {
            _young[started] = now;
            Times.Add(started);
        }
        _running = running;
        foreach ((NodeThread thread, VirtualTime seen) in _young.ToArray())
        {
            Place(thread);
            if (now - seen > NamedAfter)
                _young.Remove(thread);
        }
        Times.Step(now);
    }

    /// <summary>Lifts all quotas, so that the nodes stop quickly.</summary>
    public void Lift()
    {
        foreach (IControlGroup group in budgets.Hosts.Values.Concat(budgets.Containers.Values))
            group.SetQuota(null);
        foreach (ThreadGroups threads in budgets.Threads.Values)
            threads.Lift();
    }

    private double BudgetOf(Container container) => Math.Min(experiment.Live.CoresOf(container, Environment.ProcessorCount),
        _deployment.HostOf(container) is { } host ? BudgetOf(experiment, host) : double.MaxValue);

    /// <summary>Slow motion covers only the first seconds of a process. Compiling ends after those, so it must not lower a steady
    /// rate.</summary>
    private bool IsReleased(string name) =>
        NodeThread.IsCompiler(name) ? !experiment.StartsCold : _slowdown > 1 && NodeThread.KeepsRealTime(name);

    private void Place(NodeThread thread)
    {
        if (thread.Name?.TrimEnd() is not { } name || string.Equals(name, _names.GetValueOrDefault(thread), StringComparison.Ordinal))
            return;
        _names[thread] = name;
        if (!budgets.Threads.TryGetValue(thread.Container, out ThreadGroups? groups))
            return;
        Container container = _deployment.Containers.First(c => string.Equals(c.Id, thread.Container, StringComparison.Ordinal));
        if (IsReleased(name))
            groups.Release(thread.Id);
        else if (_slowdown > 1 && BudgetOf(container) * _slowdown > 1.01)
            groups.Limit(thread.Id, 1 / _slowdown);
        else
            groups.Share(thread.Id); // No thread can get more than one core here.
    }
}
