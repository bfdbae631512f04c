using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Draws;
using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Reports.Capacity.Decision;
using Aurigraph.Runs;
using Aurigraph.Runs.Jobs;
using Aurigraph.Scenarios;
using Aurigraph.Studies.Capacity;
using Aurigraph.Studies.Planning;
using Aurigraph.Units;

namespace Aurigraph.Studies.Tests.Capacity;

/// <summary>What a capacity study finds beside the knee.</summary>
public sealed class BestSettingsTests
{
    /// <summary>Three validators share each slow disk, and read balances from it.</summary>
    private const string Crowded = """
        schema: aurigraph.sim/1
        name: crowded
        duration: 4s
        deployment:
          containers:
            - { role: validator, count: 3, nodes: 3, cores: 2, memory: 512MB }
            - { role: business, count: 2, cores: 1, memory: 512MB }
        storage: { state: disk, cache: 2MB, writeBuffer: 4MB }
        batching: { maxDelay: 20ms }
        costs: { base: reference, diskBandwidth: 20MB/s }
        workload:
          accounts: { count: { value: 100K, range: [10K, 100M], source: guess } }
          stages: [ { rate: 500K/s, for: rest } ]
        """;

    private static readonly CapacitySettings Settings = new(DefaultServiceLevel.Standard.Conditions, 1) { PlansHardware = false };

    [Fact]
    public void Formulas_propose_balances_in_memory_and_fewer_validators_on_a_disk()
    {
        SettingsCandidate best = Peaks(Load()).MaxBy(peak => peak.Score)!;

        Assert.Contains("storage.state=memory", best.Id, StringComparison.Ordinal);
        Assert.Contains("deployment.containers[0].nodes=1", best.Id, StringComparison.Ordinal);
    }

    [Fact]
    public void Formulas_raise_a_flow_limit_that_is_the_lowest_ceiling_and_leave_the_mempool_alone()
    {
        SettingsCandidate best = Peaks(Load("costs.diskBandwidth=1GB/s", "mempool.maxInFlight=20")).MaxBy(peak => peak.Score)!;

        Assert.Contains("mempool.maxInFlight=", best.Id, StringComparison.Ordinal);
        Assert.DoesNotContain("mempool.maxBytes", best.Id, StringComparison.Ordinal);
    }

