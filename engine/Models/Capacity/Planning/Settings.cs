using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Planning;

/// <summary>The settings that searches may change, with the values that they try. <see cref="SettingsOptions"/> combines them freely on
/// given hardware, and <see cref="SettingsProfiles"/> picks a few combinations for an order. Both raise the
/// <see cref="FlowLimits"/>.</summary>
public static class Settings
{
    /// <summary>The longest wait for more entries in an append, in milliseconds. It keeps a disk with syncs of 2 ms a fifth busy.</summary>
    public const int AppendDelayMsMax = 10;

    /// <summary>The timers of batches, in milliseconds. Longer ones save next to nothing.</summary>
    public static IReadOnlyList<int> BatchDelaysMs { get; } = [1, 2, 5, 10, 20, 30, 50];

    /// <summary>Changes nothing.</summary>
    public static Change AsStated { get; } = design => design;

    /// <summary>Balances in memory, with checkpoints of those that have changed.</summary>
    public static Change InMemory { get; } = design => design.WithState(StateMode.Memory, null);

    /// <summary>Balances on disk.</summary>
    public static Change OnDisk { get; } = design => design.WithState(StateMode.Disk, null);

    /// <summary>Balances in memory, with checkpoints of all of them.</summary>
    public static Change InMemoryWithWholeCheckpoints(ExperimentDefinition scenario) =>
        design => design.WithState(StateMode.Memory, Design.CheckpointIntervalFor(scenario));

    /// <summary>Whether the balances can move: without a database, they are always in memory.</summary>
    public static bool MayMoveBalances(ExperimentDefinition scenario) => scenario.Storage.Engine != StateEngine.Memory;

    /// <summary>Caches of a size that depends on the design and the container.</summary>
    public static Change Caches(Func<ExperimentDefinition, Container, ByteCount> size) =>
        design => design.WithCaches(container => size(design.Experiment, container));

    internal static Change Dissemination(DisseminationMode mode) =>
        Of(e => e with { Consensus = e.Consensus with { Dissemination = mode } });

    internal static Change BatchDelay(Duration delay) => Of(e => e with { Batching = e.Batching with { MaxDelay = delay } });

    internal static Change AppendDelay(Duration delay) => Of(e => e with { Consensus = e.Consensus with { AppendDelay = delay } });

    /// <summary>A change that leaves the containers as they are.</summary>
    public static Change Of(Func<ExperimentDefinition, ExperimentDefinition> change) => design => design.With(change);

    /// <summary>Makes changes one after the other.</summary>
    public static Change All(params Change[] changes) => design => changes.Aggregate(design, (changed, change) => change(changed));
}
