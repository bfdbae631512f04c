using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Scenarios;

namespace Aurigraph.Simulation.Tests.World;

public sealed class FullDetailTests
{
    private const string Network = """
        warmup: 500ms
        duration: 2s
        drain: 10s
        deployment:
          containers:
            - { role: validator, count: 3, cores: 2, memory: 1GB, region: hall }
            - { role: business, cores: 2, memory: 1GB, region: hall }
            - { role: slim, cores: 2, memory: 1GB, region: hall }
        network: { default: { latency: 250us } }
        batching: { maxDelay: 20ms }
        safety: { liveness: on }

        """;

    private const string Load = "workload: { accounts: { count: 200 }, stages: [ { rate: 300/s, for: rest } ] }\n";

    private const string Full = Network + Load + "simulation: { detail: full, segmentSize: 20KB, irregular: 20% }\n";

    [Theory]
    [InlineData("{ state: disk }")]
    [InlineData("{ state: memory }")]
    [InlineData("{ nonces: any }")]
    [InlineData("{ nonces: any, state: memory }")]
    [InlineData("{ nonces: ordered, state: memory, checkpointInterval: 300ms }")]
    [InlineData("{ nonces: any, state: memory, checkpointInterval: 300ms }")]
    public void Nodes_agree_with_the_plain_ledger_after_a_power_cut(string storage)
    {
        RunResult result = Given.Result(Full + $$"""
            storage: {{storage}}
            faults: [ { at: 1500ms, crash: hall, disk: unsynced, restartAfter: 50ms } ]
            """);

        Assert.Superset(new HashSet<string> { "durability", "ledger", "archive" }, result.Safety.Checked.ToHashSet());
        Assert.Equal(5, result.Health.Restarts);
    }

    [Fact]
    public void A_node_whose_start_fails_in_the_last_instant_of_a_disk_error_starts_again() => Assert.InRange(Given.Result(Full + """
        faults:
          - { from: 500ms, every: 200ms, until: 2s, crash: business-1, restartAfter: 30ms }
          - { from: 500ms, every: 200ms, until: 2s, diskError: business-1, requests: writes, for: 30ms }
        """).Health.Restarts, 8, 16);

    [Fact]
    public void The_same_seed_gives_the_same_run()
    {
        const string scenario = Full + """
            faults:
              - { at: 1s, diskError: validator-1, requests: syncs, for: 100ms }
              - { at: 1500ms, crash: hall, disk: unsynced, restartAfter: 50ms }
            """;

        Assert.Equal(Given.Log(scenario), Given.Log(scenario));
    }

    [Fact]
    public void A_power_cut_loses_acknowledged_transactions_if_nothing_is_synced() => Assert.NotEmpty(Given.Unjudged(Full + """
        storage: { sync: none }
        faults: [ { at: 1500ms, crash: hall, disk: unsynced, restartAfter: 50ms } ]
        """).Safety.Violations);

    [Theory]
    [InlineData("any", "", "give a new network ordered nonces")]
    [InlineData("ordered", ", retry: { after: 1s, max: 1 }", "remove `retry`")]
    public void Resending_is_refused_where_it_could_pay_twice(string nonces, string retry, string remedy)
    {
        ScenarioReading reading = ScenarioReader.ReadText("schema: aurigraph.sim/1\nname: refused\n" + Network + $$"""
            storage: { state: memory, checkpointInterval: 1s, nonces: {{nonces}} }
            workload: { accounts: { count: 200 }, stages: [ { rate: 1/s, for: rest } ], client: { resend: true }{{retry}} }
            """, "refused.yaml");

        Assert.Contains(remedy, Assert.Single(reading.Errors).ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void A_validator_joins_an_idle_network_whose_balances_are_on_disk() => Assert.Equal(4, Given.Result("""
        warmup: 1s
        duration: 6s
        deployment:
          containers:
            - { role: validator, count: 4, cores: 2, memory: 1GB }
            - { role: business, cores: 2, memory: 1GB }
        costs: free
        simulation: { detail: full }
        consensus: { retainedEntries: 20, promotionLag: 10 }
        workload: { accounts: { count: 1K }, stages: [ { rate: 500/s, for: 3s }, { rate: 0/s, for: rest } ] }
        faults: [ { at: 5s, join: validator-4 } ]
        """).Consensus.Voters);

    [Theory]
    [InlineData("simulation: { detail: full }\nworkload: { accounts: { count: 1K }, stages: [ { rate: 5M/s, for: rest } ] }",
        "the limit is 2")]
    [InlineData("simulation: { detail: full }\nworkload: { transactionSize: 8B, stages: [ { rate: 1/s, for: rest } ] }",
        "at least 32 bytes")]
    [InlineData(Load + "simulation: { irregular: 10% }", "needs `simulation.detail: full`")]
    [InlineData(Load + "faults: [ { at: 1s, clock: slim-1, ahead: 1d, for: 1s } ]", "need `simulation.detail: full`")]
    public void What_a_level_of_detail_cannot_do_is_refused(string keys, string reason)
    {
        ScenarioReading reading = ScenarioReader.ReadText("schema: aurigraph.sim/1\nname: refused\n" + Network + keys, "refused.yaml");

        Assert.Contains(reason, Assert.Single(reading.Errors).ToString(), StringComparison.Ordinal);
    }
}
