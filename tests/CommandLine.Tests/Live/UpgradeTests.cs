using System.Net;
using System.Numerics;
using System.Security.Cryptography;
using System.Text.Json.Nodes;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Experiment;
using Aurigraph.Live.Tests.Crypto.Edwards;
using Aurigraph.Node.Transactions;
using Aurigraph.Units;
using Xunit.Abstractions;

namespace Aurigraph.CommandLine.Tests.Live;

/// <summary>A network under load is upgraded node by node, or grows. AURIGRAPH_OLD_PROGRAM names the aurigraph-sim.dll of the previous
/// release, which .ci/previous-release builds. Without it, this build stands in for that release.</summary>
[Trait("Category", "live")]
[Collection(SerialCollection.Name)]
public sealed class UpgradeTests(ITestOutputHelper output)
{
    // The window is small, so that a business node that waited for validators that are not members would soon stand still.
    private const string Scenario = """
        schema: aurigraph.sim/1
        name: operated
        warmup: 0s
        duration: 30m
        deployment:
          containers:
            - { role: validator, count: 3, cores: 2, memory: 1GB }
            - { role: business, count: 2, cores: 2, memory: 1GB }
        consensus: { electionTimeout: 800ms, heartbeat: 150ms }
        batching: { maxDelay: 50ms, maxBytes: 8KB, window: 8KB }
        crypto: { scheme: none }
        storage: { cache: 16MB, writeBuffer: 8MB, dataSize: 1MB }
        runtime: { base: 50MB }
        node: { threads: 16 }
        workload: { accounts: { count: 1K, skew: none }, stages: [ { rate: 300/s, for: rest } ] }
        """;

    private const string Transactions = "/api/v11/transactions";
    private const string Mix = "[{name: swap, share: 90%, size: 100B, cpu: 50us, reads: 2}, {name: document, share: 10%, size: 2KB}]";
    private const string Snappy = "network: { compression: { codec: snappy, above: 1B }, messageBatching: { maxDelay: 2ms } }";

    private static readonly string? OldProgram =
        Environment.GetEnvironmentVariable("AURIGRAPH_OLD_PROGRAM") is { Length: > 0 } file ? file : null;

    public static string? Obstacle =>
        OldProgram is null ? "This needs the previous release. Set AURIGRAPH_OLD_PROGRAM to the output of .ci/previous-release." : null;

    [Fact]
    [Trait("Suite", "promises")]
    public async Task A_network_of_the_previous_release_is_upgraded_node_by_node_under_transfers_and_calls()
    {
        await using var network = new OperatedNetwork(6);
        IReadOnlyList<Container> all = await StartPreviousReleaseAsync(network);

        foreach (Container container in all)
            await network.RestartAsync([container], "mix.yaml");
        await UntilVersionAsync(network, all, PeerVersions.Newest);
        await network.ServesAsync("all nodes are upgraded");

        output.WriteLine(await network.AuditAsync(all));
        foreach (Container container in all.DistinctBy(c => c.Role))
            (await network.VerifyAsync(container.Nodes[0], "mix.yaml")).Exits(ExitCode.Done);
    }

    [Requires(typeof(UpgradeTests))]
    [Trait("Suite", "promises")]
    public async Task A_held_network_is_released_on_the_previous_release_and_then_upgraded_node_by_node()
    {
        await using var network = new OperatedNetwork(5);
        string signed = Scenario.Replace("scheme: none", "scheme: ed25519, verify: every-validator", StringComparison.Ordinal);
        IReadOnlyList<Container> all = network.WriteForAnyRelease("a.yaml", $"{WithCostsOfRelease(signed)}\nseed: 42");
        foreach (Container container in all)
            network.Start(container, "a.yaml", OldProgram, HeldAt(7));
        await network.UntilReadyAsync(all);
        string disputed = $$"""{"raw":"{{Convert.ToBase64String(DisputedTransfer())}}"}""";
        Task<(HttpStatusCode Status, JsonNode? Reply)> SubmitAsync() => network.PostAsync(NodeId.Business(1), Transactions, disputed);

        foreach (Container container in all.Reverse())
        {
            Assert.Equal(HttpStatusCode.UnprocessableEntity, (await SubmitAsync()).Status);
            await network.StopAsync([container]);
            network.Start(container, "a.yaml", OldProgram);
            await network.UntilReadyAsync([container]);
        }
        await UntilVersionAsync(network, all, PeerVersions.Oldest);
        await network.LoadAsync("a.yaml", all);
        foreach (Container container in all)
            await network.RestartAsync([container], "a.yaml");
        (HttpStatusCode status, JsonNode? reply) = await SubmitAsync();

        Assert.Equal(HttpStatusCode.Accepted, status);
        await network.UntilAsync(
            async () => (string?)(await network.GetAsync(NodeId.Business(1), $"{Transactions}/{reply!["id"]}"))?["outcome"]
                == "applied", "the transfer is applied");
        output.WriteLine(await network.AuditAsync(all));
    }

