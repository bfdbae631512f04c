using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Testbed.Systems;

namespace Aurigraph.Testbed.Budgets;

/// <summary>Limits the CPU and memory of each container with a control group. Where that is not possible, it adds a warning.</summary>
internal sealed class ContainerBudgets : IDisposable
{
    private readonly SortedDictionary<string, IControlGroup> _groups = new(StringComparer.Ordinal);
    private readonly List<Warning> _warnings = [];

    /// <summary>Creates the control groups.</summary>
    /// <param name="deployment">The containers and their limits.</param>
    /// <param name="coreShare">Share of its cores that each container gets; 1 is all of them.</param>
    /// <param name="isolated">Whether containers have their own processes. Otherwise nothing can be limited.</param>
    /// <param name="machineCores">Number of cores of this machine.</param>
    /// <param name="system">The operating system.</param>
    public ContainerBudgets(Deployment deployment, double coreShare, bool isolated, int machineCores, SystemCalls system)
    {
        if (!isolated)
        {
            _warnings.Add(new Warning("live.budgets-not-enforced",
                "All nodes run in one process, so the core and memory limits of containers are not enforced. "
                + "The CPU and memory figures of a node are its share of the whole process, including the load driver."));
            return;
        }
        try
        {
            IControlGroups groups = system.FindControlGroups();
            foreach (Container container in deployment.Containers)
            {
                _groups[container.Id] = groups.Make($"aurigraph-{Environment.ProcessId}-{container.Id}", container.Cores * coreShare,
                    deployment.OnMemoryLimit == MemoryLimitAction.Kill ? container.Memory : null);
            }
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
        {
            Dispose();
            _groups.Clear();
            Failure = new Warning("live.budgets-not-enforced",
                $"The core and memory limits of containers are not enforced: {problem.Message.TrimEnd('.')}. {system.LimitsAdvice}");
            _warnings.Add(Failure);
        }
        double asked = deployment.Containers.Sum(c => c.Cores) * coreShare;
        if (asked > machineCores)
            _warnings.Add(new Warning("live.machine-shared", FormattableString.Invariant(
                $"The containers have {asked:0.#} cores, this machine has {machineCores}. The load driver uses them too: nodes compete.")));
    }

    /// <summary>Warnings for the report: limits that are not enforced, and containers that share cores.</summary>
    public IReadOnlyList<Warning> Warnings => _warnings;

    /// <summary>The warning that control groups cannot be created; null if they were, or if none were tried.</summary>
    public Warning? Failure { get; }

    /// <summary>The folders of the control groups.</summary>
    public IEnumerable<string> Folders => _groups.Values.SelectMany(g => g.Folders);

    /// <summary>Puts a process into the group of a container.</summary>
    public void Enter(string container, int process) => _groups.GetValueOrDefault(container)?.Enter(process);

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
        foreach (IControlGroup group in _groups.Values)
            group.Remove();
    }
}
