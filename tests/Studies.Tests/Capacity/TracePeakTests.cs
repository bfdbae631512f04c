using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Scenarios;
using Aurigraph.Studies.Capacity;
using Aurigraph.Studies.Planning;

namespace Aurigraph.Studies.Tests.Capacity;

public sealed class TracePeakTests
{
    /// <summary>Its contract allows a little less than 1,000 TPS.</summary>
    private const string Rush = """
        schema: aurigraph.sim/1
        name: rush
        warmup: 2s
        duration: 10s
        deployment: { containers: [ { role: validator, cores: 2, memory: 2GB }, { role: business, cores: 2, memory: 2GB } ] }
        batching: { maxDelay: 30ms }
        storage: { state: memory }
        workload:
          mix: [ { name: contract, share: 100%, cpu: 1ms } ]
          stages: [ { rate: 300/s, for: rest } ]
        """;

    [Theory]
    [InlineData(0)]
    [InlineData(6)]
    [InlineData(10)]
    public async Task A_mean_is_sustained_only_if_its_peak_is_wherever_that_lies(int second)
    {
        var probe = new LoadProbe(new SimulatedProbes(1, null), DefaultServiceLevel.Standard.Conditions);

        Probe light = await probe.AskAsync(WithPeakAt(second), 100, 1, CancellationToken.None);
        Probe heavy = await probe.AskAsync(WithPeakAt(second), 300, 1, CancellationToken.None);

        Assert.Equal((true, false), (light.IsSustained, heavy.IsSustained));
        Assert.InRange(light.CommittedTps, 90, 110);
    }

    [Fact]
    public void A_plan_aims_at_the_peak() => Assert.Equal("1500/s", TargetReading.StatedIn(WithPeakAt(6)));

    /// <summary>For two seconds, the load is five times the mean.</summary>
    private static ExperimentDefinition WithPeakAt(int second)
    {
        ExperimentDefinition even = ScenarioReader.ReadText(Rush, "rush.yaml").Experiment!;
        double[] trace = [.. Enumerable.Range(0, 12).Select(at => at == second || at == second + 1 ? 25.0 : 1)];
        return even with { Workload = even.Workload with { Trace = trace } };
    }
}
