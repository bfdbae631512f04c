using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Tests.Search;

/// <summary>A study with short runs must give the answers of a thorough one.</summary>
[Trait("Category", "slow")]
public sealed class ThoroughOracleTests
{
    [Theory]
    [InlineData(0)]
    [InlineData(5)]
    [InlineData(6)]
    public async Task Knee_bottleneck_finality_and_memory_agree_in_a_third_of_the_events(int design)
    {
        ExperimentDefinition scenario = DrawnDesign.Of(design).Experiment;

        (ScenarioCapacity measured, long events) = await FindAsync(scenario, isThorough: false);
        (ScenarioCapacity thorough, long thoroughEvents) = await FindAsync(scenario, isThorough: true);

        Assert.Null(measured.FallbackReason);
        Assert.InRange(measured.Knee!.Mid / thorough.Knee!.Mid, 0.95, 1.05);
        Assert.Equal(thorough.Limit!.Resources.Select(r => r.Resource), measured.Limit!.Resources.Select(r => r.Resource));
        Assert.InRange(measured.AtSeventyPercent!.Result.Finality.P95!.Value / thorough.AtSeventyPercent!.Result.Finality.P95!.Value, 0.85, 1.15);
        Assert.All(Peaks(measured).Zip(Peaks(thorough)), p => Assert.InRange((double)p.First / p.Second, 0.9, 1.1));
        Assert.InRange(measured.ContainerLossGapMs!.Value, 400, 2_500); // Timeouts are drawn from 500 to 1,000 ms.
        Assert.InRange(events, 1, thoroughEvents / 3);
    }

    private static IEnumerable<long> Peaks(ScenarioCapacity found) =>
        new[] { found.AtSeventyPercent!, found.AtKnee! }.SelectMany(p => p.MemoryByRole(found.Experiment.Deployment)).Select(m => m.Peak);

    private static async Task<(ScenarioCapacity Found, long Events)> FindAsync(ExperimentDefinition scenario, bool isThorough)
    {
        var runner = new SimulatedRunner();
        var settings = new CapacitySettings(DefaultServiceLevel.Standard.Conditions, 2) { IsThorough = isThorough };
        return (await new ScenarioSearch(runner, settings, scenario, new ProbeLog()).FindAsync(CancellationToken.None), runner.Events);
    }
}
