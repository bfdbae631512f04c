using Aurigraph.Measurement;
using static Aurigraph.Runs.Tests.SmallNetwork;

namespace Aurigraph.Runs.Tests;

/// <summary>Clients that fail over do what the manual says of the gateway.</summary>
public sealed class GatewayClientTests
{
    private const string Ordered = "storage={ state: memory, checkpointInterval: 30s, nonces: ordered }";

    [Theory]
    [InlineData("business-1", 200)]
    [InlineData("business-container-1", 100)]
    [InlineData("business-container-1", 100, Ordered, "workload.client.resend=true")]
    [InlineData("business-container-1", 100, "workload.retry={ after: 100ms, max: 2, timeout: 1s }")]
    public void Clients_that_wait_for_answers_keep_their_load_after_a_failover(string lost, int untilNoticed, params string[] changes)
    {
        RunResult result = Behind(["duration=14s", "workload.arrival={ closed: { clients: 40, think: 10ms } }",
            $"faults=[{{ at: 2s, crash: {lost}, restartAfter: 8s }}]", .. changes]);

        Assert.InRange(Committed(result, 3..7), 0.95 * untilNoticed, 1.05 * untilNoticed);
        Assert.InRange(Committed(result, 9..14), 190, 210);
    }

    [Theory]
    [InlineData("grpc", 0.5)]
    [InlineData("http", 0)]
    public void The_clients_of_a_frozen_node_go_on_when_its_checks_have_timed_out(string protocol, double shareMeanwhile)
    {
        RunResult result = Behind("duration=14s", $"workload.client.protocol={protocol}", "workload.stages[0].rate=5K/s",
            "workload.arrival={ closed: { clients: 20, think: 200ms } }", "faults=[{ at: 3500ms, pause: business-1, for: 8s }]");

        double before = Committed(result, 1..3);
        Assert.Equal(shareMeanwhile, Committed(result, 6..10) / before, 0.05);
        // The answers that the node gives when it wakes must not add clients.
        Assert.Equal(1, Committed(result, 11..14) / before, 0.08);
    }

    [Theory]
    [InlineData("grpc-batch", true)]
    [InlineData("grpc", true)]
    [InlineData("http", false)]
    [InlineData("grpc-batch", false, Ordered, "live.maxStreamAge=2s")]
    public void Connections_of_grpc_stay_where_they_have_moved_unless_they_age(string protocol, bool stay, params string[] changes)
    {
        RunResult result = Behind(["warmup=10s", $"workload.client.protocol={protocol}", "costs.verifySignature=3ms",
            "faults=[{ at: 1s, crash: business-1, restartAfter: 1s }]", .. changes]);

        double returned = result.Containers[3].CpuUtilisation / result.Containers[4].CpuUtilisation;
        Assert.InRange(returned, stay ? 0 : 0.7, stay ? 0.2 : 1.4);
        Assert.Equal(stay, result.Warnings.Any(warning => warning.Code is "clients.not-returned"));
    }

    [Fact]
    public void Clients_leave_a_node_that_is_behind_although_the_scenario_has_no_faults()
    {
        RunResult result = Behind("warmup=10s", "deployment.containers[1].count=1", "workload.queries.perTransaction=1",
            "deployment.containers[2]={ role: business, cores: 0.2, memory: 1GB }", "workload.mix=[{ name: call, share: 100%, cpu: 3ms }]");

        Assert.InRange(result.Queries!.AnsweredShare!.Value, 0.99, 1);
    }

    [Fact]
    public void Without_a_quorum_the_gateway_refuses_all_clients()
    {
        RunResult result = Behind("warmup=10s", "faults=[{ at: 2s, crash: validator-1 }, { at: 2s, crash: validator-2 }]");

        Assert.Equal(0, result.Throughput.AdmittedTps);
        Assert.Equal("no-quorum", result.Diagnosis!.Kind);
    }

    [Fact]
    public void A_slow_first_election_takes_no_node_out() =>
        Assert.Equal(0, Behind("warmup=12s", "consensus.electionTimeout=5s").Throughput.Rejected);

    private static RunResult Behind(params string[] changes) => Run(["deployment.containers[1].count=2", "workload.client.failover=true",
        "workload.stages[0].rate=200/s", "batching.maxDelay=30ms", .. changes]);

    private static double Committed(RunResult result, Range seconds) => result.Timeline.Take(seconds).Average(row => row.CommittedTps);
}
