using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Cores;

/// <summary>Settings of a <see cref="CorePool"/>.</summary>
public sealed record CorePoolSettings
{
    /// <summary>The most cores that the container can use at once; at least 1.</summary>
    public required int Cores { get; init; }

    /// <summary>The CPU quota; null for none.</summary>
    public QuotaSettings? Quota { get; init; }

    /// <summary>The cores that utilisation refers to: those of the quota if there is one, otherwise <see cref="Cores"/>.</summary>
    public double Limit => Quota?.Cores ?? Cores;

    /// <summary>The longest time that work keeps a core while other work waits; positive.</summary>
    public required Duration Quantum { get; init; }

    /// <summary>The cost of switching a core to another thread while more work is runnable than there are cores; not negative.</summary>
    public Duration ContextSwitch { get; init; } = Duration.Zero;

    /// <summary>The process index of each node of the container, from 0. All 0 when the nodes share one process.</summary>
    public required IReadOnlyList<int> ProcessOfNode { get; init; }

    /// <summary>Threads per process for jobs; at least 1. Messages do not count towards this limit.</summary>
    public int ThreadsPerProcess { get; init; } = int.MaxValue;

    /// <summary>Settings for a container.</summary>
    /// <param name="container">Cores, nodes, processes and threads.</param>
    /// <param name="costs">Quantum and context switch.</param>
    /// <param name="threads">Hardware threads of its host that containers can use; null if the container has its own cores.</param>
    /// <param name="quotaPeriod">Length of a quota period.</param>
    /// <param name="phase">The share of a quota period that has passed when the run begins, in [0, 1).</param>
    public static CorePoolSettings Of(Container container, CostTable costs, int? threads, Duration quotaPeriod, double phase) => new()
    {
        Cores = threads is not { } most ? container.WholeCores
            : container.CpuLimit == CpuLimit.Quota ? most : Math.Min(container.WholeCores, most),
        Quota = container.HasQuota ? new QuotaSettings(container.Cores, quotaPeriod, quotaPeriod * phase) : null,
        Quantum = costs.Quantum,
        ContextSwitch = new Duration((long)Math.Round(costs.ContextSwitchNs)),
        ProcessOfNode = ProcessesOf(container),
        ThreadsPerProcess = container.Threads,
    };

    /// <summary>The process index of each node: all 0 when the nodes share one process, otherwise one process per node.</summary>
    public static IReadOnlyList<int> ProcessesOf(Container container) =>
        [.. Enumerable.Range(0, container.Nodes.Count).Select(node => container.Processes == 1 ? 0 : node)];

    /// <summary>Throws if a value is out of range.</summary>
    /// <exception cref="ArgumentException">The message names the value and its range.</exception>
    internal void Validate()
    {
        Require(Cores >= 1, $"a container needs at least 1 core, not {Cores}");
        Require(
            Quota is null || (Quota.Cores >= 0.001 && Quota.Period > Duration.Zero),
            $"a quota needs at least 0.001 cores and a positive period, not {Quota}");
        Require(Quantum > Duration.Zero, $"the quantum must be positive, not {Quantum}");
        Require(ContextSwitch >= Duration.Zero, $"the cost of a context switch must not be negative, but is {ContextSwitch}");
        Require(ProcessOfNode.Count >= 1, "a container needs at least one node");
        Require(
            ProcessOfNode.All(p => p >= 0 && p < ProcessOfNode.Count),
            "process indices must be from 0 to the number of nodes - 1");
        Require(ThreadsPerProcess >= 1, $"a process needs at least 1 thread, not {ThreadsPerProcess}");
    }

    private static void Require(bool holds, string what)
    {
        if (!holds)
            throw new ArgumentException($"Core pool: {what}.");
    }
}
