using Aurigraph.Calibration.Projection;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Runs;
using Aurigraph.Runs.Tests;
using Aurigraph.Scenarios;
using Aurigraph.Units;

namespace Aurigraph.Calibration.Tests.Projection;

public sealed class ProjectedScenarioTests
{
    private const long Memory = 8_000_000_000;
    private static readonly string[] Far = ["live.emulateNetwork=true", "network={default: {latency: 5ms}}"];

    public static TheoryData<string> CatalogNames => [.. Catalog.BuiltIn.Scenarios().Select(s => s.Name)];

    [Theory]
    [MemberData(nameof(CatalogNames))]
    public void A_scale_model_gets_this_machine_and_its_real_loopback(string name)
    {
        ScenarioReading reading = ScenarioReader.Read(name, ["live.slowdown=40"]);
        var scenario = new LoadedScenario(name, [], reading.Experiment!, reading);

        ExperimentDefinition projected = new ProjectedScenario(scenario, "reference", 2, Memory).Read().Experiment!;

        Host host = Assert.Single(projected.Deployment.Hosts);
        Assert.Equal((2, Memory), (host.Cores, host.Memory.Bytes));
        Assert.All(projected.Deployment.Containers, c => Assert.Equal((host.Id, CpuLimit.Quota), (c.Host, c.CpuLimit)));
        Assert.Equal(Duration.FromMicroseconds(10), projected.Network.Local.Latency.Mean);
        Assert.Equal(25e9, projected.Network.Local.Bandwidth.BitsPerSecond, 1.0);
        Assert.Equal(reading.Experiment!.Batching, projected.Batching);
    }

    [Theory]
    [InlineData("live.coreShare=0.1", 0.2)]
    [InlineData("deployment.containers[0].cores=64", 4)]
    public void Containers_have_the_quotas_of_the_live_run(string change, double cores) =>
        Assert.Equal(cores, Projected(change).Read().Experiment!.Deployment.Containers[0].Cores);

    [Fact]
    public void The_written_scenario_repeats_a_projection_with_its_factor()
    {
        ProjectedScenario scenario = Projected([.. Far, "live.slowdown=3"]);
        RunResult compared = new LiveProjection(scenario, new PilotFit(1.7, 1, 1), false, CancellationToken.None)
            .AddTo(SmallRun.Run.Result, SmallRun.Scenario.Experiment);

        ExperimentDefinition again = ScenarioReader.ReadText(compared.ProjectionBasis!.Scenario, "projected.yaml").Experiment!;

        Assert.Equal(compared.ProjectionBasis.TraceHash, Simulated(again).TraceHash);
        Assert.Equal(1.7, again.Costs.MessageConstantNs / scenario.Read().Experiment!.Costs.MessageConstantNs, 0.001);
        Assert.NotEqual(SmallRun.Scenario.Experiment.Name, again.Name);
    }

    [Fact]
    public void An_emulated_network_delays_containers_that_share_this_machine()
    {
        // To the leader, to a follower and back, and to the origin.
        RunResult result = Simulated(Projected(Far).ReadWithoutCosts().Experiment!);

        Assert.Equal(20, result.Delays!.WithoutTimersP50!.Value, 0.5);
        Assert.Equal(4, Assert.Single(result.Hosts).Containers);
    }

    [Fact]
    public void A_fault_still_hits_the_host_that_it_names()
    {
        Deployment deployment = Projected("deployment.hosts=[{id: h1, cores: 8, memory: 8GB}]", "deployment.containers[1].host=h1",
            "faults=[{at: 500ms, crash: h1}]").Read().Experiment!.Deployment;

        Assert.Equal([new NodeId(NodeRole.Business, 1)], deployment.NodesOf("h1"));
    }

    [Fact]
    public void A_network_host_must_exist() => Assert.Contains("no host `h2`",
        Assert.Single(ScenarioReader.ReadText(ScenarioFolder.Small, "s.yaml", ["deployment.containers[0].networkHost=h2"]).Errors).Message,
        StringComparison.Ordinal);

    [Fact]
    public void Timers_add_to_finality_but_not_to_the_figures_without_waits()
    {
        RunResult Run(string slowdown) => Simulated(ScenarioReader.ReadText(ScenarioFolder.Small, "small.yaml",
            ["costs={base: free, diskSyncLatency: 1ms}", "consensus.appendDelay=4ms", $"live.slowdown={slowdown}"]).Experiment!);

        (RunResult fast, RunResult slow) = (Run("2"), Run("50"));

        Assert.True(slow.Finality.P50 > 15 * fast.Finality.P50);
        // Body and entry share one sync.
        Assert.All([fast, slow], r => Assert.Equal(1, r.Delays!.WithoutTimersP50!.Value, 0.05));
        Assert.All([fast, slow], r => Assert.Equal(1, r.Delays!.LogWriteMs!.Value, 0.05));
    }

    [Fact]
    public void Cpu_time_is_counted_in_cores_whatever_the_quota()
    {
        ExperimentDefinition experiment = SmallRun.Scenario.Experiment;
        RunResult result = SmallRun.Run.Result with
        {
            Environment = ThisMachine.Environment with { Cores = 8 },
            Throughput = SmallRun.Run.Result.Throughput with { CommittedTps = 1_000 },
            Containers = [.. SmallRun.Run.Result.Containers.Select(c => c with { CpuUtilisation = 0.5 })],
        };

        var figures = new RunFigures(result, experiment with { Live = new LiveSettings { CoreShare = 0.25 } }).Totals(0).ToDictionary();

        Assert.Equal((1, 0.75, 0.25), (figures["cpu.cores"], figures["cpu[validator].cores"], figures["cpu[business].cores"]));
        Assert.Equal(1, figures[ProjectedFigure.CpuPerTransaction]);
        Assert.DoesNotContain("cpu[slim].cores", figures.Keys);
    }

    [Fact]
    public void The_fit_finds_the_factor_of_a_simulated_pilot()
    {
        ProjectedScenario scenario = Projected("workload.stages[0].rate=30/s", "consensus.heartbeat=1s", "consensus.electionTimeout=10s");
        double Cores(double factor) => PilotRun.SimulatedCores(scenario, factor, CancellationToken.None);

        var fit = PilotFit.Of(Cores(1.6), Cores);

        Assert.True(fit.Matches);
        Assert.Equal(1.6, fit.CpuFactor, 0.1);
    }

    [Fact]
    public void The_fit_converges_where_cpu_time_grows_slowly() =>
        Assert.Equal(4, PilotFit.Of(Math.Pow(4, 0.25), factor => Math.Pow(factor, 0.25)).CpuFactor, 0.01);

    [Fact]
    public void A_pilot_that_no_factor_explains_says_so()
    {
        var fit = PilotFit.Of(2, factor => Math.Min(0.1 * factor, 0.5));

        Assert.Equal(10, fit.CpuFactor);
        Assert.Contains("its simulation still uses 0.5", fit.ToString(), StringComparison.Ordinal);
    }

    private static RunResult Simulated(ExperimentDefinition experiment) => LiveProjection.Simulate(experiment, CancellationToken.None).Result;

    private static ProjectedScenario Projected(params string[] changes)
    {
        ScenarioReading reading = ScenarioReader.ReadText(ScenarioFolder.Small, "small.yaml", changes);
        Assert.Empty(reading.Errors);
        return new ProjectedScenario(new LoadedScenario("small.yaml", changes, reading.Experiment!, reading), "reference", 4, Memory);
    }
}
