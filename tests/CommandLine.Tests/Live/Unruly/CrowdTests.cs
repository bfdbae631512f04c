using System.Globalization;
using System.Text.Json.Nodes;
using Aurigraph.CommandLine.Tests.Hosting;
using Aurigraph.Units;
using Xunit.Abstractions;

namespace Aurigraph.CommandLine.Tests.Live.Unruly;

/// <summary>Small real nodes carry a steady load beside 200 unruly clients. AURIGRAPH_CROWD_SECONDS says for how long, and
/// AURIGRAPH_CROWD_SEED draws other clients.</summary>
[Trait("Category", "live")]
[Collection(SerialCollection.Name)]
public sealed class CrowdTests(ITestOutputHelper output)
{
    private const int Clients = 200;

    [Theory]
    [InlineData("256MB")]
    [InlineData("512MB")]
    public async Task No_node_stops_or_fails_and_a_polite_client_gets_99_percent_of_its_answers(string memory)
    {
        await using var network = new ApplicationNetwork(
            1, $"deployment.containers[0].memory={memory}", $"deployment.containers[1].memory={memory}",
            "workload.client.protocol=grpc-batch")
        {
            Storage = "state: disk",
        };
        network.Start(new Shelf(), network.All);
        await network.UntilReadyAsync(network.All);
        Assert.Equal("applied", await network.OutcomeAsync((await network.SendAsync(0, [], [], [], Shelf.Small(0)))!));
        NodePorts[] ports = await Task.WhenAll(network.All.Select(node => PortsOfAsync(network, node)));
        using CancellationTokenSource end = new(TimeSpan.FromSeconds(Setting("AURIGRAPH_CROWD_SECONDS", 300)));
        using PoliteClient polite = new(ports);

        Task<int[]> crowd = Task.WhenAll(Enumerable.Range(Clients * Setting("AURIGRAPH_CROWD_SEED", 1), Clients)
            .Select(seed => Task.Run(() => new UnrulyClient(seed, ports).RunAsync(end.Token))));
        await Task.Run(() => polite.RunAsync(end.Token));

        output.WriteLine($"The unruly clients opened {(await crowd).Sum():N0} connections.");
        foreach (((string request, string outcome), int count) in polite.Outcomes.OrderBy(pair => pair.Key))
            output.WriteLine($"{request}: {count} {outcome}");
        foreach (NodeId node in network.All)
            await AssertUnharmedAsync(network, node);
        await network.UntilEqualAsync(network.All);
        double answered = polite.Outcomes.Where(pair => pair.Key.Outcome == PoliteClient.Answered).Sum(pair => pair.Value);
        Assert.InRange(answered / polite.Outcomes.Values.Sum(), 0.99, 1);
    }

    private static int Setting(string variable, int usual) =>
        Environment.GetEnvironmentVariable(variable) is { Length: > 0 } text ? int.Parse(text, CultureInfo.InvariantCulture) : usual;

    private static async Task<NodePorts> PortsOfAsync(ApplicationNetwork network, NodeId node)
    {
        JsonNode ports = (await network.Operated.GetAsync(node, "/api/v11/info"))!["network"]!["ports"]!;
        return new NodePorts((int)ports["http"]!, (int?)ports["grpc"]);
    }

    /// <summary>Every reply with status 500 counts as a failure of the endpoints.</summary>
    private async Task AssertUnharmedAsync(ApplicationNetwork network, NodeId node)
    {
        Assert.False(network.Processes[node].HasSaid(" error "), network.Processes[node].LastSaid);
        string[] metrics = (await network.Operated.MetricsAsync(node)).Split('\n');
        foreach (string line in metrics.Where(line => line.StartsWith("aurigraph_endpoint_", StringComparison.Ordinal)))
            output.WriteLine(line);
        Assert.EndsWith(" 0", metrics.Single(line => line.StartsWith("aurigraph_endpoint_failures_total", StringComparison.Ordinal)));
    }
}
