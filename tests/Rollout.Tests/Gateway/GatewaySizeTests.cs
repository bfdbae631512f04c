using Aurigraph.Experiment;
using Aurigraph.Rollout.Compose;
using Aurigraph.Rollout.Tests.Running;
using Aurigraph.Scenarios;

namespace Aurigraph.Rollout.Tests.Gateway;

public sealed class GatewaySizeTests
{
    [Theory]
    [InlineData("http")]
    [InlineData("grpc-batch")]
    public void The_gateway_gets_cores_for_twice_the_load(string protocol)
    {
        ExperimentDefinition experiment = ScenarioReader.Read("million", [$"workload.client.protocol={protocol}"]).Experiment!;
        double needed = 2 * ClientTraffic.Of(experiment)!.GatewayLoad(1e6);

        Assert.InRange(InfrastructureServices.Limits(experiment, "haproxy").Cores, needed, needed + 1);
    }

    [Fact]
    public void Clients_that_need_gRPC_get_it_at_the_gateway_and_at_every_admitting_node()
    {
        var rollout = SampleRollout.Read(ScenarioReader.Read("million", ["workload.client.protocol=grpc-batch"]).ResolvedYaml);

        Assert.Contains("server business-3 business-container-3:9502 ", rollout.Files["haproxy/haproxy.cfg"], StringComparison.Ordinal);
        Assert.Contains("grpcPort: 9500", rollout.Files["scenario.yaml"], StringComparison.Ordinal);
    }
}
