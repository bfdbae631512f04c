using System.Globalization;
using System.Text.Json.Nodes;
using Aurigraph.Experiment;
using Aurigraph.Storage.Audits;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Tests.Live;

/// <summary>The steps of docs/operating/upgrades.md. Only the backup needs an orderly stop, so the others kill.</summary>
[Trait("Category", "live")]
[Collection(SerialCollection.Name)]
public sealed class RecoveryTests
{
    private const string Scenario = """
        schema: aurigraph.sim/1
        name: operated
        warmup: 0s
        duration: 30m
        deployment:
          containers:
            - { role: validator, nodes: 3, cores: 2, memory: 1GB }
            - { role: business, cores: 2, memory: 1GB }
            - { role: slim, count: 2, cores: 2, memory: 1GB }
        consensus: { electionTimeout: 800ms, heartbeat: 150ms }
        batching: { maxDelay: 20ms, maxBytes: 8KB }
        crypto: { scheme: none }
        storage: { cache: 16MB, writeBuffer: 8MB, dataSize: 1MB }
        runtime: { base: 50MB }
        node: { threads: 16 }
        workload: { accounts: { count: 1K, skew: none }, stages: [ { rate: 300/s, for: rest } ] }
        """;

    private static readonly NodeId Slim = NodeId.Slim(1);

    [Fact]
    public async Task A_backup_of_all_nodes_brings_back_the_ledger_of_its_time()
    {
        await using var network = new OperatedNetwork(5);
        IReadOnlyList<Container> all = network.Write("a.yaml", Scenario, "deployment.containers[2].count=1");
        await StartAsync(network, all, "a.yaml");
        await network.LoadAsync("a.yaml", all);

        await network.EndLoadAsync();
        string saved = await network.UntilEqualAsync(all);
        await network.StopAsync(all);
        Copy(network["data"], network["backup"]);
        await StartAsync(network, all, "a.yaml");
        Assert.All(
            await Task.WhenAll(all.Select(c => network.VerifyAsync(c.Nodes[0], "a.yaml", "backup"))), copy => copy.Exits(ExitCode.Done));
        await network.LoadAsync("a.yaml", all);
        await network.EndLoadAsync();
        Assert.NotEqual(saved, await network.UntilEqualAsync(all));

        await network.KillAsync(all);
        Directory.Move(network["data"], network["aside"]);
        Copy(network["backup"], network["data"]);
        await StartAsync(network, all, "a.yaml");
        Assert.Equal(saved, await network.UntilEqualAsync(all));
        await network.LoadAsync("a.yaml", all);
        await network.EndLoadAsync();
        Assert.NotEqual(saved, await network.UntilEqualAsync(all));
    }

    [Fact]
    public async Task A_slim_node_names_its_gap_until_another_archive_fills_it_and_keeps_its_archive_after_damage()
    {
        await using var network = new OperatedNetwork(6);
        IReadOnlyList<Container> all = network.Write("a.yaml", Scenario, "consensus.retainedEntries=5");
        (Container slim, Container other) = (all[2], all[3]);
        await StartAsync(network, all, "a.yaml");
        await network.LoadAsync("a.yaml", all);
        // A node asks the validators again for all that follows its checkpoint. This load outlasts three intervals between checkpoints.
        for (int hundreds = 0; hundreds < 8; hundreds++)
            await network.ServesAsync("both archives grow");
        await network.EndLoadAsync();
        await network.UntilEqualAsync(all);
        await network.KillAsync([slim, other]);

        // Without the other slim node, nothing can bring these entries back.
        Directory.Delete(network[$"data/{Slim}/archive"], recursive: true);
        Assert.Contains("archive has a gap: it lacks entries 1 to", (await network.VerifyAsync(Slim, "a.yaml")).Exits(3).Output);
        await StartAsync(network, [slim], "a.yaml");
        Assert.Equal(1, (long?)(await ArchiveCheckAsync(network))?["data"]?["gaps"]?[0]?["first"]);
        Assert.Equal("DOWN", (string?)(await network.GetAsync(Slim, "/q/health"))?["status"]);

        await StartAsync(network, [other], "a.yaml");
        await network.UntilAsync(async () => (string?)(await ArchiveCheckAsync(network))?["status"] == "UP", "the gap is filled");
        await network.KillAsync([slim, other]);
        Assert.NotEmpty(Archived(network, Slim));
        Assert.Equal(Archived(network, other.Nodes[0]), Archived(network, Slim));

        await File.WriteAllTextAsync(network[$"data/{Slim}/identity"], "x");
        Assert.Contains("except a slim node's `archive`", (await network.Start(slim, "a.yaml").EndAsync()).Exits(ExitCode.Usage).Error);
        Directory.Move(network[$"data/{Slim}"], network["aside"]);
        Directory.CreateDirectory(network[$"data/{Slim}"]);
        Directory.Move(network["aside/archive"], network[$"data/{Slim}/archive"]);
        await StartAsync(network, [slim], "a.yaml");
        await network.UntilEqualAsync([.. all.Take(3)]);
        await network.KillAsync([slim]);
        (await network.VerifyAsync(Slim, "a.yaml")).Exits(ExitCode.Done);
        Assert.Equal(Archived(network, other.Nodes[0]), Archived(network, Slim));
    }

