using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Experiment;
using Aurigraph.Runs.Tests;
using Aurigraph.Scenarios;
using Aurigraph.Testbed.Budgets;
using Aurigraph.Testbed.Systems;
using Aurigraph.Tests.Support;

namespace Aurigraph.CommandLine.Tests.Live;

/// <summary>The budgets are so small that they, and not the speed of the machine, decide what the nodes commit.</summary>
[Trait("Category", "live")]
[Trait("Suite", "promises")]
[Collection(SerialCollection.Name)]
public sealed partial class EmulatedHardwareTests : IDisposable
{
    private const string CpuGroups = "/sys/fs/cgroup/cpu";

    private static readonly string[] SlowDisk = ["--set", "storage.state=disk", "--set", "costs.diskReadIops=400/s"];

    private readonly ScenarioFolder _folder = ScenarioFolder.With("live.yaml", """
        schema: aurigraph.sim/1
        name: live
        warmup: 1s
        duration: 4s
        drain: 0s
        deployment: { containers: [ { role: validator, cores: 8, memory: 1GB } ] }
        consensus: { electionTimeout: 200ms, heartbeat: 50ms }
        batching: { maxDelay: 20ms, maxTransactions: 10 }
        mempool: { maxTransactions: 40 }
        storage: { state: memory, cache: 4MB, writeBuffer: 8MB }
        crypto: { scheme: none }
        workload: { submitTo: validator, accounts: { count: 500K, skew: none }, stages: [ { rate: 500/s, for: rest } ] }
        """);

    /// <summary>Why the quotas cannot be tested here; null if they can.</summary>
    public static string? Obstacle
    {
        get
        {
            try
            {
                IControlGroup group = ControlGroups.Detect().Make($"aurigraph-test-{Environment.ProcessId}", 1, memory: null);
                group.Remove();
                return Directory.Exists(CpuGroups) ? null : "These tests read the files of cgroup v1.";
            }
            catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
            {
                return $"Control groups cannot be made here: {problem.Message}";
            }
        }
    }

    private JsonElement Summary => LiveScenario.Summary(_folder);

    private double CommittedTps => Summary.GetProperty("throughput").GetProperty("committedTps").GetDouble();

    public void Dispose() => _folder.Dispose();

    [Requires(typeof(EmulatedHardwareTests))]
    public void Emulated_containers_start_without_their_quota_of_cores()
    {
        Deployment deployment = ScenarioReader.Read("baseline", ["deployment.containers[0].cores=0.1"]).Experiment!.Deployment;

        using var budgets = new ContainerBudgets(deployment, 1, isolated: true, machineCores: 2, SystemCalls.Current, emulates: true);

        long Read(string file) => long.Parse(
            File.ReadAllText(budgets.Containers["validator-container-1"].Folders.Select(f => Path.Combine(f, file)).First(File.Exists)),
            CultureInfo.InvariantCulture);
        Assert.NotInRange(Read("cpu.cfs_quota_us"), 0, Environment.ProcessorCount * Read("cpu.cfs_period_us"));
    }

    [Fact]
    public async Task A_slowed_disk_limits_real_nodes_as_it_limits_simulated_ones()
    {
        (await _folder.RunAsync(["run", "live.yaml", .. SlowDisk])).Exits(0);
        double simulated = CommittedTps;

        (await _folder.RunAsProcessAsync(["run", "live.yaml", "--live", "--emulate-hardware", "--slowdown", "2", .. SlowDisk])).Exits(0);

        Assert.InRange(2 * CommittedTps / simulated, 0.9, 1.1);
        Assert.Equal("disk", Summary.GetProperty("bottleneck").GetProperty("resource").GetString());
        Assert.True(Summary.GetProperty("machineSpeed").GetProperty("relative").GetDouble() > 0);
    }

