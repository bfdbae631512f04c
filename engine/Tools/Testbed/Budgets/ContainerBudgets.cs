using System.Collections.Concurrent;
using System.Diagnostics;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Testbed.Systems;

namespace Aurigraph.Testbed.Budgets;

/// <summary>Limits the CPU and memory of each container with a control group. Where that is not possible, it adds a warning.</summary>
internal sealed class ContainerBudgets : IDisposable
{
    /// <summary>A quota that no container reaches.</summary>
    private const double UnlimitedCores = 1e6;

    private readonly SortedDictionary<string, IControlGroup> _groups = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, IControlGroup> _hosts = new(StringComparer.Ordinal);
    private readonly Dictionary<string, ThreadGroups> _threads = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<int, string> _processes = new();
    private readonly List<Warning> _warnings = [];

    /// <summary>Creates the control groups.</summary>
    /// <param name="deployment">The containers and their limits.</param>
    /// <param name="coreShare">Share of its cores that each container gets; 1 is all of them.</param>
    /// <param name="isolated">Whether containers have their own processes. Otherwise nothing can be limited.</param>
    /// <param name="machineCores">Number of cores of this machine.</param>
    /// <param name="system">The operating system.</param>
    /// <param name="emulates">Whether the emulation sets the quotas once the nodes have started. The containers of a host then also share a
    /// group.</param>
    public ContainerBudgets(
        Deployment deployment, double coreShare, bool isolated, int machineCores, SystemCalls system, bool emulates = false)
    {
        if (!isolated)
        {
            _warnings.Add(new Warning(Warning.NoBudgets,
                "All nodes run in one process, so the core and memory limits of containers are not enforced. "
                + "The CPU and memory figures of a node are its share of the whole process, including the load driver."));
            return;
        }
        try
        {
            IControlGroups groups = system.FindControlGroups();
            foreach (Container container in deployment.Containers)
            {
                string outer = "";
                if (emulates && container.Host is { } host)
                {
                    outer = $"aurigraph-{Environment.ProcessId}-host-{host}";
                    if (!_hosts.ContainsKey(host))
                        _hosts[host] = groups.Make(outer, UnlimitedCores, memory: null);
                }
                _groups[container.Id] = groups.Make(
                    Path.Join(outer, $"aurigraph-{Environment.ProcessId}-{container.Id}"),
                    emulates ? UnlimitedCores : container.Cores * coreShare,
                    deployment.OnMemoryLimit == MemoryLimitAction.Kill ? container.Memory : null);
                if (emulates)
                    _threads[container.Id] = _groups[container.Id].DivideIntoThreads();
            }
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
        {
            Dispose();
            _groups.Clear();
            _hosts.Clear();
            _threads.Clear();
            Failure = new Warning(Warning.NoBudgets,
                $"The core and memory limits of containers are not enforced: {problem.Message.TrimEnd('.')}. {system.LimitsAdvice}");
            _warnings.Add(Failure);
        }
        double asked = deployment.Containers.Sum(c => c.Cores) * coreShare;
        if (asked > machineCores && !emulates)
            _warnings.Add(new Warning("live.machine-shared", FormattableString.Invariant(
                $"The containers have {asked:0.#} cores, this machine has {machineCores}. The load driver uses them too: nodes compete.")));
    }

    /// <summary>Warnings for the report: limits that are not enforced, and containers that share cores.</summary>
    public IReadOnlyList<Warning> Warnings => _warnings;

    /// <summary>The warning that control groups cannot be created; null if they were, or if none were tried.</summary>
    public Warning? Failure { get; }

    /// <summary>The folders of the control groups.</summary>
    public IEnumerable<string> Folders => _groups.Values.Concat(_hosts.Values).SelectMany(g => g.Folders);

    /// <summary>The group of each container; empty if none could be created.</summary>
    public IReadOnlyDictionary<string, IControlGroup> Containers => _groups;

    /// <summary>The group around the containers of each emulated host.</summary>
    public IReadOnlyDictionary<string, IControlGroup> Hosts => _hosts;

    /// <summary>The quotas of the threads of each emulated container; empty if no groups could be created.</summary>
    public IReadOnlyDictionary<string, ThreadGroups> Threads => _threads;

    /// <summary>The container of each running process, by its ID. Any thread may read it.</summary>
    public IReadOnlyDictionary<int, string> Processes => _processes;

    /// <summary>Puts a process into the group of a container.</summary>
    public void Enter(string container, Process process)
    {
        int id = process.Id;
        _groups.GetValueOrDefault(container)?.Enter(id);
        _processes[id] = container;
        // The system gives the ID to another process later, whose threads must not be limited.
        _ = process.WaitForExitAsync().ContinueWith(_ => _processes.TryRemove(id, out string? _), TaskScheduler.Default);
    }

    /// <summary>Time for which each container was throttled because it had used up its CPU limit, in milliseconds.</summary>
    public IReadOnlyDictionary<string, double> ThrottledMs() =>
        _groups.ToDictionary(g => g.Key, g => g.Value.ThrottledMs, StringComparer.Ordinal);

    /// <summary>Number of processes killed in each container because it ran out of memory. Containers whose kernel does not count them are
    /// left out.</summary>
    public IReadOnlyDictionary<string, long> MemoryKills() =>
        _groups.Where(g => g.Value.MemoryKills is not null)
            .ToDictionary(g => g.Key, g => g.Value.MemoryKills!.Value, StringComparer.Ordinal);

    /// <inheritdoc/>
    public void Dispose()
    {
        foreach (IControlGroup group in _groups.Values.Concat(_hosts.Values))
            group.Remove();
    }
}
