using Aurigraph.Measurement;
using Aurigraph.Node.Events;
using Aurigraph.Simulation.Actors;
using Aurigraph.Simulation.Crashes;
using Aurigraph.Simulation.Files;
using Aurigraph.Simulation.Storage;
using Aurigraph.Simulation.Tests.World;
using Aurigraph.Simulation.World;
using Aurigraph.Units;
using Aurigraph.Worlds;
using Aurigraph.Worlds.Events;

namespace Aurigraph.Simulation.Tests.Crashes;

public sealed class CrashTrialTests
{
    private const string Network = """
        warmup: 0s
        duration: 2s
        drain: 30s
        deployment:
          containers:
            - { role: validator, count: 3, cores: 2, memory: 1GB }
            - { role: business, cores: 2, memory: 1GB }
            - { role: slim, cores: 2, memory: 1GB }
        batching: { maxDelay: 20ms }
        storage: { state: memory, checkpointInterval: 200ms }
        workload: { accounts: { count: 100 }, stages: [ { rate: 100/s, for: rest } ] }
        simulation: { detail: full, segmentSize: 8KB, closing: true }

        """;

    private const string Checked = Network + "safety: { liveness: on }\n";

    [Fact]
    public void Trials_take_place_and_leave_the_run_as_it_is()
    {
        const string Faults = "faults: [ { at: 1s, crash: validator-2, restartAfter: 50ms, disk: unsynced } ]";

        (IReadOnlyList<TraceBlock> tried, List<string> paths) = Run(Checked + Faults);
        (IReadOnlyList<TraceBlock> untried, List<string> others) = Run(Network + "safety: { liveness: on, checks: off }\n" + Faults);

        Assert.Contains(SimulatedRarePaths.CopyCrashed, paths);
        Assert.Contains(SimulatedRarePaths.CopyDamaged, paths);
        Assert.DoesNotContain(SimulatedRarePaths.CopyCrashed, others);
        Assert.NotEmpty(tried);
        Assert.Equal(untried, tried);
    }

    [Theory]
    [InlineData("validator-1")]
    [InlineData("business-1")]
    [InlineData("slim-1")]
    public void The_stores_pass_any_crash_and_any_damage(string node)
    {
        using SimulatedWorld world = Loaded();

        Assert.Empty(Violations(world, node, trial => trial.Crash()));
        Assert.Empty(Violations(world, node, trial => trial.Damage()));
    }

    [Theory]
    [InlineData("validator-1", "log")]
    [InlineData("validator-1", "state")]
    [InlineData("slim-1", "archive")]
    public void A_store_that_has_acknowledged_what_is_not_synced_fails(string node, string store)
    {
        using SimulatedWorld world = Loaded();
        MemoryFolder data = StoresOf(world, node).Data!;

        data.Add(store, ((MemoryFolder)data.Entries[store]).Copy());
        data.Sync();

        Assert.NotEmpty(Violations(world, node, trial => trial.Crash()));
    }

    [Fact]
    public void A_loss_that_a_start_reports_fails_if_no_damage_explains_it()
    {
        using SimulatedWorld world = Loaded();
        var archive = (MemoryFolder)StoresOf(world, "slim-1").Data!.Entries["archive"];

        archive.Add("catalog", new MemoryFile());
        archive.SyncAll();

        Assert.Contains(Violations(world, "slim-1", trial => trial.Crash()),
            violation => violation.Contains("reports damage that its folder does not have", StringComparison.Ordinal));
    }

    [Fact]
    public void A_gap_that_an_archive_names_fails_if_no_damage_explains_it()
    {
        using SimulatedWorld world = Loaded();
        var archive = (MemoryFolder)StoresOf(world, "slim-1").Data!.Entries["archive"];

        archive.Remove(SegmentFile.AllIn(archive)[1].Name);
        archive.Sync();

        Assert.Contains(Violations(world, "slim-1", trial => trial.Crash()),
            violation => violation.Contains("which it had, and no fault explains that", StringComparison.Ordinal));
    }

    private static SimulatedWorld Loaded()
    {
        var world = new SimulatedWorld(Given.Experiment(Checked), new Trace());
        world.Kernel.RunUntil(world.Window.End);
        return world;
    }

    private static StoresOnFiles StoresOf(SimulatedWorld world, string node) =>
        (StoresOnFiles)world.Nodes.Single(one => one.Id.ToString() == node).Stores;

    private static string[] Violations(SimulatedWorld world, string node, Func<CrashTrial, string?> run) =>
    [
        .. Enumerable.Range(1, 60)
            .Select(seed => run(new CrashTrial(StoresOf(world, node), world.Full!, new SeededGenerator((ulong)seed)))).OfType<string>(),
    ];

    private static (IReadOnlyList<TraceBlock> Trace, List<string> Paths) Run(string scenario)
    {
        var log = new RarePathLog();
        SimulationOutcome outcome =
            SimulationRun.Execute(Given.Experiment(scenario), new RunIdentity("test", new MachineEnvironment("", "", 1, "")), -1, log);
        Assert.Empty(outcome.Result.Safety.Violations);
        return (outcome.Blocks, log.Paths);
    }

    private sealed class RarePathLog : IEventLog
    {
        public List<string> Paths { get; } = [];

        public void Add(VirtualTime at, NodeEvent nodeEvent)
        {
            if (nodeEvent is RarePathTaken rare)
                Paths.Add(rare.Path);
        }
    }
}
