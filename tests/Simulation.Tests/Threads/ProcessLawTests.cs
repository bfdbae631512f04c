using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Scenarios;
using Aurigraph.Simulation.Threads;
using Aurigraph.Worlds;

namespace Aurigraph.Simulation.Tests.Threads;

/// <summary>Whole networks in which only the costs under test are above 0.</summary>
public class ProcessLawTests
{
    private const string Network = """
        schema: aurigraph.sim/1
        name: laws
        warmup: 1s
        duration: 8s
        network: lan-10g
        deployment:
          hosts: [ { id: here, cores: 4, memory: 8GB } ]
          containers:
            - { role: validator, nodes: 3, cores: 2, memory: 1GB, host: here }
            - { role: business, cores: 2, memory: 1GB, host: here }
        batching: { maxDelay: 50ms }
        storage: { state: memory }
        crypto: { scheme: none }
        workload: { accounts: { count: 5120 }, arrival: constant, stages: [ { rate: 2K/s, for: rest } ] }
        """;

    [Fact]
    public void Idle_work_follows_processes_and_nodes()
    {
        Assert.Equal(0.010 + (3 * 0.002), Cores(Run("idlePerProcess: 10ms, idlePerNode: 2ms").Result), 0.0003);
        Assert.Equal(3 * 0.012, Cores(Run("idlePerProcess: 10ms, idlePerNode: 2ms", "deployment.process=node").Result), 0.001);
    }

    [Theory]
    [InlineData(10_000)]
    [InlineData(100_000)]
    public void Collections_follow_allocation(int bytes)
    {
        double expected = 3 * 2_000.0 * bytes / NodeCosts.CollectionBytes * 0.002;
        Assert.InRange(Cores(Run($"allocationPerTransaction: {bytes}B, collection: 2ms").Result), 0.95 * expected, 1.05 * expected);
    }

    [Theory]
    [InlineData("workload.transactionSize=20KB", true)]
    [InlineData("workload.transactionSize=250B", false)]
    public void Nodes_collect_nothing_for_large_bodies(string size, bool isPooled)
    {
        RunResult result = Run("allocationPerByte: 10, collection: 2ms", size, "batching.maxDelay=5ms", "duration=4s").Result;

        Assert.Equal(isPooled, Cores(result) == 0);
        Assert.Equal(isPooled, Cores(result, container: 1) == 0);
    }

    [Fact]
    public void Only_a_cold_process_warms_up_and_it_does_so_once()
    {
        const string Costs = "warmUpCpu: 1s";
        Assert.Equal(0, Cores(Run(Costs).Result));
        Assert.Equal(0.8, 8 * Cores(Run(Costs, "runtime.start=cold").Result), 0.03);
    }

    [Fact]
    public void Compiling_follows_the_messages_of_the_process()
    {
        (_, _, CountedWork end) = Run("compileCpu: 1s", "runtime.start=cold");
        WorkCounts[] validators = [.. end.Nodes.Where(n => n.Key.Role == NodeRole.Validator).Select(n => n.Value)];
        double messages = validators.Sum(v => v.OnLoop["messageConstant"]);
        Assert.Equal(1 - Math.Exp(-messages / 10_000), validators.Sum(v => v.Busy.Seconds), 0.01);
    }

    [Theory]
    [InlineData("validator-container-1", 0.5)]
    [InlineData("validator-2", 0)]
    public void A_process_pays_for_its_start_only_after_it_has_died(string crashed, double seconds) => Assert.Equal(
        seconds, 8 * Cores(Run("startCpu: 500ms", $"faults=[{{ at: 2s, crash: {crashed}, restartAfter: 1s }}]").Result), 0.001);

    [Fact]
    public void A_checkpoint_pays_for_each_changed_page_once()
    {
        // 1,500 transfers change all ten pages of balances and all twenty pages of nonces between two checkpoints.
        double expected = 3 * 30 * StoreModel.BlockBytes * 1e-6 / StoreModel.CheckpointInterval.Seconds;
        Assert.InRange(Cores(Run("checkpointPerByte: 1us").Result), 0.88 * expected, 1.05 * expected);
    }

    [Theory]
    [InlineData("flushPerByte: 400ns")]
    [InlineData("storeMergePerByte: 400ns")]
    public void The_stores_of_a_process_share_one_thread_for_flushes_and_one_for_merging(string cost) => Assert.Equal(
        1,
        Cores(Run($"{cost}, idlePerNode: 1ns", "workload.accounts.count=1M", "storage.writeBuffer=1MB").Result),
        0.03);

    [Fact]
    public void A_backlog_of_signatures_does_not_keep_a_node_from_applying()
    {
        RunResult result = Run(
            "verifySignature: 2ms, storeReadCpu: 100us, idlePerNode: 1ns", "crypto.scheme=ed25519", "storage.state=disk", "drain=100ms")
            .Result;
        Assert.InRange(result.Throughput.CommittedTps, 0.95 * 2 / 2.2e-3, 1.05 * 2 / 2.2e-3);
        Assert.InRange(result.Nodes[^1].AppliedIndex, result.Nodes[0].AppliedIndex - 2, result.Nodes[0].AppliedIndex);
    }

