using System.Net.Http;
using System.Text.Json.Nodes;
using Aurigraph.CommandLine.Tests.Releases;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Tests.Live;

/// <summary>A scenario that names neither nonces nor a token, with folders that are new or that an earlier release has written.</summary>
[Trait("Category", "live")]
[Trait("Suite", "promises")]
[Collection(SerialCollection.Name)]
public sealed class ExistingLedgerTests
{
    private static readonly string Scenario = RepositoryFolder.PathOf("tests/Releases/cluster.yaml");
    private static readonly NodeId Business = NodeId.Business(1);
    private static readonly string[] Validators = ["validator-1", "validator-2", "validator-3"];

    [Theory]
    [InlineData("storage.state=disk")]
    [InlineData("storage.state=memory")]
    public async Task A_new_ledger_skips_a_transfer_that_comes_again_after_many_others_and_a_restart(string state)
    {
        string[] all = [.. Validators, "business-1", "--set", state];
        await using var nodes = RunningNodes.Of(Scenario, 5);
        var transfer = new { fromAddress = 7, toAddress = 8, amount = 90, nonce = ulong.MaxValue };
        using (CommandProcess first = Start(nodes, all))
        {
            await UntilReadyAsync(nodes);
            await nodes.FinalStatusAsync(Business, transfer);
            Assert.InRange(await DriveAsync(nodes, state, "workload.stages=[{ rate: 3K/s, for: rest }]"), 8_193, long.MaxValue);
            await first.SignalAsync("TERM");
            (await first.EndAsync()).Exits(0);
        }
        using (CommandProcess check = Start(nodes, [.. all, "--verify"]))
            (await check.EndAsync()).Exits(0);

        using CommandProcess again = Start(nodes, all);
        await UntilReadyAsync(nodes);
        string path = $"/api/v11/transactions/{(await nodes.FinalStatusAsync(Business, transfer))["id"]}";
        await nodes.UntilAsync(async () => (await nodes.GetAsync(Business, path))["outcome"] is not null, "the copy has an outcome");

        Assert.Equal("nonce-used", (string?)(await nodes.GetAsync(Business, path))["outcome"]);
    }

    [Fact]
    public async Task A_wiped_node_and_a_driver_take_the_nonces_of_the_ledger_that_exists()
    {
        await using RunningNodes nodes = KeptCluster.Unpack("19a29868/cluster");
        Directory.Delete(nodes.FolderOf(Business), recursive: true);
        using CommandProcess kept = Start(nodes, [.. Validators, "slim-1"]);
        await UntilReadyAsync(nodes, NodeId.Validator(1));

        using CommandProcess wiped = Start(nodes, ["business-1"], nodes.FolderOf(Business));
        await UntilReadyAsync(nodes);

        Assert.Equal("any", (string?)(await nodes.GetAsync(Business, "/api/v11/info"))["transactions"]!["nonces"]);
        Assert.NotEqual(0, await DriveAsync(nodes, "duration=1s"));
    }

    [Fact]
    public async Task A_new_network_beyond_loopback_is_refused_without_a_token_and_writes_nothing()
    {
        await using var nodes = RunningNodes.Of(Scenario, 5);
        string secret = Path.Combine(nodes.Data, "secret"), data = nodes.FolderOf(Business);
        await File.WriteAllTextAsync(secret, new string('a', 64));

        using CommandProcess node = Start(nodes, ["business-1", "--set", "live.listen=0.0.0.0", "--set", $"live.secret={secret}"], data);

        string error = (await node.EndAsync()).Exits(2).Error;
        Assert.All(["`live.token`", "`live.access: open`"], remedy => Assert.Contains(remedy, error, StringComparison.Ordinal));
        Assert.False(Directory.Exists(data));
    }

    private static CommandProcess Start(RunningNodes nodes, string[] ids, string? data = null) => CommandProcess.Start(nodes.Data,
        ["node", "--config", Scenario, "--set", $"live.basePort={nodes.Experiment.Live.BasePort}", "--data", data ?? ".", "--id", .. ids]);

    private static async Task<long> DriveAsync(RunningNodes nodes, params string[] settings)
    {
        string target = $"127.0.0.1:{nodes.Addresses.Peers(Business).Port}";
        CommandOutcome drive = await CommandProcess.RunAsync(
            nodes.Data, ["drive", Scenario, "--target", target, "--json", .. settings.SelectMany(one => (string[])["--set", one])]);
        return (long)JsonNode.Parse(drive.Exits(0).Output)!["acknowledged"]!;
    }

    private static Task UntilReadyAsync(RunningNodes nodes, NodeId? node = null) => nodes.UntilAsync(async () =>
    {
        try
        {
            return await nodes.StatusOfAsync(node ?? Business, "/q/health/ready") == System.Net.HttpStatusCode.OK;
        }
        catch (HttpRequestException)
        {
            return false; // The process does not listen yet.
        }
    }, $"{node ?? Business} is ready");
}
