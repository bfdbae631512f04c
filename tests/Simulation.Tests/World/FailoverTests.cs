using Aurigraph.Measurement;

namespace Aurigraph.Simulation.Tests.World;

public sealed class FailoverTests
{
    [Theory]
    [InlineData("false", "7500ms", 2_000)]
    [InlineData("true", "5900ms", 2_000)]
    [InlineData("true", "7100ms", 3_000)]
    public void The_clients_of_a_failed_machine_are_served_only_with_failover_and_after_the_checks_of_the_gateway(
        string failover, string warmup, double committed) =>
        Given.Within(0.02, committed, Given.Unjudged($$"""
            warmup: {{warmup}}
            duration: 1s
            drain: 500ms
            deployment:
              containers:
                - { role: validator, count: 3, cores: 2, memory: 1GB }
                - { role: business, count: 3, cores: 2, memory: 1GB }
            costs: free
            workload: { arrival: constant, client: { failover: {{failover}} }, stages: [ { rate: 3K/s, for: rest } ] }
            faults: [ { at: 1s, crash: business-container-2 } ]
            """).Throughput.CommittedTps);

    [Theory]
    [InlineData("false", 2_000)]
    [InlineData("true", 3_000)]
    public void With_failover_clients_leave_a_node_that_is_cut_off(string failover, double committed) =>
        Given.Within(0.02, committed, Given.Unjudged($$"""
            warmup: 8s
            duration: 1s
            drain: 500ms
            deployment:
              containers:
                - { role: validator, count: 3, cores: 2, memory: 1GB }
                - { role: business, count: 3, cores: 2, memory: 1GB }
            costs: free
            workload: { arrival: constant, client: { failover: {{failover}} }, stages: [ { rate: 3K/s, for: rest } ] }
            faults: [ { at: 1s, isolate: business-2, for: 20s } ]
            """).Throughput.CommittedTps);

    [Theory]
    [InlineData("true", "crash: business-2")]
    [InlineData("false", "crash: business-2, restartAfter: 3s")]
    public void Clients_that_resend_get_each_transaction_final_and_offer_it_once(string failover, string fault)
    {
        RunResult result = Given.Unjudged($$"""
            warmup: 1s
            duration: 2s
            drain: 20s
            deployment:
              containers:
                - { role: validator, count: 3, cores: 2, memory: 1GB }
                - { role: business, count: 2, cores: 2, memory: 1GB }
            batching: { maxDelay: 100ms }
            storage: { state: memory, checkpointInterval: 30s, nonces: ordered }
            workload:
              arrival: constant
              accounts: { count: 1K }
              client: { failover: {{failover}}, resend: true }
              stages: [ { rate: 200/s, for: rest } ]
            simulation: { detail: full }
            faults: [ { at: 2055ms, {{fault}} } ]
            """);

        Assert.Empty(result.Safety.Violations);
        Assert.NotEqual(0, result.Throughput.Abandoned);
        Assert.InRange(result.Throughput.Final, 599, 600);
        Assert.Equal(0, result.Finality.Unfinished);
        Given.Within(0.01, 200, result.Throughput.OfferedTps);
    }
}
