using Aurigraph.Units;

namespace Aurigraph.Scenarios.Tests;

public sealed class ServiceSettingTests
{
    // The five nodes have the ports 7600 to 7614.
    private const string Scenario = """
        schema: aurigraph.sim/1
        name: services
        deployment:
          containers:
            - { role: validator, cores: 2, memory: 1GB }
            - { role: business, count: 2, cores: 2, memory: 1GB }
            - { role: slim, cores: 2, memory: 1GB, follow: headers }
            - { role: slim, cores: 2, memory: 1GB }
        workload: { stages: [ { rate: 10/s, for: rest } ] }

        """;

    private const string Postgres = "live.postgres.at=127.0.0.1:5432";

    [Theory]
    [InlineData("live.postgres.node", "`validator-1` keeps no archive", Postgres, "live.postgres.node=validator-1")]
    [InlineData("live.postgres.node", "name one such as `slim-2`", Postgres, "live.postgres.node=slim-1")]
    [InlineData("live.postgres.node", "`slim-9` is not a node", Postgres, "live.postgres.node=slim-9")]
    [InlineData("live.postgres", "add a slim node with `follow: full`", Postgres, "deployment.containers[3].follow=none")]
    [InlineData("live.postgres.at", "from 1 to 65535", "live.postgres.at=127.0.0.1:0")]
    [InlineData("live.redis.at", "from 1 to 65535", "live.redis.at=127.0.0.1:65536")]
    [InlineData("live.jaeger.at", "port 7614 belongs to slim-2", "live.jaeger.at=localhost:7614")]
    [InlineData("live.redis.at", "port 5432 belongs to `live.postgres`", Postgres, "live.redis.at=127.0.0.1:5432")]
    [InlineData("live.redis.at", "port 9001 belongs to the gRPC of business-2", "live.grpcPort=9000", "live.redis.at=127.0.0.1:9001")]
    [InlineData("live.grpcPort", "ports 7599 to 7600, but 7600 belongs to validator-1", "live.grpcPort=7599")]
    [InlineData("live.grpcPort", "9002 belongs to business-1", "live.grpcPort=9002",
        "live.addresses=[ { node: business-1, at: 10.0.0.2:9000 } ]")]
    [InlineData("live.maxStreamAge", "could pay twice", "live.maxStreamAge=10min", "storage.nonces=any")]
    public void A_setting_that_cannot_work_is_an_error_at_its_key(string key, string text, params string[] changes)
    {
        string error = Assert.Single(ScenarioReader.ReadText(Scenario, "services.yaml", changes).Errors).ToString();

        Assert.Contains(key + ":", error, StringComparison.Ordinal);
        Assert.Contains(text, error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("live.grpcPort=7598")]
    [InlineData("live.grpcPort=7615")]
    [InlineData("live.redis.at=10.0.0.9:7600")]
    [InlineData("live.grpcPort=9000", "live.addresses=[ { node: validator-1, at: 10.0.0.2:9000 } ]")]
    public void Ports_beside_those_of_the_nodes_or_on_another_machine_are_valid(params string[] changes) =>
        Assert.Empty(ScenarioReader.ReadText(Scenario, "services.yaml", changes).Errors);

    [Fact]
    public void Streams_have_a_greatest_age_only_if_the_scenario_sets_one()
    {
        const string Ordered = "storage={ nonces: ordered, state: memory, checkpointInterval: 30s }";
        static Duration? AgeWith(params string[] changes) =>
            ScenarioReader.ReadText(Scenario, "services.yaml", [Ordered, .. changes]).Experiment!.Live.StreamAgeMax;

        Assert.Null(AgeWith("live.grpcPort=9000"));
        Assert.Equal(Duration.FromSeconds(600), AgeWith("live.maxStreamAge=10min"));
    }

    [Fact]
    public void The_first_slim_node_that_receives_bodies_exports()
    {
        ScenarioReading reading = ScenarioReader.ReadText(Scenario, "services.yaml", [Postgres]);

        Assert.Equal(NodeId.Slim(2), reading.Experiment!.Live.Services.Postgres!.ExporterIn(reading.Experiment.Deployment));
    }
}
