using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Planning;
using Aurigraph.Experiment;
using Aurigraph.Runs;
using Aurigraph.Runs.Jobs;
using Aurigraph.Studies.Planning;
using static Aurigraph.Studies.Tests.Planning.GivenNeeds;

namespace Aurigraph.Studies.Tests.Planning;

/// <summary>Formulas for bursts and for long calls spare an order the simulations that would fail.</summary>
public sealed class UnevenLoadTests
{
    private const string Bursts = "workload.arrival={burst: {factor: 3, on: 1s, off: 3s}}";

    private static readonly Threshold P99 = new("finality.p99 < 500ms", "finality.p99", "<", 500);

    [Theory]
    [InlineData(20, 2.9, 3)]
    [InlineData(1_000, 1.48, 1.52)]
    [InlineData(5_000, 1, 1)]
    public void A_burst_needs_less_capacity_the_longer_its_transactions_may_wait(double limitMs, double least, double most) =>
        Assert.InRange(
            BurstPeak.Factor(Load(Plain, Bursts).Experiment, new PlanTarget(1_000, [P99 with { Limit = limitMs }])), least, most);

    [Fact]
    public void An_order_for_bursts_has_the_cores_for_them() =>
        Assert.InRange(Cheapest(Load(Plain, Bursts), 100_000, OnAws).Highest, 280_000, 450_000);

    [Fact]
    public void Long_calls_queue_behind_each_other_as_in_a_simulation()
    {
        LoadedScenario calls = Load(Plain, "workload.mix=[{name: pay, share: 97.5%}, {name: long, share: 2.5%, cpu: 400ms}]",
            "workload.stages=[{rate: 40/s, for: rest}]", "duration=1200s", "node.applyParallelism=4", "thresholds=[]");

        double simulated = Simulator.Run(calls, null, null, CancellationToken.None).Result.Finality.P95!.Value / 1_000;

        // Without the queue, no transaction would wait longer than one call.
        Assert.InRange(LatencyFloor.Of(calls.Experiment, 40).Finality(0.95), Math.Max(0.45, 0.7 * simulated), simulated);
    }

    [Fact]
    public void A_very_rare_call_adds_only_its_own_time_to_the_longest_finality() => Assert.InRange(LatencyFloor.Of(
        Load(Plain, "workload.mix=[{name: pay, share: 99.9999%}, {name: long, share: 0.0001%, cpu: 300ms}]").Experiment, 300).Finality(1),
        0.3, 0.35);

    [Theory]
    [InlineData(0.5, false)]
    [InlineData(5, true)]
    public void Formulas_and_simulation_agree_on_whether_long_calls_make_a_node_refuse_queries(double percent, bool refuses)
    {
        string mix =
            FormattableString.Invariant($"[{{name: pay, share: {100 - percent}%}}, {{name: long, share: {percent}%, cpu: 400ms}}]");
        LoadedScenario calls = Load(Plain, $"workload.mix={mix}", "workload.queries.perTransaction=1",
            "workload.stages=[{rate: 20/s, for: rest}]", "duration=300s", "thresholds=[]");

        double? answered = Simulator.Run(calls, null, null, CancellationToken.None).Result.Queries!.AnsweredShare;

        Assert.Equal(refuses, answered < 0.999);
        Assert.Equal(refuses, !Planner.IsMet(calls.Experiment, new PlanTarget(20, []), headroom: 0));
    }

    [Fact]
    public async Task A_limit_that_the_queue_of_long_calls_breaks_is_refused_without_a_simulation()
    {
        LoadedScenario calls = Load(Plain, "workload.mix=[{name: pay, share: 99.98%}, {name: long, share: 0.02%, cpu: 400ms}]");

        PlanAnswer answer = await new PlanRun(calls, new PlanTarget(3_000, [P99]), OnAws, new LocalRunner(1)) { IsBrief = true }
            .FindAsync(null);

        Assert.Empty(answer.Failed);
        Assert.True(answer.First.Obstacle!.IsOfCalls);
        Assert.InRange(answer.HighestOrder!.Target.Tps, 500, 2_000);
    }
}