    [Fact]
    public void Formulas_widen_a_window_that_holds_too_little_of_the_load()
    {
        Assert.DoesNotContain("network.window", Peaks(Load("network.window=64MB")).MaxBy(peak => peak.Score)!.Id, StringComparison.Ordinal);
        Assert.Contains("network.window", Peaks(Load("network.window=256KB")).MaxBy(peak => peak.Score)!.Id, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Category", "slow")]
    public async Task A_thorough_study_finds_the_knee_of_the_best_settings_to_3_percent()
    {
        var probes = new SimulatedProbes(2, null);
        ScenarioCapacity found = await new DesignJudge(probes, Settings, Load().Experiment, new ProbeLog()).JudgeAsync(default);

        BestSettings? best = await new BetterDesigns(Load(), Settings with { IsThorough = true }, probes).SettingsAsync(found, default);

        Probe refused = best!.Judged!.Probes.First(probe => !probe.IsSustained);
        Assert.InRange(Math.Min(refused.Rate, refused.KeptUpTps ?? refused.Rate) / best.Judged.Knee!.Mid, 0.97, 1.033);
    }

    [Fact]
    public async Task A_restart_is_tried_when_the_most_log_must_be_replayed()
    {
        // The contract allows 1,000 TPS. At 700, three seconds are caught up in seven, but a further 20 s of the log take over a minute.
        async Task<double?> RecoveringAsync(string interval)
        {
            LoadedScenario design = Load("deployment.containers[0].nodes=1", "storage.state=memory", "batching.maxDelay=80ms",
                "costs.diskBandwidth=1GB/s", "deployment.containers[1].cores=2", "workload.mix=[{name: call, share: 100%, cpu: 1ms}]",
                "workload.stages[0].rate=700/s", $"storage.checkpointInterval={interval}");
            var judge = new DesignJudge(new SimulatedProbes(1, null), Settings with { Conditions = [] }, design.Experiment, new ProbeLog());
            return (await judge.JudgeAsync(CancellationToken.None)).RecoveringTps;
        }

        Assert.Equal(700, await RecoveringAsync("1s"));
        Assert.InRange((await RecoveringAsync("20s"))!.Value, 300, 550);
    }

    [Fact]
    public void No_setting_changes_hardware_signatures_or_archives() => Assert.DoesNotContain(
        Peaks(Load()).SelectMany(peak => peak.Changes).Select(change => change.Path.Split('.')[^1]),
        key => key is "count" or "cores" or "memory" or "verify" or "follow");

    [Fact]
    public void Validators_that_share_one_container_stay_at_least_three()
    {
        LoadedScenario scenario = Load("deployment.containers[0].count=1");

        Assert.All(Peaks(scenario), peak =>
            Assert.Equal(3, DesignFile.Changed(scenario, peak.Changes)!.Experiment.Deployment.Nodes(NodeRole.Validator).Count()));
    }

    [Fact]
    public void A_fixed_key_keeps_its_value_while_others_change()
    {
        string[] changed = [.. Peaks(Load(), "deployment.containers[0].nodes").SelectMany(peak => peak.Changes).Select(c => c.Path)];

        Assert.DoesNotContain("deployment.containers[0].nodes", changed);
        Assert.Contains("storage.state", changed);
    }

    [Fact]
    public void A_ledger_keeps_its_nonces() => Assert.DoesNotContain(
        Peaks(Load("storage.nonces=any")).SelectMany(peak => peak.Changes), change => change.Path == "storage.nonces");

    [Fact]
    public void The_likely_range_is_the_same_however_uncertain_the_number_of_accounts_is()
    {
        static LikelyRange RangeOf(LoadedScenario scenario) => LikelyRange.Of(scenario.Experiment, scenario.Reading.Draws!, 1_000);

        LikelyRange range = RangeOf(Load());

        Assert.Equal(RangeOf(Load("workload.accounts.count=100K")), range);
        Assert.InRange(1_000, range.Low + 1, range.High - 1);
    }

    [Theory]
    [InlineData(400, 400, 400)]
    [InlineData(980, 700, 890)]
    public async Task Only_a_load_with_room_for_the_backlog_recovers_from_a_restart(double tps, double least, double most)
    {
        // The contract allows 1,000 TPS. At 980, a backlog of three seconds would take minutes to execute.
        LoadedScenario design = Load("deployment.containers[0].nodes=1", "storage.state=memory", "batching.maxDelay=80ms",
            "costs.diskBandwidth=1GB/s", "deployment.containers[1].cores=2", "workload.mix=[{name: call, share: 100%, cpu: 1ms}]");
        ExperimentDefinition planned = DesignFile.Changed(design, [FormattableString.Invariant($"workload.stages[0].rate={tps}/s")])!.Experiment;

        ScenarioCapacity judged = await new DesignJudge(new SimulatedProbes(1, null), Settings with { Conditions = [] }, planned, new ProbeLog())
            .JudgeAsync(CancellationToken.None);

        Assert.InRange(judged.RecoveringTps!.Value, least, most);
    }

    [Fact]
    [Trait("Category", "slow")]
    public void The_written_scenario_sustains_its_load_with_another_seed()
    {
        LoadedScenario[] scenarios = [Load(), Load("name=faster", "costs.diskBandwidth=40MB/s")];
        CapacityStudy study = StudyRun.Execute(new StudyRequest(["a", "b"], [], Settings, null), scenarios, new LocalRunner(2), null, null,
            CancellationToken.None);
        BestSettings best = study.Scenarios[0].Tuned!;
        ScenarioReading written = ScenarioReader.ReadText(best.ScenarioText!, SettingsWords.FileOf("crowded"), ["seed=77", "duration=20s"]);

        RunResult run = Simulator.Run(new LoadedScenario("best", [], written.Experiment!, written), null, null, CancellationToken.None).Result;

        Assert.True(best.SustainedTps > 5 * study.Scenarios[0].Knee!.Mid, $"{best.SustainedTps}");
        Assert.InRange(run.Throughput.CommittedTps / best.RecommendedTps, 0.99, 1.01);
        Assert.Contains(best.Judged!.CaughtUp, written.Experiment!.Thresholds);
        Assert.InRange(best.WithAllValidatorsTps!.Value, 1, best.SustainedTps);
        Assert.InRange(run.Finality.P95!.Value, 1, 200);
        Assert.Equal(["costs.diskBandwidth"], study.Contrast!.Changes[0].Keys);
        Assert.InRange(study.Contrast.Changes[0].Gain, 0.6, 1.3);
        Assert.False(study.Contrast.IsSimulated);
        Assert.Equal(0, study.Cases.Single(c => c.Change == "100M accounts").BestTps);
        Assert.Null(study.Search);
    }

    [Fact]
    [Trait("Category", "slow")]
    public async Task A_thorough_study_simulates_the_contrast_that_others_calculate()
    {
        (LoadedScenario first, LoadedScenario other) = (Load(), Load("name=faster", "costs.diskBandwidth=40MB/s"));
        double ceiling = CeilingLadder.Of(first.Experiment)[0].Tps;
        Task<ScenarioContrast?> ContrastAsync(bool isThorough) =>
            new ContrastStudy(new SimulatedProbes(2, null), Settings with { IsThorough = isThorough })
                .FindAsync(first, ceiling, other, CancellationToken.None);

        (ScenarioContrast? calculated, ScenarioContrast? simulated) = (await ContrastAsync(false), await ContrastAsync(true));

        Assert.Equal((false, true), (calculated!.IsSimulated, simulated!.IsSimulated));
        Assert.InRange(Assert.Single(simulated.Changes).Gain, 0.6, 1.3);
        Assert.InRange((1 + calculated.Changes[0].Gain) / (1 + simulated.Changes[0].Gain), 0.85, 1.15);
    }

    private static IReadOnlyList<SettingsCandidate> Peaks(LoadedScenario scenario, params string[] fixedKeys) => new SettingsSpace(
        new Design(scenario.Experiment, scenario.Reading.ContainerGroups), Settings.Conditions, fixedKeys, CancellationToken.None).Peaks();

    private static LoadedScenario Load(params string[] overrides)
    {
        ScenarioReading reading = ScenarioReader.ReadText(Crowded, "crowded.yaml", overrides);
        return new LoadedScenario("crowded.yaml", overrides, reading.Experiment!, reading);
    }
}