    [Fact]
    public async Task An_upgrade_that_holds_the_protocol_version_can_be_taken_back()
    {
        await using var network = new OperatedNetwork(6);
        IReadOnlyList<Container> all = await StartPreviousReleaseAsync(network);
        string[] held = HeldAt((int)(await network.ProtocolAsync(NodeId.Validator(1)))!["stateVersion"]!);

        foreach (Container container in all)
            await network.RestartAsync([container], "mix.yaml", null, held);
        await network.ServesAsync("all nodes are upgraded");
        foreach (Container container in all.DistinctBy(c => c.Role))
            await network.RestartAsync([container], "mix.yaml", OldProgram, held);
        await network.ServesAsync("a node of each role is back on the previous release");

        output.WriteLine(await network.AuditAsync(all));
    }

    [Requires(typeof(UpgradeTests))]
    [Trait("Suite", "promises")]
    public async Task A_held_network_is_upgraded_by_stopping_all_nodes_and_then_takes_a_mix()
    {
        await using var network = new OperatedNetwork(6);
        IReadOnlyList<Container> all = network.WriteForAnyRelease("a.yaml", WithCostsOfRelease(WithArchive(Scenario)));
        foreach (Container container in all)
            network.Start(container, "a.yaml", OldProgram, HeldAt(5));
        await network.UntilReadyAsync(all);
        await TransferAsync(network, NodeId.Business(1), nonce: 1);
        string hash = await network.UntilEqualAsync(all);
        await network.StopAsync(all);

        CommandOutcome held = (await network.Start(all[0], "a.yaml", null, HeldAt(5)).EndAsync()).Exits(ExitCode.Usage);
        Assert.Contains("From an older protocol version", held.Error, StringComparison.Ordinal);
        network.WriteForAnyRelease("mix.yaml", WithCallsAndSnappy());
        foreach (Container container in all)
            network.Start(container, "mix.yaml");
        await network.UntilReadyAsync(all);
        Assert.Equal(hash, await network.UntilEqualAsync(all));
        await network.LoadAsync("mix.yaml", all);
        await UntilVersionAsync(network, all, PeerVersions.Newest);

        output.WriteLine(await network.AuditAsync(all));
    }

    [Requires(typeof(UpgradeTests))]
    public async Task A_node_with_an_empty_folder_does_not_move_a_partly_held_network_on()
    {
        await using var network = new OperatedNetwork(5);
        IReadOnlyList<Container> all = network.WriteForAnyRelease("a.yaml", WithCostsOfRelease(Scenario));
        (Container replaced, Container held) = (all[2], all[^1]);
        foreach (Container container in all)
            network.Start(container, "a.yaml", OldProgram, container == held ? HeldAt(5) : []);
        await network.UntilReadyAsync(all);
        await TransferAsync(network, held.Nodes[0], nonce: 1);

        await network.StopAsync([replaced]);
        Directory.Delete(network[$"data/{replaced.Nodes[0]}"], recursive: true);
        network.Start(replaced, "a.yaml");
        await network.UntilReadyAsync([replaced]);

        await TransferAsync(network, held.Nodes[0], nonce: 2);
        foreach (Container container in all)
            Assert.InRange((int)(await network.ProtocolAsync(container.Nodes[0]))!["stateVersion"]!, PeerVersions.Unagreed, 5);
    }

    [Fact]
    public async Task A_network_grows_under_load_once_all_nodes_have_the_new_file()
    {
        await using var network = new OperatedNetwork(8);
        IReadOnlyList<Container> small = network.Write("small.yaml", Scenario);
        IReadOnlyList<Container> large = network.Write("large.yaml", Scenario, "name=larger", "batching.maxDelay=40ms",
            "deployment.containers[0].count=5", "deployment.containers[1].count=3");
        foreach (Container container in small)
            network.Start(container, "small.yaml");
        await network.UntilReadyAsync(small);
        await network.LoadAsync("small.yaml", small);

        // Too early on purpose: they must neither found a network nor count for a quorum.
        Container[] joining = [large[3], large[4]];
        foreach (Container container in joining)
            network.Start(container, "large.yaml");
        foreach (Container container in small)
            await network.RestartAsync([container], "large.yaml");
        await network.UntilAsync(
            async () => (await network.ProtocolAsync(NodeId.Validator(1)))?["waitingFor"]?.ToJsonString() == """["business-3"]""",
            "only the last node is waited for");
        Assert.False(await network.IsReadyAsync(NodeId.Validator(4)));

        network.Start(large[^1], "large.yaml");
        await network.UntilReadyAsync(large);
        await network.LoadAsync("large.yaml", [large[^1]]);

        // One founder is left, so this needs the votes of both new validators.
        await network.StopAsync([large[0], large[1]]);
        await network.ServesAsync("two of the three founders are down");
        output.WriteLine(await network.AuditAsync([.. large.Skip(2)]));
    }