    [Fact]
    public void An_overloaded_node_holds_what_becomes_final_in_two_seconds()
    {
        RunResult result = Run("applyPerTransaction: 1ms, idlePerNode: 1ns", "warmup=20s", "drain=10s").Result;
        Assert.Equal(2_000 / 3.0, result.Throughput.CommittedTps, 50.0); // Three validators apply on two cores.
        Assert.InRange(result.Finality.P50!.Value, 1_500, 2_500);
    }

    [Fact]
    public void Cold_code_costs_its_mean_and_spreads_finality()
    {
        (RunResult result, CountedWork start, CountedWork end) = Run("coldWakeUp: 1ms", "workload.stages=[{ rate: 10/s, for: rest }]");
        WorkCounts[] work = [.. end.Nodes.Select(n => n.Value.Since(start.Nodes[n.Key]))];
        Assert.Equal(1, work.Sum(w => w.Busy.Milliseconds) / work.Sum(w => w.OnLoop["coldWakeUp"]), 0.15);
        Assert.True(result.Finality.P95 - result.Finality.P50 > 1);
    }

    [Fact]
    public void The_container_of_the_leader_feeds_no_observer() => Assert.All(Enumerable.Range(1, 6), seed =>
    {
        RunResult result = Run("idlePerNode: 1ns", $"seed={seed}", "duration=2s", "consensus.dissemination=leader", "deployment.hosts=[]",
            "deployment.containers=[{ role: validator, count: 2, nodes: 2, cores: 2, memory: 1GB }, "
            + "{ role: business, nodes: 4, cores: 2, memory: 1GB }]").Result;
        NodeFigures[] validators = [.. result.Nodes.Take(4)];
        NodeFigures leader = validators.Single(n => n.Id == result.Leaders[^1].Leader);
        Assert.InRange(validators.Single(n => n.Container == leader.Container && n != leader).EgressBytes, 0, 50_000);
    });

    [Fact]
    public void An_observer_does_not_leave_a_working_validator_for_the_dead_container_of_the_last_leader() =>
        Assert.All(Enumerable.Range(1, 6), seed =>
        {
            string[] design =
            [
                $"seed={seed}", "duration=4s", "deployment.hosts=[]", "consensus.electionTimeout=150ms", "consensus.heartbeat=40ms",
                "deployment.containers=[{ role: validator, count: 3, nodes: 2, cores: 2, memory: 1GB }, "
                    + "{ role: business, nodes: 4, cores: 2, memory: 1GB }]",
            ];
            RunResult calm = Run("idlePerNode: 1ns", design).Result;
            string first = calm.Nodes.Single(n => n.Id == calm.Leaders[^1].Leader).Container;
            RunResult result = Run("idlePerNode: 1ns", [.. design, $"faults=[{{ at: 2s, crash: {first} }}]"]).Result;

            // Only the observer of the new leader itself has no choice.
            Assert.InRange(result.Nodes.Count(n => n.Id.Role == NodeRole.Business && n.LagMs.Max > 1_000), 0, 1);
        });

    [Theory]
    [InlineData(200, 200)]
    [InlineData(20_000, 1_000)]
    public void Clients_submit_at_most_once_a_millisecond(int rate, int submissions) => Assert.Equal(
        submissions * 50e-6,
        Cores(Run("submission: 50us", $"workload.stages=[{{ rate: {rate}/s, for: rest }}]").Result, container: 1),
        submissions * 1e-6);

    [Fact]
    public void The_driver_uses_the_cores_of_its_host_and_of_no_container()
    {
        const string Costs = "driverIdle: 100ms, driverPerTransaction: 200us";
        RunResult shared = Run(Costs, "workload.client.host=here").Result;
        Assert.Equal((0.1 + 0.4) / 4, shared.Hosts[0].CpuUtilisation, 0.002);
        Assert.Equal(0, Cores(shared) + Cores(shared, container: 1));
        Assert.Equal(0, Run(Costs).Result.Hosts[0].CpuUtilisation);
    }

    [Fact]
    public void Submissions_that_wait_for_a_node_which_crashes_are_rejected()
    {
        Throughput counts = Run("submission: 2ms", "faults=[{ at: 2s, crash: business-1, restartAfter: 1s }]").Result.Throughput;
        Assert.Equal(counts.Submitted, counts.Admitted + counts.Rejected);
        Assert.InRange(counts.Submitted, 17_950, 18_000);
    }

    [Fact]
    public void Submissions_that_a_paused_node_never_reads_are_in_flight_at_the_end()
    {
        Throughput counts = Run(
            "submission: 20us", "workload.stages=[{ rate: 5/s, for: rest }]", "faults=[{ at: 8100ms, pause: business-1, for: 1h }]")
            .Result.Throughput;
        Assert.InRange(counts.InFlight, 4, 5);
    }

    private static double Cores(RunResult result, int container = 0) =>
        result.Containers[container].CpuUtilisation * result.Containers[container].Cores;

    private static (RunResult Result, CountedWork AtStart, CountedWork AtEnd) Run(string costs, params string[] overrides) =>
        SimulationRun.Count(
            ScenarioReader.ReadText($"{Network}\ncosts: {{ base: free, {costs} }}\n", "laws.yaml", overrides).Experiment!,
            new RunIdentity("", new MachineEnvironment("", "", 1, "")),
            CancellationToken.None);
}
