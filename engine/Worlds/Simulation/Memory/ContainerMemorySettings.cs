using Aurigraph.Experiment;
using Aurigraph.Simulation.Cores;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Memory;

/// <summary>Settings of a <see cref="ContainerMemory"/>.</summary>
public sealed record ContainerMemorySettings
{
    /// <summary>The memory limit; positive.</summary>
    public required ByteCount Limit { get; init; }

    /// <summary>What happens when the limit is exceeded.</summary>
    public required MemoryLimitAction OnLimit { get; init; }

    /// <summary>What the accounts of all nodes may hold. More is refused, as in a live node, and never kills. Null for no such
    /// limit.</summary>
    public ByteCount? LoadLimit { get; init; }

    /// <summary>The process index of each node of the container, from 0. All 0 when the nodes share one process.</summary>
    public required IReadOnlyList<int> ProcessOfNode { get; init; }

    /// <summary>Settings for a container of an experiment.</summary>
    /// <param name="container">Limit, nodes and processes.</param>
    /// <param name="onLimit">What happens when the limit is exceeded.</param>
    public static ContainerMemorySettings Of(Container container, MemoryLimitAction onLimit) => new()
    {
        Limit = container.Memory,
        OnLimit = onLimit,
        ProcessOfNode = CorePoolSettings.ProcessesOf(container),
    };

    /// <summary>Throws if a value is out of range.</summary>
    /// <exception cref="ArgumentException">The message names the value and its range.</exception>
    internal void Validate()
    {
        if (Limit <= ByteCount.Zero)
            throw new ArgumentException($"Container memory: the limit must be positive, not {Limit}.");
        if (ProcessOfNode.Count == 0 || ProcessOfNode.Any(p => p < 0 || p >= ProcessOfNode.Count))
            throw new ArgumentException("Container memory: it needs nodes, and process indices from 0 to the number of nodes - 1.");
    }
}
