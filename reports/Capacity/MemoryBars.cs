using Aurigraph.Capacity.Study;
using Aurigraph.Measurement;
using Aurigraph.Reports.Text;

namespace Aurigraph.Reports.Capacity;

/// <summary>The memory of the container that is closest to its limit, by account.</summary>
/// <param name="Scenario">The scenario.</param>
/// <param name="Container">ID of the container.</param>
/// <param name="Parts">Bytes by account, in the order of <see cref="MemoryAccounts.Names"/>.</param>
/// <param name="Limit">Memory limit in bytes.</param>
internal sealed record MemoryBars(ScenarioView Scenario, string Container, IReadOnlyList<long> Parts, long Limit)
{
    public long Total => Parts.Sum();

    public bool IsOver => Total > Limit;

    /// <summary>Memory at 70 % of the knee. For a scenario without a knee, the memory taken before the first transaction.</summary>
    public static IReadOnlyList<MemoryBars> Of(StudyView view) => [.. view.Scenarios.Select(Of).Where(b => b is not null).Select(b => b!)];

    /// <summary>The memory of one design, as above; null if it has no containers.</summary>
    public static MemoryBars? Of(ScenarioView scenario)
    {
        if (scenario.Capacity.AtSeventyPercent is { } point && scenario.Fullest is { } fullest)
        {
            ContainerFigures container = point.Result.Containers.First(c => c.Id == fullest.Container);
            return new MemoryBars(scenario, container.Id, MemoryAccounts.Values(container.Memory), container.MemoryLimit);
        }
        return BeforeLoad(scenario, scenario.Capacity.Experiment);
    }

    /// <summary>The memory that a variant of a scenario takes before the first transaction; null if it has no containers.</summary>
    public static MemoryBars? BeforeLoad(ScenarioView scenario, Experiment.ExperimentDefinition variant)
    {
        Experiment.Container? tightest =
            variant.Deployment.Containers.MaxBy(c => (double)c.FixedMemory.Bytes / Math.Max(1, c.Memory.Bytes));
        if (tightest is null)
            return null;
        long runtime = (tightest.RuntimeBase.Bytes + tightest.ThreadStack.Bytes * tightest.Threads) * tightest.Processes;
        return new MemoryBars(scenario, tightest.Id, [runtime, tightest.StateCache.Bytes * tightest.Processes,
            tightest.WriteBuffer.Bytes * tightest.WriteBuffers * tightest.Processes, 0, 0, 0, 0], tightest.Memory.Bytes);
    }
}
