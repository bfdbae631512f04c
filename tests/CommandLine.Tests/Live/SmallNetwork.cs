using System.Net;
using System.Net.Http;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Aurigraph.Runs.Tests;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Tests.Live;

/// <summary>Three validators, two business nodes and a slim node without load, and what a client asks of them.</summary>
internal static class SmallNetwork
{
    private const string Scenario = """
        schema: aurigraph.sim/1
        name: live
        duration: 10m
        deployment:
          containers:
            - { role: validator, count: 3, cores: 2, memory: 1GB }
            - { role: business, count: 2, cores: 2, memory: 1GB }
            - { role: slim, cores: 2, memory: 1GB }
        consensus: { electionTimeout: 1500ms, heartbeat: 200ms }
        crypto: { scheme: none }
        storage: { cache: 16MB, writeBuffer: 8MB }
        workload: { accounts: { count: 1K, skew: none }, stages: [ { rate: 1/s, for: rest } ] }
        """;

    private static readonly HttpClient Client = new(new SocketsHttpHandler { PooledConnectionLifetime = TimeSpan.Zero });

    /// <summary>Starts all nodes, and waits until they are ready and have agreed on their version.</summary>
    /// <param name="overrides">As for <c>--set</c>.</param>
    public static async Task<RunningNodes> StartAsync(params string[] overrides)
    {
        using var folder = ScenarioFolder.With("live.yaml", Scenario);
        var nodes = RunningNodes.Of(folder["live.yaml"], 6, overrides);
        try
        {
            NodeId[] all = [.. nodes.Experiment.Deployment.AllNodes];
            foreach (NodeId node in all)
                await nodes.StartAsync(node);
            await nodes.UntilReadyAsync(all);
            await nodes.UntilAgreedAsync(all);
            return nodes;
        }
        catch
        {
            await nodes.DisposeAsync();
            throw;
        }
    }

    /// <summary>Waits until nodes know that the network uses the newest version that they speak.</summary>
    public static Task UntilAgreedAsync(this RunningNodes nodes, params NodeId[] asked) => nodes.UntilAsync(
        async () => await nodes.SumAsync("aurigraph_protocol_state_version", asked)
            == await nodes.SumAsync("aurigraph_protocol_version", asked),
        "the nodes agree on their version");

    /// <summary>Submits a transaction, and returns its status once it is final.</summary>
    public static async Task<JsonNode> FinalStatusAsync<T>(this RunningNodes nodes, NodeId node, T transaction)
    {
        using HttpResponseMessage reply = await Client.PostAsJsonAsync(At(nodes, node, "/api/v11/transactions"), transaction);
        string path = reply.EnsureSuccessStatusCode().Headers.Location!.OriginalString;
        JsonNode? status = null;
        await nodes.UntilAsync(
            async () => (string?)(status = await nodes.GetAsync(node, path))["status"] == "FINALIZED", $"{path} is final");
        return status!;
    }

    /// <summary>Returns the HTTP status of a path.</summary>
    public static async Task<HttpStatusCode> StatusOfAsync(this RunningNodes nodes, NodeId node, string path)
    {
        using HttpResponseMessage reply = await Client.GetAsync(At(nodes, node, path));
        return reply.StatusCode;
    }

    private static Uri At(RunningNodes nodes, NodeId node, string path) =>
        new UriBuilder(Uri.UriSchemeHttp, nodes.Addresses.Http(node).Host, nodes.Addresses.Http(node).Port, path).Uri;
}
