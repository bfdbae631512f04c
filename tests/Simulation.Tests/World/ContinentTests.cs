using Aurigraph.Measurement;

namespace Aurigraph.Simulation.Tests.World;

public sealed class ContinentTests
{
    [Fact]
    public void With_the_default_timers_the_two_most_distant_validators_go_on_alone()
    {
        RunResult result = Given.Result("""
            duration: 15s
            deployment:
              containers:
                - { role: validator, cores: 2, memory: 2GB, region: eu-central }
                - { role: validator, cores: 2, memory: 2GB, region: us-east }
                - { role: validator, cores: 2, memory: 2GB, region: ap-northeast }
                - { role: business, cores: 2, memory: 2GB, region: eu-central }
            network: wan-3-regions
            workload: { stages: [ { rate: 100/s, for: rest } ] }
            faults: [ { at: 8s, crash: us-east } ]
            """);

        Assert.Equal(result.Throughput.Submitted, result.Throughput.Final);
        Assert.InRange(result.Finality.P99!.Value, 230, 5_000);
    }
}
