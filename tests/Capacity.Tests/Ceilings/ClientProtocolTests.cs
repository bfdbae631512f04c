using Aurigraph.Capacity.Accuracy;
using Aurigraph.Capacity.Ceilings;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Scenarios;

namespace Aurigraph.Capacity.Tests.Ceilings;

/// <summary>Simulation and ceilings charge the same for the clients, and name the same limit.</summary>
public sealed class ClientProtocolTests
{
    private const string Pair = """
        schema: aurigraph.sim/1
        name: pair
        warmup: 3s
        duration: 3s
        drain: 5s
        deployment:
          hosts: [ { id: edge, cores: 2, memory: 2GB } ]
          containers: [ { role: validator, cores: 4, memory: 2GB }, { role: business, cores: 2, memory: 2GB } ]
        crypto: { scheme: none }
        storage: { state: memory, checkpointInterval: 30s }
        workload: { accounts: { count: 10K }, stages: [ { rate: 1K/s, for: rest } ] }
        """;

    private const string Gateway = "deployment.infrastructure=[{name: haproxy, host: edge, cores: 0.5, memory: 256MB}]";

    [Theory]
    [InlineData("http", "crypto.scheme=none", Resources.AdmissionCpu, "cpu")]
    [InlineData("http", "workload.client.tls=true", Resources.AdmissionCpu, "cpu")]
    [InlineData("grpc", "crypto.scheme=ed25519", Resources.AdmissionCpu, "cpu")]
    [InlineData("grpc-batch", "crypto.scheme=ml-dsa-65", Resources.AdmissionCpu, "cpu")]
    [InlineData("http", "network.nic=50Mbps", Resources.OriginEgress, "egress")]
    [InlineData("http", Gateway, Resources.Gateway, "gateway")]
    [InlineData("driver", "costs.writePerByte=200ns", Resources.LogWriter, "log-writer")]
    public void An_overloaded_run_commits_what_the_ceiling_says_and_names_it(string protocol, string change, string resource, string name)
    {
        ExperimentDefinition experiment = Read(protocol, change).Experiment!;
        double ceiling = Given.Ceiling(experiment, resource).Tps;

        RunResult overloaded = Given.Run(experiment, 1.3 * ceiling);

        Assert.InRange(overloaded.Throughput.CommittedTps / ceiling, 0.88, 1.08);
        Assert.Equal((name, name), (overloaded.Bottleneck.Name, Given.Run(experiment, 0.7 * ceiling).Bottleneck.Name));
    }

    [Fact]
    public void A_narrow_link_is_named_instead_of_the_window_that_fills_behind_it()
    {
        ExperimentDefinition experiment =
            Read("driver", "faults=[{at: 0s, link: {from: business-1, to: validator-1}, bandwidth: 8Mbps, for: 1h}]").Experiment!;

        Bottleneck found = Given.Run(experiment, 20_000).Bottleneck;

        Assert.Equal(("egress", "link", "business-1 to validator-1"), (found.Resource, found.Part, found.Where));
    }

    [Theory]
    [InlineData("http")]
    [InlineData("grpc-batch")]
    public void A_crash_under_overload_leaves_no_transaction_on_the_way_uncounted(string protocol)
    {
        string[] changes = ["crypto.scheme=ed25519", "workload.arrival=constant", "faults=[{at: 3s, crash: business-1, restartAfter: 1s}]"];

        Throughput counts = Given.Run(Read(protocol, changes).Experiment!, 40_000).Throughput;

        Assert.InRange(counts.Submitted, 239_999, 240_000);
        Assert.Equal(counts.Submitted, counts.Final + counts.Rejected + counts.Abandoned + counts.InFlight);
    }

    [Fact]
    public void A_resolved_scenario_has_only_the_costs_of_its_protocol_and_names_those_that_it_must_borrow()
    {
        string resolved = Read("driver").ResolvedYaml;

        ScenarioReading borrowing = ScenarioReader.ReadText(resolved, "resolved.yaml", ["workload.client.protocol=http"]);

        Assert.All(ClientCosts.All, cost => Assert.DoesNotContain(NodeCostKey.NameOf(cost), resolved, StringComparison.Ordinal));
        Assert.Contains("httpPerTransaction", Assert.Single(borrowing.Warnings, w => w.Code == "costs.protocol-guessed").Text);
        Assert.Equal(Read("http").Experiment!.Costs.Node, borrowing.Experiment!.Costs.Node);
    }

    [Theory]
    [InlineData("http", "workload.transactionSize=50KB", "does not fit into a request of `http`")]
    [InlineData("driver", "workload.client.tls=true", "this key is for the public protocols")]
    public void Clients_that_cannot_work_are_an_error(string protocol, string change, string message) =>
        Assert.Contains(message, Assert.Single(Read(protocol, change).Errors).Message, StringComparison.Ordinal);

    [Fact]
    public void The_error_of_costs_leaves_timers_and_distance_alone_and_grows_near_saturation()
    {
        ExperimentDefinition near = Read("http").Experiment!, far = Read("http", "network.default.latency=100ms").Experiment!;
        double ceiling = Given.Ceiling(near, Resources.AdmissionCpu).Tps;

        Assert.InRange(WorkMs(far, 1_000) / WorkMs(near, 1_000), 0.5, 2);
        Assert.True(WorkMs(near, 0.9 * ceiling) > 4 * WorkMs(near, 1_000));

        static double WorkMs(ExperimentDefinition experiment, double tps)
        {
            RunResult result = Given.Run(experiment, tps);
            return (FinalityWork.ShareOf(LedgerMetric.P50, result, experiment) * result.Finality.P50)!.Value;
        }
    }

    [Fact]
    public void A_stream_of_cheap_batches_gets_its_share_of_a_host_that_other_work_fills()
    {
        double Committed(string protocol) => Given.Run(Read(protocol, "workload.client.host=edge", "costs.applyPerTransaction=10us",
            "deployment.containers=[{role: validator, count: 5, cores: 2, memory: 256MB, host: edge, cpuLimit: quota}, "
            + "{role: business, cores: 2, memory: 512MB, host: edge, cpuLimit: quota}]").Experiment!, 60_000).Throughput.CommittedTps;

        Assert.InRange(Committed("grpc-batch") / Committed("driver"), 0.6, 1.1);
    }

    private static ScenarioReading Read(string protocol, params string[] changes) =>
        ScenarioReader.ReadText(Pair, "pair.yaml", [$"workload.client.protocol={protocol}", .. changes]);
}
