namespace Aurigraph.Simulation.Tests.World;

public sealed class FailoverTests
{
    [Theory]
    [InlineData("false", 2_000)]
    [InlineData("true", 3_000)]
    public void The_clients_of_a_node_that_is_down_are_served_only_with_failover(string failover, double committed) =>
        Given.Within(0.02, committed, Given.Unjudged($$"""
            warmup: 1500ms
            duration: 1s
            drain: 500ms
            deployment:
              containers:
                - { role: validator, count: 3, cores: 2, memory: 1GB }
                - { role: business, count: 3, cores: 2, memory: 1GB }
            costs: free
            workload: { arrival: constant, client: { failover: {{failover}} }, stages: [ { rate: 3K/s, for: rest } ] }
            faults: [ { at: 1s, crash: business-2 } ]
            """).Throughput.CommittedTps);
}
