using Aurigraph.Capacity.Ceilings;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Reports.Text;
using Aurigraph.Scenarios;
using Aurigraph.Simulation;
using Aurigraph.Testbed.Faults;
using Aurigraph.Worlds;

namespace Aurigraph.Runs.Tests;

/// <summary>Clients are spread over the gateways, and faults can take a gateway from them.</summary>
public sealed class GatewayLossTests
{
    private const int Rate = 200;
    private const int SwitchSeconds = 5;

    // Zone a has a gateway and one validator. The other gateway is alone in its zone, and nobody else has its organisation.
    private const string Scenario = """
        schema: aurigraph.sim/1
        name: edges
        warmup: 1s
        duration: 11s
        drain: 2s
        deployment:
          hosts:
            - { id: edge-1, zone: a, cores: 2, memory: 1GB }
            - { id: edge-2, zone: d, region: south, organisation: carrier, cores: 2, memory: 1GB }
            - { id: edge-3, cores: 2, memory: 1GB }
          infrastructure: [ { name: haproxy, host: edge-1, cores: 0.1 }, { name: haproxy, host: edge-2, cores: 0.1 } ]
          containers:
            - { role: validator, zone: a, region: north, cores: 2, memory: 1GB }
            - { role: validator, count: 2, zone: b, region: west, cores: 2, memory: 1GB }
            - { role: business, count: 2, zone: b, region: west, cores: 2, memory: 1GB }
        crypto: { scheme: none }
        batching: { maxDelay: 20ms }
        storage: { state: memory, checkpointInterval: 30s }
        workload: { arrival: constant, client: { failover: true }, accounts: { count: 1K }, stages: [ { rate: 200/s, for: rest } ] }
        """;

    private const string Crash = "faults=[{ at: 2s, crash: edge-1 }]";
    private const string Stays = "workload.client.failover=false";
    private const string Single = "deployment.infrastructure=[{ name: haproxy, host: edge-1 }]";
    private const string Http = "workload.client.protocol=http";

