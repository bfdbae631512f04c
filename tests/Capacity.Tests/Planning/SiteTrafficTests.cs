using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Orders;
using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Tests.Ceilings;
using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Tests.Planning;

/// <summary>Nodes, ceilings and bills count the same paths of the committed stream.</summary>
public sealed class SiteTrafficTests
{
    private const double Tps = 5_000;
    private const double TransactionBytes = 314;

    [Theory]
    [InlineData("a", "b", "c", 1UL)]
    [InlineData("b", "c", "a", 2UL)]
    [InlineData("c", "b", "a", 3UL)]
    public void Only_bodies_cross_zones_that_each_have_a_validator(string first, string second, string third, ulong seed)
    {
        ExperimentDefinition design = Given.Experiment($$"""
            warmup: 1s
            duration: 2s
            batching: { maxDelay: 50ms }
            deployment:
              containers:
                - { role: validator, cores: 2, memory: 1GB, zone: a }
                - { role: validator, cores: 2, memory: 1GB, zone: b }
                - { role: validator, cores: 2, memory: 1GB, zone: c }
                - { role: business, cores: 2, memory: 1GB, zone: {{first}} }
                - { role: business, cores: 2, memory: 1GB, zone: {{second}} }
                - { role: business, cores: 2, memory: 1GB, zone: {{third}} }
            """) with { Seed = seed };

        double calculated = SiteTraffic.Of(design, Tps).Values.Sum();

        Assert.InRange(calculated / (Tps * TransactionBytes), 2, 2.1);
        Assert.InRange(Given.Run(design, Tps).Traffic!.BetweenZones / calculated, 0.95, 1.05);
    }

    [Theory]
    [InlineData(LossUnit.Region, 3)]
    [InlineData(LossUnit.Container, 1)]
    public void A_connection_between_regions_carries_the_whole_stream_only_if_a_loss_sends_a_node_there(LossUnit lost, int parts)
    {
        ExperimentDefinition design = Given.Experiment("""
            network: { default: { latency: 50ms, loss: 0.00001 } }
            deployment:
              containers:
                - { role: validator, cores: 2, memory: 1GB, region: a, host: a }
                - { role: validator, cores: 2, memory: 1GB, region: b, host: b }
                - { role: validator, cores: 2, memory: 1GB, region: c, host: c }
                - { role: business, cores: 2, memory: 1GB, region: a, host: a }
                - { role: business, cores: 2, memory: 1GB, region: b, host: b }
                - { role: business, cores: 2, memory: 1GB, region: c, host: c }
              hosts: [ { id: a, cores: 4, memory: 4GB }, { id: b, cores: 4, memory: 4GB }, { id: c, cores: 4, memory: 4GB } ]
            """);
        double connection = NetworkModels.MathisLimit.For(0.00001, Units.Duration.FromMilliseconds(100)).BytesPerSecond;

        Ceiling ceiling = Strain.OfStream(design, Tps, new PlanRules { Survive = lost })!;

        Assert.Equal(parts, ceiling.Tps * TransactionBytes / connection, 0.01);
    }
}
