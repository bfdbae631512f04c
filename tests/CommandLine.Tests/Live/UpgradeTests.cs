using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Experiment;
using Aurigraph.Live.Network;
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

    private static readonly int Previous = ProtocolVersions.Newest - 1;
    private static readonly string[] Held = ["--set", $"live.protocolVersion={Previous}"];

    [Fact]
    public async Task An_upgrade_from_the_previous_release_loses_nothing_can_be_taken_back_and_ends_with_a_mix()
    {
        string? old = Environment.GetEnvironmentVariable("AURIGRAPH_OLD_PROGRAM") is { Length: > 0 } file ? file : null;
        output.WriteLine($"The upgrade starts from {old ?? "this build: AURIGRAPH_OLD_PROGRAM is not set"}.");
        await using var network = new OperatedNetwork(6);
        IReadOnlyList<Container> all = network.Write("a.yaml", WithCostsOfRelease(WithArchive(Scenario)));
        foreach (Container container in all)
            network.Start(container, "a.yaml", old, Held);
        await network.UntilReadyAsync(all);
        await network.LoadAsync("a.yaml", all);

        foreach (Container container in all)
            await network.RestartAsync([container], "a.yaml", null, Held);
        await network.ServesAsync("all nodes are upgraded");

        foreach (Container container in all.DistinctBy(c => c.Role))
            await network.RestartAsync([container], "a.yaml", old, Held);
        await network.ServesAsync("a node of each role is back on the previous release");
        network.Write("mix.yaml", WithCostsOfRelease(WithArchive(Scenario)), "node.applyParallelism=2",
            "workload.mix=[{name: swap, share: 90%, size: 100B, cpu: 50us, reads: 2}, {name: document, share: 10%, size: 2KB}]");
        ConnectionException early = await Assert.ThrowsAsync<ConnectionException>(() => network.LoadAsync("mix.yaml", all));
        Assert.Equal(RefusalKind.Version, early.Kind);
        foreach (Container container in all)
            await network.RestartAsync([container], "mix.yaml");
        await network.LoadAsync("mix.yaml", all);
        await network.ServesAsync("clients send transfers and a mix");

        output.WriteLine(await network.AuditAsync(all));
    }

    [Fact]
    public async Task A_new_protocol_version_loses_nothing_and_can_be_taken_back_until_the_last_node()
    {
        await using var network = new OperatedNetwork(5);
        IReadOnlyList<Container> all = network.Write("a.yaml", Scenario);
        foreach (Container container in all)
            network.Start(container, "a.yaml", null, Held);
        await network.UntilReadyAsync(all);
        await network.LoadAsync("a.yaml", all);

        await network.RestartAsync([all[0]], "a.yaml");
        await network.RestartAsync([all[0]], "a.yaml", null, Held);
        foreach (Container container in all.SkipLast(1))
            await network.RestartAsync([container], "a.yaml");
        await network.UntilAsync(
            async () => (await network.ProtocolAsync(NodeId.Validator(1)))?["waitingFor"]?.ToJsonString() == """["business-2"]""",
            "only the last node is waited for");
        foreach (Container container in all)
            Assert.Equal(Previous, (int?)(await network.ProtocolAsync(container.Nodes[0]))?["stateVersion"]);

        await network.RestartAsync([all[^1]], "a.yaml");
        foreach (NodeId node in all.Select(c => c.Nodes[0]))
        {
            await network.UntilAsync(async () => (int?)(await network.ProtocolAsync(node))?["stateVersion"] == ProtocolVersions.Newest,
                $"{node} uses the newest version");
        }
        await network.ServesAsync("all nodes are upgraded");
        output.WriteLine(await network.AuditAsync(all));

        CommandOutcome back = (await network.Start(all[0], "a.yaml", null, Held).EndAsync()).Exits(ExitCode.Usage);
        Assert.Contains($"the network has moved on to protocol version {ProtocolVersions.Newest}", back.Error, StringComparison.Ordinal);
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

    private static string WithArchive(string scenario) =>
        scenario.Replace("consensus:", "    - { role: slim, cores: 2, memory: 1GB }\nconsensus:", StringComparison.Ordinal);

    /// <summary>A network that is upgraded has the cost table that its release wrote, without the keys of later ones.</summary>
    private static string WithCostsOfRelease(string scenario)
    {
        string written = Path.Combine(RepositoryFolder.Root, "tests", "Releases", "83907880", "result", "scenario.yaml");
        IEnumerable<string> costs = File.ReadLines(written).SkipWhile(line => line != "costs:").Skip(1)
            .TakeWhile(line => line.StartsWith(' '));
        return string.Join('\n', [scenario, "costs:", .. costs]);
    }
}
