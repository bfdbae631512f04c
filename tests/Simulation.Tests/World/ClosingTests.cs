using Aurigraph.Measurement;
using Aurigraph.Simulation.Actors;
using Aurigraph.Simulation.Ledgers;
using Aurigraph.Simulation.Peers;
using Aurigraph.Simulation.Storage;
using Aurigraph.Simulation.World;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Tests.World;

/// <summary>A run with <c>simulation.closing</c> shows that its network works, and blames no network that does.</summary>
public sealed class ClosingTests
{
    private const string Load = """
        warmup: 0s
        duration: 2s
        drain: 60s
        workload: { accounts: { count: 100 }, stages: [ { rate: 40/s, for: rest } ] }
        safety: { liveness: on }

        """;

    private const string Slow = "consensus: { electionTimeout: 6s, heartbeat: 200ms }\n";
    private const string Quick = "consensus: { electionTimeout: 100ms, heartbeat: 25ms }\n";
    private const string Full = "simulation: { detail: full, closing: true, segmentSize: 4KB }\n";

    [Theory]
    [InlineData("business-1")]
    [InlineData("validator-3")]
    public void A_run_waits_for_its_first_leader_and_then_repairs_a_node(string node)
    {
        CheckedRun run = Examine(Nodes(3) + Slow + Full + $$"""
            faults:
              - { from: 100ms, every: 100ms, until: 350ms, crash: {{node}}, restartAfter: 1ms }
              - { at: 600ms, crash: {{node}}, restartAfter: 1ms, disk: damaged }
            """);

        Assert.Empty(run.Violations);
        Assert.True(run.Outcomes.Sum(kind => kind.Applied) > 0);
    }

    [Fact]
    public void A_log_without_a_hard_state_need_not_refuse_another_protocol()
    {
        using var world = new SimulatedWorld(Given.Experiment(Load + Nodes(3) + Slow + Full), new Trace());
        world.Kernel.RunUntil(VirtualTime.Zero + Duration.FromSeconds(1));
        var stores = (StoresOnFiles)world.Find(NodeId.Validator(1)).Stores;

        Assert.Null(stores.Log.Recover().State?.ProtocolState);
        Assert.All(Enumerable.Range(1, 10), seed => Assert.Null(new SettingsAudit(stores, world.Full!, new((ulong)seed)).Run()));
    }

    [Theory]
    [InlineData("trial-tokens", "validator-4")]
    [InlineData("trial-tokens", "leader")]
    [InlineData("trial-records", "validator-1")]
    public void A_network_takes_calls_although_a_validator_has_left_before_it_agreed_on_them(string application, string leaver)
    {
        CheckedRun run = Examine(Nodes(5) + Quick + $$"""
            application: {{application}}
            simulation: { detail: full, founding: true, closing: true, segmentSize: 4KB }
            faults: [ { at: 0s, crash: business-1 }, { at: 600ms, leave: {{leaver}} }, { at: 1500ms, restart: business-1 } ]
            """);

        Assert.Empty(run.Violations);
        Assert.True(run.Outcomes.Sum(kind => kind.Applied) > 0);
    }

    [Fact]
    public void An_upgrade_ends_although_a_validator_has_left_before_the_agreement()
    {
        string scenario = Load + Nodes(5) + Quick + """
            simulation: { detail: full, storedProtocol: 4, closing: true, segmentSize: 4KB }
            faults: [ { at: 0s, crash: slim-1 }, { at: 400ms, leave: validator-5 }, { at: 1500ms, restart: slim-1 } ]
            """;

        Assert.Empty(Given.Unjudged(scenario).Safety.Violations);
        Assert.Contains(Given.Log(scenario), line => line.Contains("all nodes speak protocol version 8", StringComparison.Ordinal));
    }

    [Fact]
    public void The_last_transactions_of_many_nodes_may_take_longer_than_one_drain()
    {
        CheckedRun run = SimulationRun.Examine(Given.Experiment(Quick + Full + """
            warmup: 0s
            duration: 2s
            drain: 3s
            deployment:
              containers:
                - { role: validator, count: 3, cores: 2, memory: 1GB }
                - { role: business, count: 12, cores: 2, memory: 1GB }
            costs: { applyPerTransaction: 300ms }
            workload: { accounts: { count: 100 }, stages: [ { rate: 1/s, for: rest } ] }
            safety: { liveness: on }
            faults: [ { at: 500ms, pause: validator-3, for: 10ms } ]
            """), null, CancellationToken.None);

        Assert.Empty(run.Violations);
        Assert.True(run.Length > Duration.FromSeconds(8), $"The run took only {run.Length}.");
    }

    [Fact]
    public void A_run_that_executes_no_transaction_fails()
    {
        RunResult result = Given.Unjudged(Load + Nodes(3) + Slow + """
            simulation: { closing: true }
            faults:
              - { at: 0s, crash: business-1, restartAfter: 3s }
              - { at: 100ms, crash: validator-1, restartAfter: 1ms, disk: wiped }
              - { at: 100ms, crash: validator-2, restartAfter: 1ms, disk: wiped }
            """);

        Assert.StartsWith("liveness: ", Assert.Single(result.Safety.Violations), StringComparison.Ordinal);
    }

    [Fact]
    public void A_network_that_has_executed_nothing_has_not_closed()
    {
        using var world = new SimulatedWorld(Given.Experiment(Load + Nodes(3) + Slow + Full), new Trace());

        Assert.Equal("the network has not executed a single transaction", world.Closing!.Shortfall);
    }

    [Theory]
    [InlineData("storage: { retention: 300ms }", 0)]
    [InlineData("", 1)]
    public void Only_a_retention_that_has_deleted_explains_that_an_archive_cannot_give_entries(string storage, int violations)
    {
        using var world = new SimulatedWorld(Given.Experiment(Load + Nodes(3) + Quick + Full + storage), new Trace());
        world.Kernel.RunUntil(world.Window.End);
        SimulatedNode slim = world.Find(NodeId.Slim(1));

        new WarningAudit(slim, world.Full!, new LoggedLines(slim.Id, world.Recorder))
            .Warn("cannot give another slim node entries of the archive: the retention has deleted entry 5");

        Assert.Equal(violations, world.Recorder.Safety.Violations.Count);
    }

    private static string Nodes(int validators) => $$"""
        deployment:
          containers:
            - { role: validator, count: {{validators}}, cores: 2, memory: 1GB }
            - { role: business, cores: 2, memory: 1GB }
            - { role: slim, cores: 2, memory: 1GB }

        """;

    private static CheckedRun Examine(string scenario) =>
        SimulationRun.Examine(Given.Experiment(Load + scenario), null, CancellationToken.None);
}
