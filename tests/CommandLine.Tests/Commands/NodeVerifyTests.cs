using System.Text.Json.Nodes;
using Aurigraph.CommandLine.Tests.Live;
using Aurigraph.CommandLine.Tests.Releases;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Runs.Tests;
using Aurigraph.Storage.Faults;
using Aurigraph.Storage.Machines;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Tests.Commands;

/// <summary><c>node --verify</c>, and the checks of a node that runs.</summary>
public sealed class NodeVerifyTests : IDisposable
{
    private static readonly NodeId First = NodeId.Validator(1);

    private readonly ScenarioFolder _folder = ScenarioFolder.With("alone.yaml", ScenarioFolder.Alone);

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("cbf01661/cluster")]
    [InlineData("5d65203d/cluster")]
    [InlineData("5d65203d/upgraded")]
    public async Task Folders_of_earlier_releases_are_intact_and_need_no_secret(string name)
    {
        await using RunningNodes nodes = KeptCluster.Unpack(name);
        string[] ids = [.. KeptCluster.Read(name).Nodes.Keys];
        string identity = Path.Combine(nodes.FolderOf(First), "identity");
        string before = await File.ReadAllTextAsync(identity);

        CommandOutcome outcome = await VerifyKeptAsync(nodes.Data, ["--id", .. ids, "--set", "live.secret=absent.key"]);

        Assert.Equal(5, outcome.Exits(ExitCode.Done).OutputLines.Count(l => l.EndsWith(": no damage found", StringComparison.Ordinal)));
        Assert.Contains("balances add up", outcome.Output, StringComparison.Ordinal);
        Assert.Equal(before, await File.ReadAllTextAsync(identity));
    }

    [Fact]
    public async Task A_torn_write_is_a_note_and_damage_is_named_with_place_and_remedy()
    {
        await using RunningNodes nodes = KeptCluster.Unpack("5d65203d/cluster");
        string data = nodes.FolderOf(First);

        Assert.True(LogDamage.TearWrite(LocalMachine.At(data)));
        CommandOutcome torn = (await VerifyKeptAsync(data, "--id", "validator-1")).Exits(ExitCode.Done);
        Assert.Matches(@"note .*\.segment:\d+: ignored the last write", torn.Output);

        Assert.True(LogDamage.FlipBit(LocalMachine.At(data)));
        CommandOutcome damaged = (await VerifyKeptAsync(data, "--id", "validator-1")).Exits(ExitCode.Failed);
        Assert.Matches(@"damage .*\.segment:\d+: a record is damaged.*move the files of the data folder aside", damaged.Output);
        JsonNode json = JsonNode.Parse((await VerifyKeptAsync(data, "--id", "validator-1", "--json")).Exits(ExitCode.Failed).Output)!;
        Assert.Equal((false, "log"), ((bool)json["intact"]!, (string?)json["nodes"]![0]!["damage"]![0]!["part"]));
    }

    [Fact]
    public async Task A_folder_that_does_not_exist_is_refused_and_not_created()
    {
        CommandOutcome outcome = (await VerifyAloneAsync("absent")).Exits(ExitCode.Usage);

        Assert.Contains("absent: the folder does not exist. Use the data folder", outcome.Error, StringComparison.Ordinal);
        Assert.Equal(["alone.yaml"], _folder.Entries);
    }

    [Fact]
    public async Task A_running_node_reports_its_resources_and_is_verified_only_after_it_has_stopped()
    {
        await using RunningNodes nodes = await RunningNodes.StartAsync(_folder["alone.yaml"], 1);
        Assert.True(await nodes.SumAsync("aurigraph_disk_free_bytes", First) > 0);
        Assert.True(await nodes.SumAsync("aurigraph_container_memory_bytes", First) > 0);
        JsonNode memory = (await nodes.GetAsync(First, "/api/v11/stats"))["memory"]!;
        Assert.True((long)memory["stateCache"]! > 0 && (long)memory["writeBuffer"]! > 0, memory.ToJsonString());

        CommandOutcome refused = (await VerifyAloneAsync(nodes.FolderOf(First))).Exits(ExitCode.Usage);
        Assert.Contains("another process uses the folder", refused.Error, StringComparison.Ordinal);

        await nodes.StopAsync(First);
        (await VerifyAloneAsync(nodes.FolderOf(First))).Exits(ExitCode.Done);
    }

    private Task<CommandOutcome> VerifyAloneAsync(string data) =>
        _folder.RunAsync("node", "--config", "alone.yaml", "--id", "validator-1", "--data", data, "--verify");

    private Task<CommandOutcome> VerifyKeptAsync(string data, params string[] more) =>
        _folder.RunAsync(["node", "--config", RepositoryFolder.PathOf("tests/Releases/cluster.yaml"), "--data", data, "--verify", .. more]);
}
