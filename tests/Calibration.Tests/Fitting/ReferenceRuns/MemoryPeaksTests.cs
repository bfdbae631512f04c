using Aurigraph.Calibration.Fitting;
using Aurigraph.Calibration.Fitting.ReferenceRuns;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Scenarios;
using Aurigraph.Simulation;
using Aurigraph.Worlds;

namespace Aurigraph.Calibration.Tests.Fitting.ReferenceRuns;

public sealed class MemoryPeaksTests
{
    [Fact]
    public void The_costs_of_a_machine_are_found_from_the_peaks_of_its_runs()
    {
        (ExperimentDefinition Experiment, RunResult Live)[] runs =
            [Run(1, 5, 10), Run(7, 5, 10), Run(3, 100_000, 50), Run(1, 100_000, 50), Run(3, 2_000, 2), Run(1, 15_000, 5)];
        Observation[] peaks = [.. runs.SelectMany(run => MemoryPeaks.Of(run.Experiment, run.Live))];

        IReadOnlyList<CostEstimate> costs = new CostGroup.Normal(ReferencePriors.Memory, peaks).Solve();

        double Cost(CostKey cost) => costs.Single(c => c.Cost == cost).Value;
        Assert.Equal(18, peaks.Length);
        Assert.InRange(Cost(NodeCost.MemoryPerProcess), 27e6, 33e6);
        Assert.InRange(Cost(NodeCost.MemoryPerNode), 3e6, 5e6);
        Assert.InRange(Cost(NodeCost.MemoryBodyGarbage), 17e6, 23e6);
        Assert.All(costs, c => Assert.True(c is { Value: >= 0, HalfWidth: > 0 }, c.ToString()));
    }

    [Fact]
    public void A_run_that_measured_no_memory_gives_no_costs()
    {
        (ExperimentDefinition experiment, RunResult live) = Run(1, 5, 10);
        RunResult unmeasured = live with { Containers = [.. live.Containers.Select(c => c with { MemoryPeak = 0 })] };

        Assert.Empty(new CostGroup.Normal(ReferencePriors.Memory, [.. MemoryPeaks.Of(experiment, unmeasured)]).Solve());
    }

    /// <summary>A simulation of a machine whose costs are far from what the fit expects, reported as a live run would be: that does not
    /// tell caches and buffers from the runtime.</summary>
    private static (ExperimentDefinition, RunResult) Run(int nodes, int rate, int delayMs)
    {
        ExperimentDefinition experiment = ScenarioReader.ReadText($$"""
            schema: aurigraph.sim/1
            name: reference
            warmup: 1s
            duration: 1s
            deployment:
              containers:
                - { role: validator, nodes: {{nodes}}, cores: 2, memory: 2GB }
                - { role: business, cores: 2, memory: 2GB }
                - { role: slim, nodes: {{nodes}}, cores: 2, memory: 2GB }
            batching: { maxDelay: {{delayMs}}ms }
            storage: { state: memory }
            costs: { base: free, memoryPerProcess: 30MB, memoryPerNode: 4MB, memoryPerLogEntry: 500B, memoryBodyGarbage: 20MB }
            workload: { accounts: { count: 10K }, stages: [{ rate: {{rate}}/s, for: rest }] }
            """, "reference.yaml").Experiment!;
        RunResult result = SimulationRun.Execute(experiment, new RunIdentity("test", new MachineEnvironment("", "", 1, ""))).Result;
        return (experiment, result with { Containers = [.. result.Containers.Select(c => c with { Memory = AsLive(c.Memory) })] });

        static MemoryByAccount AsLive(MemoryByAccount memory) =>
            memory with { StateCache = 0, WriteBuffer = 0, Runtime = memory.Runtime + memory.StateCache + memory.WriteBuffer };
    }
}
