using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Scenarios;
using Aurigraph.Simulation;
using Aurigraph.Worlds;

namespace Aurigraph.Runs.Tests;

/// <summary>A run names each setting of its scenario that it does not honour, and docs/reference/limits.md lists them.</summary>
public sealed class IgnoredSettingsTests
{
    private const string Scenario = """
        schema: aurigraph.sim/1
        name: worlds
        warmup: 0s
        duration: 1s
        deployment:
          hosts: [{ id: h, cores: 4, memory: 8GB }]
          containers: [{ role: validator, cores: 2, memory: 1GB, host: h }, { role: business, cores: 2, memory: 1GB }]
        workload: { stages: [{ rate: 10/s, for: rest }] }
        """;

    [Theory]
    [InlineData("seed=1")]
    [InlineData("live.slowdown=7")]
    [InlineData("network.nic=1Gbps", "live.emulateNetwork=true")]
    public void Neither_world_warns_of_what_it_honours(params string[] changes)
    {
        ExperimentDefinition experiment = With(changes);

        Assert.Empty(IgnoredSettings.OfLiveRun(experiment).Concat(IgnoredSettings.OfSimulation(experiment)));
    }

    [Theory]
    [InlineData("deployment.hosts", "deployment.hosts[1]={ id: other, cores: 2, memory: 1GB }")]
    [InlineData("deployment.hosts", "deployment.hosts[0].disk={ syncLatency: 5ms }")]
    [InlineData("deployment.infrastructure", "deployment.infrastructure=[{ name: cache, host: h, cores: 1 }]")]
    [InlineData("deployment.quotaPeriod", "deployment.quotaPeriod=10ms")]
    [InlineData("machine", "machine.coreSpeed=2")]
    [InlineData("network", "network.nic=1Gbps")]
    [InlineData("node.applyParallelism", "node.applyParallelism=4")]
    [InlineData("runtime.pauses", "runtime.pauses={ every: 1s, length: 1ms }")]
    [InlineData("deployment.containers[].disk", "deployment.containers[0].disk.size=1GB")]
    [InlineData("runtime.startup", "runtime.startup=1s")]
    [InlineData("safety.liveness", "safety.liveness=on")]
    [InlineData("storage.writeAmplification", "storage.writeAmplification=3")]
    public void A_live_run_names_what_only_simulations_honour(string key, string change)
    {
        ExperimentDefinition experiment = With(change);

        Assert.Contains($"`{key}`", Assert.Single(IgnoredSettings.OfLiveRun(experiment)).Text, StringComparison.Ordinal);
        Assert.Empty(IgnoredSettings.OfSimulation(experiment));
    }

    [Fact]
    public void A_simulation_names_what_only_live_runs_honour()
    {
        ExperimentDefinition experiment = With("storage.engine=leveldb", "live.coreShare=0.5");
        experiment = experiment with { Live = experiment.Live with { Certificates = new CertificateFiles("a.pem", "a.key", "ca.pem") } };

        RunResult result = SimulationRun.Execute(experiment, new RunIdentity("test", new MachineEnvironment("", "", 1, ""))).Result;

        Assert.Equal(
            ["live.certificates", "live.coreShare", "storage.engine"],
            result.Warnings.Where(w => w.Code == "simulation.setting-ignored").Select(w => w.Text.Split('`')[1]));
        Assert.Empty(IgnoredSettings.OfLiveRun(experiment));
    }

    [Theory]
    [InlineData("live.grpcPort", "live.grpcPort=9000")]
    [InlineData("live.jaeger", "live.jaeger.at=127.0.0.1:4318")]
    [InlineData("live.redis", "live.redis.at=127.0.0.1:6379")]
    [InlineData("live.postgres", "live.postgres.at=127.0.0.1:5432", "deployment.containers[2]={ role: slim, cores: 1, memory: 1GB }")]
    public void A_simulation_names_the_services_whose_work_it_does_not_charge(string key, params string[] changes) =>
        Assert.Contains($"`{key}`", Assert.Single(IgnoredSettings.OfSimulation(With(changes))).Text, StringComparison.Ordinal);

    [Fact]
    public void The_manual_lists_each_with_its_world_and_only_keys_that_exist()
    {
        string[] ofLiveRuns = KeysBelow("### Not honoured by live runs");
        string[] ofSimulations = KeysBelow("### Not honoured by simulations");

        Assert.Empty(IgnoredSettings.LiveKeys.Except(ofLiveRuns));
        Assert.Empty(IgnoredSettings.SimulatedKeys.Except(ofSimulations));
        Assert.Empty(ofLiveRuns.Concat(ofSimulations).Except(ScenarioKeyTable.Paths));
    }

    private static string[] KeysBelow(string heading) =>
    [
        .. File.ReadLines(RepositoryFolder.PathOf("docs/reference/limits.md"))
            .SkipWhile(line => line != heading).Skip(1).TakeWhile(line => !line.StartsWith('#'))
            .Where(line => line.StartsWith("| `", StringComparison.Ordinal))
            .SelectMany(row => row.Split('|')[1].Split(',')).Select(key => key.Trim(' ', '`')),
    ];

    private static ExperimentDefinition With(params string[] changes)
    {
        ScenarioReading reading = ScenarioReader.ReadText(Scenario, "worlds.yaml", changes);
        Assert.True(reading.IsValid, string.Join('\n', reading.Errors));
        return reading.Experiment;
    }
}
