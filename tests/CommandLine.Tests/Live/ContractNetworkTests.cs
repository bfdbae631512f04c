using System.Diagnostics;
using System.Net;
using System.Security.Cryptography;
using System.Text.Json.Nodes;
using Aurigraph.Live.Load;
using Aurigraph.Live.Network;
using Aurigraph.Live.Nodes;
using Aurigraph.Node.Transactions;
using Aurigraph.Rollout.Rehearsal;
using Aurigraph.Units;
using Microsoft.Extensions.Logging.Abstractions;

namespace Aurigraph.CommandLine.Tests.Live;

[Trait("Category", "live")]
[Collection(LiveCollection.Name)]
public sealed class ContractNetworkTests
{
    private static readonly TimeSpan Patience = Stuck.After;
    private static readonly NodeId First = NodeId.Business(1);
    private static readonly NodeId Second = NodeId.Business(2);

    /// <summary>Without a checkpoint, restarted nodes replay the log. With many, the deployment leaves the log: they read their
    /// checkpoint, and the node that was away needs a snapshot.</summary>
    [Theory]
    [InlineData(false, 24_576, "storage.state=memory", "storage.checkpointInterval=1h")]
    [InlineData(true, 219, "storage.state=memory", "storage.checkpointInterval=1ms", "storage.nonces=ordered")]
    [InlineData(true, 218, "storage.state=memory")]
    [InlineData(true, 5_000, "storage.state=disk")]
    public async Task Code_survives_restarts_checkpoints_and_snapshots(bool hasCheckpoints, int bytes, params string[] storage)
    {
        await using RunningNodes nodes =
            await SmallNetwork.StartAsync(hasCheckpoints ? [.. storage, "consensus.retainedEntries=4"] : storage);
        byte[] code = [.. Enumerable.Range(1, bytes).Select(i => (byte)i)];
        string hash = Convert.ToHexStringLower(SHA256.HashData(code));
        string path = $"/api/v11/contracts/{hash}";
        Assert.Equal(HttpStatusCode.NotFound, await nodes.StatusOfAsync(First, path));
        await nodes.StopAsync(Second);
        NodeId[] others = [.. nodes.Experiment.Deployment.AllNodes.Where(n => n != Second)];
        // A validator keeps its log for a subscriber that has just left. After a restart it knows of none.
        await RestartAsync(nodes, others);

        JsonNode status =
            await nodes.FinalStatusAsync(First, new { transactionType = "SMART_CONTRACT", fromAddress = 7, data = code, nonce = 1 });
        Assert.Equal(("SMART_CONTRACT", hash), ((string?)status["transactionType"], (string?)status["contractHash"]));
        // Long enough for two checkpoints at the usual interval.
        int sent = 1;
        for (var sending = Stopwatch.StartNew(); sent < 30 || sending.Elapsed.TotalSeconds < 2;)
            await nodes.FinalizeAsync(First, new { fromAddress = 7, toAddress = 8, amount = 1, nonce = ++sent });
        await RestartAsync(nodes, others);
        await nodes.StartAsync(Second);
        await nodes.UntilReadyAsync(Second);
        NodeId[] all = [.. others, Second];
        // Until there is a leader again, the nodes may agree on an earlier entry than the last.
        await nodes.FinalizeAsync(First, new { fromAddress = 7, toAddress = 8, amount = 1, nonce = ++sent });

        foreach (NodeId node in all.Where(n => n.Role != NodeRole.Slim))
        {
            await nodes.UntilAsync(async () => await nodes.StatusOfAsync(node, path) == HttpStatusCode.OK, $"{node} has the code");
            Assert.Equal(Convert.ToBase64String(code), (string?)(await nodes.GetAsync(node, path))["data"]);
        }
        await nodes.UntilAsync(async () => (await Task.WhenAll(all.Select(n => nodes.GetAsync(n, "/api/v11/state/hash"))))
            .DistinctBy(s => (string?)s["stateHash"]).Count() == 1, "all nodes have the same state");
        // A node does not count what it gets in a snapshot.
        Assert.Equal(hasCheckpoints, (int)(await nodes.GetAsync(Second, "/api/v11/state/hash"))["transactionsApplied"]! < sent);
        Assert.Equal(HttpStatusCode.MisdirectedRequest, await nodes.StatusOfAsync(NodeId.Slim(1), path));
        Assert.Equal(HttpStatusCode.BadRequest, await nodes.StatusOfAsync(First, "/api/v11/contracts/7"));
    }

    [Fact]
    public async Task A_new_network_passes_the_rehearsal_and_takes_no_code_on_the_port_of_drivers()
    {
        await using RunningNodes nodes = await SmallNetwork.StartAsync();
        var survey = new EndpointSurvey(nodes.Experiment);
        int size = (int)nodes.Experiment.Workload.TransactionSize.Bytes;
        byte[] transactions = new byte[2 * size];
        ContractDeployment.Write(transactions.AsSpan(size), 7, 1, "abc"u8);

        await survey.AskAsync(nodes.Addresses, CancellationToken.None);
        using ClientConnection driver = await ClientConnection.ConnectAsync(LiveNode.EndPointOf(nodes.Addresses.Peers(First)), First,
            new ClientOptions { Cluster = nodes.Experiment.Live.Cluster, ScenarioDigest = nodes.Digest, HandshakeTimeout = Patience },
            new ClientSessions(_ => { }, size, NullLogger.Instance), CancellationToken.None);
        driver.Send(ClientFrames.Submit, (byte[])[.. ClientFrames.WriteSubmit(1, [0, 0]), .. transactions]);
        await driver.Completion.WaitAsync(Patience);

        Assert.DoesNotContain(survey.Answers, a => !a.IsRight);
        Assert.Equal(2, survey.Answers.Count(a => a.Status == 202));
        Assert.Contains(nodes.Log, l => l.Contains("holds the deployment of a contract", StringComparison.Ordinal));
        Assert.Equal(2, await nodes.SumAsync("aurigraph_transactions_admitted_total", First));
    }

    [Fact]
    public async Task A_rehearsal_deploys_a_signed_contract_and_reads_it_from_every_node_that_executes()
    {
        await using RunningNodes nodes = await SmallNetwork.StartAsync("crypto.scheme=ed25519");
        var survey = new EndpointSurvey(nodes.Experiment);

        await survey.AskAsync(nodes.Addresses, CancellationToken.None);

        Assert.DoesNotContain(survey.Answers, a => !a.IsRight);
        Assert.Equal(5, survey.Answers.Count(a => a.Path.StartsWith("/api/v11/contracts/", StringComparison.Ordinal)));
    }

    private static async Task RestartAsync(RunningNodes nodes, NodeId[] restarted)
    {
        foreach (NodeId node in restarted)
            await nodes.StopAsync(node);
        foreach (NodeId node in restarted)
            await nodes.StartAsync(node);
        await nodes.UntilReadyAsync(restarted);
    }
}
