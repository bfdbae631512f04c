using System.Net;
using System.Net.Sockets;
using Aurigraph.Live.Load;
using Aurigraph.Live.Network;
using Aurigraph.Experiment;
using Aurigraph.Runs.Tests;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Tests.Live;

[Trait("Category", "live")]
[Collection(LiveCollection.Name)]
public sealed class SilentNodeTests
{
    private const string Scenario = """
        schema: aurigraph.sim/1
        name: live
        duration: 1s
        deployment: { containers: [ { role: validator, cores: 2, memory: 1GB }, { role: business, cores: 2, memory: 1GB } ] }
        crypto: { scheme: none }
        workload: { stages: [ { rate: 1/s, for: rest } ] }
        """;

    [Fact]
    public async Task A_driver_greets_a_silent_node_as_often_as_it_was_told_and_then_reports_the_silence()
    {
        using var folder = ScenarioFolder.With("live.yaml", Scenario);
        await using var nodes = RunningNodes.Of(folder["live.yaml"], 2);
        var origin = NodeId.Business(1);
        using var silent = new TcpListener(IPAddress.Loopback, nodes.Addresses.Peers(origin).Port);
        silent.Start();
        await using var driver = new LoadDriver(nodes.Experiment, nodes.Digest,
            new Dictionary<NodeId, NodeAddress> { [origin] = nodes.Addresses.Peers(origin) }, null, 1, _ => { });

        ConnectionException failure = await Assert.ThrowsAsync<ConnectionException>(() => driver.ConnectAsync(2, CancellationToken.None));

        int connections = 0;
        for (; silent.Pending(); connections++)
            (await silent.AcceptSocketAsync()).Dispose();
        Assert.Equal((RefusalKind.Silence, 2), (failure.Kind, connections));
    }
}