    [Theory]
    [InlineData("edge-1", "crash: edge-1")]
    [InlineData("edge-1", "crash: a")]
    [InlineData("edge-1", "crash: north")]
    [InlineData("edge-2", "crash: d")]
    [InlineData("edge-2", "crash: south")]
    [InlineData("edge-2", "crash: carrier")]
    [InlineData("edge-1", "isolate: edge-1, direction: inbound, for: 1h")]
    [InlineData("edge-1", "isolate: a, for: 1h")]
    [InlineData("edge-2", "partition: [[edge-2], [rest]], oneWay: true, for: 1h")]
    [InlineData("edge-1", "partition: [[b, d], [rest]], for: 1h")]
    public void The_clients_of_a_lost_gateway_are_rejected_until_they_switch(string host, string fault)
    {
        RunResult result = Run($"faults=[{{ at: 2s, {fault} }}]");

        LostGateway lost = Assert.Single(result.LostGateways);
        Assert.Equal((host, 2), (lost.Host, lost.Seconds));
        Assert.Equal(SwitchSeconds * Rate / 2.0, lost.Rejected, tolerance: 3);
        Assert.Equal(result.Throughput.Submitted - lost.Rejected, result.Throughput.Final);
        Assert.Contains(result.Warnings, w => w.Code == "faults.gateway-lost" && w.Text.Contains(host, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(2.5, Crash, Http)]
    [InlineData(2.5, Crash, "workload.client.protocol=grpc-batch")]
    [InlineData(2.5, Crash, "workload.submitTo=leader")]
    [InlineData(5, Crash, Stays)]
    [InlineData(10, Crash, Single)]
    [InlineData(1, Single, "faults=[{ at: 2s, crash: edge-1, restartAfter: 1s }]")]
    [InlineData(3, Single, "faults=[{ at: 2s, crash: edge-1, restartAfter: 1s, crashes: 2 }]")]
    [InlineData(3, Single, "faults=[{ at: 2s, crash: a }, { at: 5s, restart: edge-1 }]")]
    [InlineData(3, Single, "faults=[{ at: 2s, isolate: edge-1, for: 2s }, { at: 3s, isolate: edge-1, for: 2s }]")]
    [InlineData(6.5, "faults=[{ at: 2s, crash: edge-1 }, { at: 8s, crash: edge-2 }]")]
    public void An_outage_costs_the_load_of_so_many_seconds(double seconds, params string[] changes)
    {
        RunResult result = Run(changes);

        Assert.Equal(seconds * Rate, result.LostGateways.Sum(lost => lost.Rejected), tolerance: 4);
        Assert.DoesNotContain(Read(changes).Warnings, w => w.Code is "faults.restart-of-running" or "faults.no-effect");
    }

    [Theory]
    [InlineData("crash: validator-1")]
    [InlineData("pause: a, for: 1s")]
    [InlineData("partition: [[validator-2, validator-3], [rest]], for: 1s")]
    [InlineData("partition: [[a], [b]], for: 1s", "deployment.hosts[0].zone=b")]
    [InlineData("isolate: b, for: 1s", "deployment.hosts[0].zone=b")]
    public void A_gateway_that_a_fault_leaves_with_its_nodes_goes_on(string fault, params string[] changes) =>
        Assert.Empty(Run([$"faults=[{{ at: 2s, {fault} }}]", .. changes]).LostGateways);

    [Fact]
    public void A_host_that_states_no_zone_has_that_of_its_containers()
    {
        Deployment deployment =
            Read("deployment.containers[0].host=edge-3", "deployment.infrastructure[0].host=edge-3").Experiment!.Deployment;

        Assert.Equal(["edge-3"], deployment.GatewayHostsAt("a"));
        Assert.Empty(deployment.GatewayHostsAt("validator-container-1"));
    }

    [Fact]
    public void Clients_that_send_again_lose_nothing_with_their_gateway()
    {
        RunResult result = Run(Crash, "workload.client.resend=true", "storage.nonces=ordered", "safety.liveness=on");

        Assert.Equal((12 * Rate, 0), (result.Throughput.Final, result.Throughput.Rejected));
        Assert.InRange(result.Finality.Max!.Value, 1_000 * SwitchSeconds, 1_200 * SwitchSeconds);
    }

    [Fact]
    public void The_verdict_names_the_only_gateway_when_it_stops() => Assert.Contains("found the gateway on edge-1 out of service",
        Verdict.Of(Run(Crash, Single), Read(Crash, Single).Experiment!).Sentence, StringComparison.Ordinal);

    [Fact]
    public void Two_gateways_carry_twice_the_load_of_the_smaller_one_and_half_of_that_after_a_loss()
    {
        string[] unequal = [Http, "deployment.infrastructure[1].cores=0.3"];
        double one = Ceiling(Http, "deployment.infrastructure=[{ name: haproxy, host: edge-1, cores: 0.1 }]"), two = Ceiling(unequal);
        string overload = $"workload.stages[0].rate={1.3 * two:0}/s";

        RunResult whole = Run([.. unequal, overload, "warmup=7s", "duration=3s", "drain=0s"]);
        RunResult halved = Run(Http, overload, "faults=[{ at: 0s, crash: edge-2 }]", "warmup=7s", "duration=3s", "drain=0s");

        Assert.Equal(2, two / one, tolerance: 0.01);
        Assert.InRange(whole.Throughput.CommittedTps / two, 0.9, 1.1);
        Assert.Equal(("gateway", "host edge-1"), (whole.Bottleneck.Part, whole.Bottleneck.Where));
        Assert.InRange(halved.Throughput.CommittedTps / one, 0.9, 1.1);

        static double Ceiling(params string[] changes) =>
            CeilingLadder.Of(Read(changes).Experiment!).Single(c => c.Resource == Resources.Gateway).Tps;
    }

    [Theory]
    [InlineData("pause: edge-1, for: 1s", "`edge-1` has only a gateway")]
    [InlineData("link: { from: edge-1, to: business-1 }, loss: 1%, for: 1s", "`edge-1` has only a gateway")]
    [InlineData("crash: edge-3", "gateways run on `edge-1`")]
    [InlineData("partition: [[edge-1], [edge-1]], for: 1s", "in two groups")]
    public void A_fault_that_can_hit_nothing_is_an_error(string fault, string message) =>
        Assert.Contains(message, Assert.Single(Read($"faults=[{{ at: 2s, {fault} }}]").Errors).Message, StringComparison.Ordinal);

    [Fact]
    public void A_live_run_refuses_a_fault_on_a_gateway_and_warns_of_one_on_its_zone()
    {
        ExperimentDefinition onHost = Read(Crash).Experiment!, onZone = Read("faults=[{ at: 2s, crash: a }]").Experiment!;

        string refusal = Assert.Single(LiveFaultSupport.Unsupported(onHost, inProcess: true));
        Assert.Contains("has only a gateway", refusal, StringComparison.Ordinal);
        Assert.Empty(LiveFaultSupport.Unsupported(onZone, inProcess: true));
        Assert.Contains(IgnoredSettings.OfLiveRun(onZone), w => w.Text.Contains("no gateway", StringComparison.Ordinal));
    }

    private static ScenarioReading Read(params string[] changes) => ScenarioReader.ReadText(Scenario, "edges.yaml", changes);

    private static RunResult Run(params string[] changes)
    {
        ScenarioReading reading = Read(changes);
        Assert.True(reading.IsValid, string.Join('\n', reading.Errors));
        RunResult result = SimulationRun.Execute(reading.Experiment, new RunIdentity("test", new MachineEnvironment("", "", 1, ""))).Result;
        Assert.Empty(result.Safety.Violations);
        return result;
    }
}
