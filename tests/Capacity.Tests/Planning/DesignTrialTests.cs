using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Orders;
using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Tests.Search;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Scenarios;

namespace Aurigraph.Capacity.Tests.Planning;

public sealed class DesignTrialTests
{
    private static readonly PlanRules Surviving = new() { Survive = LossUnit.Container };

    [Fact]
    [Trait("Category", "slow")]
    public async Task After_a_loss_the_other_validators_share_its_subscribers_as_calculated()
    {
        // A result names only its busiest resource, so sending must cost more than applying. With three cores, the loop sends.
        ExperimentDefinition design =
            Design("costs.messagePerByte=0.5ns", "costs.applyPerTransaction=200ns", "deployment.containers[0].cores=3");

        DesignTrial trial = await DesignTrial.RunAsync(new SimulatedRunner(), design, Target(200_000), Surviving);

        double calculated = Strain.Of(design, 200_000, LossUnit.Container).Single(s => s.Resource == Resources.StreamLoop).Use;
        Assert.Null(trial.Failure);
        Bottleneck busiest = trial.Losses.Where(loss => loss.Lost.StartsWith("validator", StringComparison.Ordinal))
            .Select(loss => loss.Result.Bottleneck).MaxBy(b => b.Utilisation)!;
        Assert.Equal(Resources.EventLoop, busiest.Name);
        Assert.InRange(busiest.Utilisation / calculated, 0.85, 1.15);
    }

    [Fact]
    public async Task Subscribers_catch_up_from_the_page_cache_but_a_plan_does_not_rely_on_it()
    {
        ExperimentDefinition design = Design("costs.diskBandwidth=150MB/s", "deployment.containers[2].count=7");

        DesignTrial trial = await DesignTrial.RunAsync(new SimulatedRunner(), design, Target(200_000), Surviving);

        Assert.InRange(trial.Result.Bottleneck.Utilisation, 0, 0.8);
        Assert.NotEqual("disk", trial.Busiest.Resource);
        Assert.True(trial.Within(0.8).IsConfirmed);
        Assert.True(Planner.IsMet(design, Target(200_000), headroom: 0.05));
        Assert.Contains(Strain.Of(design, 200_000, LossUnit.Container), s => s is { Resource: Resources.DiskBandwidth, Use: > 1 });
    }

    [Fact]
    public async Task A_resource_that_is_too_busy_only_after_a_loss_keeps_a_design_from_being_confirmed()
    {
        ExperimentDefinition design = Design("network.nic=2Gbps", "deployment.containers[2].count=7");

        DesignTrial trial = await DesignTrial.RunAsync(new SimulatedRunner(), design, Target(200_000), Surviving);

        Assert.InRange(trial.Result.Bottleneck.Utilisation, 0, 0.8);
        Assert.InRange(trial.Busiest.Utilisation, 0.8, 1.01);
        Assert.False(trial.Within(0.8).IsConfirmed);
    }

    private static PlanTarget Target(double tps) => new(tps, [new Threshold("finality.p95 < 400ms", "finality.p95", "<", 400)]);

    private static ExperimentDefinition Design(params string[] overrides) => ScenarioReader.ReadText("""
        schema: aurigraph.sim/1
        name: feeding
        deployment:
          containers:
            - { role: validator, count: 4, cores: 8, memory: 4GB }
            - { role: business, count: 2, cores: 8, memory: 4GB }
            - { role: slim, count: 4, cores: 4, memory: 2GB }
        network: { nic: 25Gbps, window: 16MB }
        batching: { maxDelay: 100ms, maxTransactions: 100000 }
        crypto: { scheme: none }
        storage: { state: memory, checkpointInterval: 5s }
        costs: { diskBandwidth: 8GB/s, diskSyncLatency: 100us }
        workload: { stages: [ { rate: 1K/s, for: rest } ], accounts: { count: 10K }, client: { failover: true } }
        """, "feeding.yaml", overrides).Experiment!;
}
