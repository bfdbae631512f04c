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
        var probe = new Trial(new SimulatedProbes(1, null), DefaultServiceLevel.Standard.Conditions);

        Probe light = await probe.AskAsync(WithPeakAt(second), 100, 1, CancellationToken.None);
        Probe heavy = await probe.AskAsync(WithPeakAt(second), 300, 1, CancellationToken.None);

        Assert.Equal((true, false), (light.IsSustained, heavy.IsSustained));
        Assert.InRange(light.CommittedTps, 90, 110);
    }

    [Fact]
    public void The_worst_stretch_has_both_a_spike_and_a_plateau_that_lie_far_apart()
    {
        ExperimentDefinition scenario = ScenarioReader.ReadText(Rush, "rush.yaml", ["duration=98s"]).Experiment!;
        double[] trace = [.. Enumerable.Range(0, 100).Select(at => at == 10 ? 8.0 : at is >= 50 and < 80 ? 5 : 1)];

        var stretch = WorstStretch.Of(scenario.Workload with { Trace = trace });

        Assert.Equal(8 / trace.Average(), stretch.Factors[0], 6);
        Assert.Equal(5 / trace.Average(), stretch.Mean, 6);
    }

    [Fact]
    public async Task A_peak_that_ends_before_its_queue_breaks_the_limit_is_sustained()
    {
        // The peak brings 1,100 TPS for two seconds, which leaves a queue of about a quarter of a second.
        var probe = new Trial(new SimulatedProbes(1, null), [new("finality.p95 < 1s", "finality.p95", "<", 1_000)]);

        Assert.True((await probe.AskAsync(WithPeakAt(6), 220, 1, CancellationToken.None)).IsSustained);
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
