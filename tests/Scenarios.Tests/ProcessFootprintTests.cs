using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Tests;

public sealed class ProcessFootprintTests
{
    private const double Tps = 100_000;
    private const double BodyBytesPerSecond = Tps * 314;

    private static readonly ExperimentDefinition Million = ScenarioReader.Read("million", []).Experiment!;

    [Theory]
    [InlineData(NodeRole.Validator, 1)]
    [InlineData(NodeRole.Slim, 1)]
    [InlineData(NodeRole.Business, 1 + (2 / 3.0))]
    public void Garbage_follows_the_bodies_that_a_node_receives_and_two_copies_of_those_that_it_admits(NodeRole role, double copies) =>
        Assert.Equal(copies * BodyBytesPerSecond, Of(role).Advance(Load(seconds: 60, Tps)).BodyRate, tolerance: 1);

    [Fact]
    public void Short_periods_reach_the_garbage_of_one_long_period()
    {
        ProcessFootprint process = Of(NodeRole.Validator);

        double[] rates = [.. Enumerable.Range(0, 300).Select(_ => process.Advance(Load(seconds: 0.2, Tps)).BodyRate)];

        Assert.Equal(BodyBytesPerSecond, rates[^1], tolerance: 1);
    }

    [Fact]
    public void A_heap_keeps_its_size_after_a_load_until_its_process_ends()
    {
        ProcessFootprint process = Of(NodeRole.Validator);
        ProcessLoad idle = Load(seconds: 60, tps: 0);
        process.Advance(Load(seconds: 60, Tps));

        Assert.Equal(BodyBytesPerSecond, process.Advance(idle).BodyRate, tolerance: 1);
        process.Advance(idle with { Nodes = 0 });
        Assert.Equal(0, process.Advance(idle).BodyRate);
    }

    [Theory]
    [InlineData(0.5e6, 0)]
    [InlineData(2e6, 18e6 - NodeCosts.CollectionBytes)]
    [InlineData(16e6, 64e6 - NodeCosts.CollectionBytes)]
    public void Waiting_transactions_grow_the_young_generation_up_to_its_limit_and_it_stays_that_large(double waiting, double growth)
    {
        ProcessFootprint process = Of(NodeRole.Business);

        process.Advance(Load(seconds: 1, Tps) with { MempoolBytes = waiting });

        Assert.Equal(growth, process.Advance(Load(seconds: 1, tps: 0)).YoungGrowthBytes);
    }

    private static ProcessFootprint Of(NodeRole role) => new(Million, Million.Deployment.Containers.First(c => c.Role == role));

    private static ProcessLoad Load(double seconds, double tps) => new(seconds, 1, tps * seconds, tps * seconds / 1_000);
}
