using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Runs;
using Aurigraph.Scenarios;
using Aurigraph.Studies.Capacity;
using Aurigraph.Studies.Planning;
using Aurigraph.Units;

namespace Aurigraph.Studies.Tests.Capacity;

/// <summary>The steps that follow the best settings.</summary>
public sealed class StepTests
{
    /// <summary>One core checks all signatures, while those of the validators and archives idle.</summary>
    private const string Lopsided = """
        schema: aurigraph.sim/1
        name: lopsided
        duration: 4s
        costs: skylake-2ghz
        deployment:
          containers:
            - { role: validator, count: 3, cores: 2, memory: 1GB }
            - { role: business, count: 2, cores: 1, memory: 1GB }
            - { role: slim, count: 3, cores: 2, memory: 1GB }
        storage: { state: memory }
        crypto: { scheme: ml-dsa-87 }
        batching: { maxDelay: 50ms }
        workload: { accounts: { count: 10K }, stages: [ { rate: 1M/s, for: rest } ] }
        """;

    private static readonly CapacitySettings Settings = new(DefaultServiceLevel.Standard.Conditions, 1);

    [Fact]
    public void A_division_moves_cores_to_the_work_and_takes_no_more_than_the_scenario_has()
    {
        ExperimentDefinition divided = Divided(Load());
        IReadOnlyList<Container> containers = divided.Deployment.Containers;

        Assert.InRange(containers.Sum(c => c.Cores), 13, 14);
        Assert.InRange(containers.Sum(c => c.Memory.Bytes), 7e9, 8e9);
        Assert.InRange(containers.Count, 7, 8);
        Assert.InRange(CoresOf(divided, NodeRole.Business), 8, 9);
        Assert.Equal(1, Tolerance.OfQuorum(divided, LossUnit.Container));
        Assert.InRange(divided.Deployment.Nodes(NodeRole.Slim).Count(), 2, 3);
    }

    [Fact]
    public void A_division_keeps_the_cores_that_are_fixed() =>
        Assert.Equal(6, CoresOf(Divided(Load(), "deployment.containers[0].cores"), NodeRole.Validator));

    [Fact]
    public void No_organisation_gives_its_cores_to_another()
    {
        ExperimentDefinition divided = Divided(Load("deployment.containers[0].organisation=a", "deployment.containers[1].organisation=b",
            "deployment.containers[2].organisation=b"));

        Assert.Equal(6, CoresOf(divided, NodeRole.Validator));
        Assert.InRange(CoresOf(divided, NodeRole.Business), 5, 6);
    }

    [Fact]
    public void A_fixed_key_is_not_bought() => Assert.Equal([StepKind.Disks, StepKind.Network, StepKind.Memory],
        Purchase.AllFor(Load("network=lan-1g"), ["deployment.containers[1].cores"]).Select(purchase => purchase.Kind));

    [Theory]
    [Trait("Category", "slow")]
    [InlineData("2K", StepKind.Division)]
    [InlineData("1M", StepKind.Division, StepKind.Cores)]
    public async Task Steps_end_where_the_planned_load_is_reached(string rate, params StepKind[] kinds)
    {
        LoadedScenario scenario = Load($"workload.stages[0].rate={rate}/s");
        var probes = new SimulatedProbes(1, null);
        ScenarioCapacity found = await new DesignJudge(probes, Settings, scenario.Experiment, new ProbeLog()).JudgeAsync(default);

        StepToTarget[] steps = await new BetterDesigns(scenario, Settings, probes).StepsAsync(found, _ => { }, default);

        Assert.Equal(kinds, steps.Select(step => step.Kind));
        Assert.All(steps, step => Assert.True(step.Design.RecommendedTps > found.Knee!.Mid));
    }

    private static double CoresOf(ExperimentDefinition design, NodeRole role) =>
        design.Deployment.Containers.Where(c => c.Role == role).Sum(c => c.Cores);

    private static ExperimentDefinition Divided(LoadedScenario scenario, params string[] fixedKeys)
    {
        var space = new SettingsSpace(
            new Design(scenario.Experiment, scenario.Reading.ContainerGroups), Settings.Conditions, fixedKeys, default, divides: true);
        return DesignFile.Changed(scenario, space.Peaks().MaxBy(peak => peak.Score)!.Changes)!.Experiment;
    }

    private static LoadedScenario Load(params string[] overrides)
    {
        ScenarioReading reading = ScenarioReader.ReadText(Lopsided, "lopsided.yaml", overrides);
        Assert.Empty(reading.Errors);
        return new LoadedScenario("lopsided.yaml", overrides, reading.Experiment!, reading);
    }
}