    [Fact]
    public async Task Archives_are_whole_after_an_outage_that_outlasts_the_logs_and_a_restart_of_all_validators()
    {
        await using var network = new OperatedNetwork(6);
        IReadOnlyList<Container> all = network.Write("a.yaml", Scenario, "consensus.retainedEntries=5");
        (Container[] others, Container[] archives) = ([.. all.Take(2)], [.. all.Skip(2)]);
        await StartAsync(network, all, "a.yaml");
        await network.LoadAsync("a.yaml", others);
        await network.KillAsync(archives);
        await network.UntilAsync(async () => await UnarchivedAsync(network) > 100, "a validator keeps entries for the archives");
        await RestartAsync(network, [all[0]], "a.yaml");
        Assert.True(await UnarchivedAsync(network) > 100);
        await network.ServesAsync("the validators have restarted");
        await network.EndLoadAsync();

        await StartAsync(network, archives, "a.yaml");
        await network.UntilEqualAsync(all);
        await network.UntilAsync(async () => (string?)(await ArchiveCheckAsync(network))?["status"] == "UP", "the archive is whole");
        await network.UntilAsync(async () => await UnarchivedAsync(network) == 0, "the validator gives up what it has kept");
        await network.KillAsync(archives);
        (await network.VerifyAsync(Slim, "a.yaml")).Exits(ExitCode.Done);
    }

    [Fact]
    public async Task A_validator_is_removed_and_another_one_is_replaced_under_load()
    {
        await using var network = new OperatedNetwork(6);
        IReadOnlyList<Container> four = network.Write("four.yaml", Scenario, Validators(4));
        IReadOnlyList<Container> three = network.Write("three.yaml", Scenario, Validators(3));
        await StartAsync(network, four, "four.yaml");
        await network.LoadAsync("four.yaml", four);

        await network.KillAsync([four[3]]);
        await RestartAsync(network, three.SkipLast(1), "three.yaml");
        await network.ServesAsync("one node has the old file");
        Assert.Equal(4, await VotersAsync(network));
        await RestartAsync(network, [three[^1]], "three.yaml");
        await network.UntilAsync(async () => await VotersAsync(network) == 3, "validator-4 is removed");

        // Two voters would be no quorum of four.
        await network.KillAsync([three[1]]);
        await network.ServesAsync("validator-2 has lost its machine");
        Directory.Delete(network["data/validator-2"], recursive: true);
        network.Move(NodeId.Validator(2));
        network.Write("moved.yaml", Scenario, Validators(3));
        await RestartAsync(network, three.Except([three[1]]), "moved.yaml");
        await StartAsync(network, [three[1]], "moved.yaml");

        await network.KillAsync([three[0]]);
        await network.ServesAsync("the quorum needs the new validator-2");
        await network.AuditAsync([.. three.Skip(1)]);
    }

    private static string Validators(int count) =>
        $"deployment.containers=[{{ role: validator, count: {count}, cores: 2, memory: 1GB }}, "
        + "{ role: business, cores: 2, memory: 1GB }]";

    private static async Task StartAsync(OperatedNetwork network, IReadOnlyList<Container> containers, string file)
    {
        foreach (Container container in containers)
            network.Start(container, file);
        await network.UntilReadyAsync(containers);
    }

    private static async Task RestartAsync(OperatedNetwork network, IEnumerable<Container> containers, string file)
    {
        foreach (Container container in containers)
        {
            await network.KillAsync([container]);
            await StartAsync(network, [container], file);
        }
    }

    private static async Task<int?> VotersAsync(OperatedNetwork network) =>
        (await network.GetAsync(NodeId.Validator(1), "/api/v11/consensus/status"))?["voters"]?.AsArray().Count;

    private static async Task<JsonNode?> ArchiveCheckAsync(OperatedNetwork network) =>
        (await network.GetAsync(Slim, "/q/health"))?["checks"]?.AsArray().Single(c => (string?)c?["name"] == "archive");

    private static async Task<long> UnarchivedAsync(OperatedNetwork network) => long.Parse(
        (await network.MetricsAsync(NodeId.Validator(1))).Split('\n')
            .Single(line => line.StartsWith("aurigraph_unarchived_entries", StringComparison.Ordinal)).Split(' ')[^1],
        CultureInfo.InvariantCulture);

    private static List<string> Archived(OperatedNetwork network, NodeId slim)
    {
        using var disk = StoppedNode.Open(network[$"data/{slim}"], TimeProvider.System);
        return [.. disk.Archived().Where(c => c.Body is { MatchesDigest: true }).Select(c => $"{c.Entry.Index} {c.Body!.Reference}")];
    }

    private static void Copy(string from, string to)
    {
        foreach (string file in Directory.GetFiles(from, "*", SearchOption.AllDirectories))
        {
            string copy = Path.Combine(to, Path.GetRelativePath(from, file));
            Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
            File.Copy(file, copy);
        }
    }
}