    [Fact]
    public async Task Without_emulation_the_first_screen_says_that_the_disks_were_faster()
    {
        CommandOutcome outcome = (await _folder.RunAsProcessAsync(["run", "live.yaml", "--live", .. SlowDisk])).Exits(0);

        Assert.Contains("The disks were faster than the design's", outcome.OutputLines[1], StringComparison.Ordinal);
    }

    [Fact]
    public async Task What_the_nodes_of_a_container_send_each_other_does_not_pass_its_NIC()
    {
        string[] run = ["run", "live.yaml", "--live", "--set", "deployment.containers[0].nodes=3", "--set", "duration=2s"];

        (await _folder.RunAsProcessAsync(run)).Exits(0);

        Assert.True(CommittedTps > 0);
        Assert.All(Summary.GetProperty("nodes").EnumerateArray(), node => Assert.Equal(0, node.GetProperty("egressBytes").GetInt64()));
    }

    [Requires(typeof(EmulatedHardwareTests))]
    public async Task Serial_work_gets_one_slowed_core_however_many_its_container_has()
    {
        using var run = CommandProcess.Start(_folder.Path,
        [
            "run", "live.yaml", "--live", "--emulate-hardware", "--slowdown", "4", "--set", "duration=2s",
            "--set", "workload.mix=[{name: serial, share: 100%, cpu: 5ms}]", "--set", "node.applyParallelism=1",
        ]);
        (await run.EndAsync()).Exits(0);

        // One core runs 200 such contracts in a second. A busy machine can only lower that.
        Assert.InRange(4 * CommittedTps, 1, 210);
        Assert.Empty(Directory.GetDirectories(CpuGroups, $"aurigraph-{run.Id}-*"));
    }

    [Requires(typeof(EmulatedHardwareTests))]
    public async Task Idle_work_neither_adds_to_a_small_budget_nor_uses_it_up()
    {
        CommandOutcome outcome = (await _folder.RunAsProcessAsync(
        [
            "run", "live.yaml", "--live", "--emulate-hardware", "--slowdown", "30", "--set", "deployment.containers[0].cores=0.25",
            "--set", "consensus={electionTimeout: 60ms, heartbeat: 20ms}", "--set", "warmup=200ms", "--set", "duration=700ms",
            "--set", "batching.maxTransactions=4", "--set", "workload.mix=[{name: serial, share: 100%, cpu: 2ms}]",
        ])).Exits(0);

        // A quarter of a core runs 125 such contracts in a second. How many fewer it runs depends on the speed of the machine.
        Assert.InRange(30 * CommittedTps, 1, 137);
        // The idle threads of a process need about as much as this budget, so the threads that work for transactions must get most of it.
        double working = WorkingThread().Matches(outcome.Error)
            .Sum(thread => double.Parse(thread.Groups["percent"].Value, CultureInfo.InvariantCulture) / 100);
        Assert.InRange(working / 0.25, 0.8, 1.15);
    }

    [Requires(typeof(EmulatedHardwareTests))]
    public async Task A_node_restarts_in_slow_motion_and_then_has_its_slowed_core_again()
    {
        (await _folder.RunAsProcessAsync(
        [
            "run", "live.yaml", "--live", "--emulate-hardware", "--slowdown", "20", "--set", "deployment.containers[0].cores=1",
            "--set", "consensus={electionTimeout: 20ms, heartbeat: 5ms}", "--set", "warmup=500ms", "--set", "duration=700ms",
            "--set", "faults=[{at: 10ms, crash: validator-1, restartAfter: 10ms}]", "--set", "batching.maxTransactions=2",
            "--set", "workload.mix=[{name: serial, share: 100%, cpu: 5ms}]", "--set", "node.applyParallelism=1",
        ])).Exits(0);

        // With a twentieth of a core, the start alone would outlast the run.
        Assert.InRange(20 * CommittedTps, 1, 220);
    }

    [GeneratedRegex("`(?:compute [0-9]+|actors|log writer|state writer)` of [a-z0-9-]+ (?<percent>[0-9.]+) %",
        RegexOptions.CultureInvariant, Timeout.Infinite)]
    private static partial Regex WorkingThread();
}
