using System.Net;
using Aurigraph.Runs.Tests;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Tests.Live;

/// <summary>An idle network with a relay, whose leader does not step down by itself.</summary>
[Trait("Category", "live")]
public sealed class ReadinessTests : IDisposable
{
    private const string Ready = "/q/health/ready";
    private const string Account = "/api/v11/accounts/20";

    private static readonly NodeId First = NodeId.Business(1);
    private static readonly NodeId Second = NodeId.Business(2);

    private readonly ScenarioFolder _folder = ScenarioFolder.With("live.yaml", """
        schema: aurigraph.sim/1
        name: live
        deployment:
          containers:
            - { role: validator, count: 3, cores: 2, memory: 1GB }
            - { role: business, count: 2, cores: 2, memory: 1GB }
            - { role: slim, count: 3, cores: 2, memory: 1GB }
        consensus: { electionTimeout: 750ms, heartbeat: 100ms, checkQuorum: false }
        observers: { dissemination: tree, fanOut: 2 }
        crypto: { scheme: none }
        storage: { state: memory, checkpointInterval: 10m, cache: 8MB, writeBuffer: 4MB }
        workload: { accounts: { count: 1K, skew: none }, stages: [ { rate: 1/s, for: rest } ] }
        """);

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Nodes_that_are_cut_off_in_one_direction_are_not_ready_until_the_cut_heals()
    {
        await using var nodes = RunningNodes.Of(_folder["live.yaml"], 8);
        NodeId[] all = await StartAsync(nodes);
        NodeId leader = await nodes.LeaderAsync();
        NodeId[] mute = [First, all.First(n => n.Role == NodeRole.Validator && n != leader)];

        nodes.Cut((from, to) => mute.Contains(from) || to == NodeId.Slim(2));

        await UntilOnlyAsync(nodes, all, notReady: [.. mute, NodeId.Slim(2)]);
        Assert.Equal(HttpStatusCode.ServiceUnavailable, await nodes.StatusOfAsync(First, Account));
        nodes.Cut((_, _) => false);
        await nodes.UntilReadyAsync(all);
    }

    [Fact]
    public async Task A_leader_without_a_quorum_keeps_no_node_ready()
    {
        await using var nodes = RunningNodes.Of(_folder["live.yaml"], 8);
        NodeId[] all = await StartAsync(nodes);
        NodeId[] minority = [await nodes.LeaderAsync(), First];

        nodes.Cut((from, to) => minority.Contains(from) != minority.Contains(to));

        await UntilOnlyAsync(nodes, all, notReady: minority);
    }

    [Fact]
    public async Task The_first_balance_that_a_restarted_node_shows_includes_what_was_final_before()
    {
        await using var nodes = RunningNodes.Of(_folder["live.yaml"], 8);
        await StartAsync(nodes);
        await nodes.StopAsync(Second);
        await nodes.FinalizeAsync(First, new { fromAddress = 20, toAddress = 21, amount = 500, nonce = 1 });

        await nodes.StartAsync(Second);
        await nodes.UntilAsync(async () => await nodes.StatusOfAsync(Second, Account) == HttpStatusCode.OK, "the node shows a balance");

        Assert.Equal(999_500, (long)(await nodes.GetAsync(Second, Account))["balance"]!);
    }

    private static async Task<NodeId[]> StartAsync(RunningNodes nodes)
    {
        nodes.TakesFaults = true;
        NodeId[] all = [.. nodes.Experiment.Deployment.AllNodes];
        foreach (NodeId node in all)
            await nodes.StartAsync(node);
        await nodes.UntilReadyAsync(all);
        return all;
    }

    private static Task UntilOnlyAsync(RunningNodes nodes, NodeId[] all, NodeId[] notReady) => nodes.UntilAsync(
        async () => (await Task.WhenAll(all.Select(node => nodes.StatusOfAsync(node, Ready))))
            .SequenceEqual(all.Select(node => notReady.Contains(node) ? HttpStatusCode.ServiceUnavailable : HttpStatusCode.OK)),
        $"only {string.Join(", ", notReady)} are not ready");
}