    /// <summary>Starts a network on mix.yaml, at the newest version of that release, with one load of transfers and one of calls.</summary>
    private async Task<IReadOnlyList<Container>> StartPreviousReleaseAsync(OperatedNetwork network)
    {
        output.WriteLine($"The upgrade starts from {OldProgram ?? "this build: AURIGRAPH_OLD_PROGRAM is not set"}.");
        IReadOnlyList<Container> all = network.WriteForAnyRelease("mix.yaml", WithCallsAndSnappy());
        network.WriteForAnyRelease("transfers.yaml", WithArchive(Scenario));
        foreach (Container container in all)
            network.Start(container, "mix.yaml", OldProgram);
        await network.UntilReadyAsync(all);
        await UntilVersionAsync(network, all, (int)(await network.ProtocolAsync(NodeId.Validator(1)))!["newest"]!);
        await network.LoadAsync("transfers.yaml", all);
        await network.LoadAsync("mix.yaml", all);
        return all;
    }

    /// <summary>Pays over HTTP, because the load driver of this release cannot talk to a node that is held.</summary>
    private static async Task TransferAsync(OperatedNetwork network, NodeId node, int nonce)
    {
        (HttpStatusCode status, JsonNode? reply) =
            await network.PostAsync(node, Transactions, $$"""{"fromAddress":7,"toAddress":8,"amount":9,"nonce":{{nonce}}}""");
        Assert.Equal(HttpStatusCode.Accepted, status);
        await network.UntilAsync(
            async () => (string?)(await network.GetAsync(node, $"{Transactions}/{reply!["id"]}"))?["outcome"] == "applied",
            "the transfer is applied");
    }

    private static async Task UntilVersionAsync(OperatedNetwork network, IEnumerable<Container> containers, int version)
    {
        foreach (NodeId node in containers.SelectMany(c => c.Nodes))
        {
            await network.UntilAsync(
                async () => (int?)(await network.ProtocolAsync(node))?["stateVersion"] == version, $"{node} uses version {version}");
        }
    }

    /// <summary>A transfer of account 7 under the seed 42, whose R has a part of order 8. See docs/reference/signatures.md.</summary>
    private static byte[] DisputedTransfer()
    {
        byte[] message = new byte[250];
        new Transfer(7, 8, 90, 1).Write(message);
        byte[] hash = SHA512.HashData(PlainPoint.Bytes(42 + ((BigInteger)8 << 64)));
        BigInteger secret = (PlainPoint.Number(hash.AsSpan(0, 32)) % BigInteger.Pow(2, 254) / 8 * 8) + BigInteger.Pow(2, 254);
        BigInteger nonce = 12_345;
        byte[] commitment = ((nonce * PlainPoint.Base) + PlainPoint.Small[1]).Encode();
        BigInteger challenge = PlainPoint.Challenge(commitment, (secret * PlainPoint.Base).Encode(), message);
        return [.. message, .. commitment, .. PlainPoint.Bytes((nonce + (challenge * secret)) % PlainPoint.L)];
    }

    private static string[] HeldAt(int version) => ["--set", $"live.protocolVersion={version}"];

    private static string WithCallsAndSnappy() =>
        WithCostsOfRelease(WithArchive(Scenario).Replace("workload: {", $"{Snappy}\nworkload: {{ mix: {Mix},", StringComparison.Ordinal));

    private static string WithArchive(string scenario) =>
        scenario.Replace("consensus:", "    - { role: slim, cores: 2, memory: 1GB }\nconsensus:", StringComparison.Ordinal);

    /// <summary>A network that is upgraded has the cost table that its release wrote, without the keys of later ones.</summary>
    private static string WithCostsOfRelease(string scenario)
    {
        string written = Path.Combine(RepositoryFolder.Root, "tests", "Releases", "19a29868", "result", "scenario.yaml");
        IEnumerable<string> costs = File.ReadLines(written).SkipWhile(line => line != "costs:").Skip(1)
            .TakeWhile(line => line.StartsWith(' '));
        return string.Join('\n', [scenario, "costs:", .. costs]);
    }
}
