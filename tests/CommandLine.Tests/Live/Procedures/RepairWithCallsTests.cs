using Aurigraph.Storage.Folders;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Tests.Live.Procedures;

/// <summary>The repairs and the backup of docs/operating/upgrades.md, with contracts, a mix and an application.</summary>
[Trait("Category", "live")]
[Collection(LiveCollection.Name)]
public sealed class RepairWithCallsTests
{
    private static readonly NodeId Validator = NodeId.Validator(3), Business = NodeId.Business(1), Slim = NodeId.Slim(1);
    private static readonly NodeId[] OneOfEachRole = [Validator, Business, Slim];

    public static TheoryData<CallLoad> Loads => [.. Enum.GetValues<CallLoad>()];

    [Theory]
    [MemberData(nameof(Loads))]
    public async Task Each_repair_after_damage_brings_a_node_back_with_all_data(CallLoad load)
    {
        await using var network = new NetworkWithCalls(load);
        await network.StartAsync(network.All);
        await network.ServesAsync();

        await RepairAsync(network, OneOfEachRole, node => File.Delete(network.PathOf(node, "settings")));
        await RepairAsync(network, OneOfEachRole, node =>
        {
            File.Delete(network.PathOf(node, "protocol"));
            Assert.Equal("protocol", Assert.Single(network.Verify(node).Damage).Part);
            File.Copy(network.PathOf(NodeId.Validator(1), "protocol"), network.PathOf(node, "protocol"));
        });
        await RepairAsync(network, [Slim], node => File.Delete(network.PathOf(node, "archive/catalog")));
        await RepairAsync(network, [Slim], node =>
            File.Delete(Directory.GetFiles(network.PathOf(node, "archive"), "*.segment").Min(StringComparer.Ordinal)!));
        await RepairAsync(network, OneOfEachRole, node => KeepOnlyArchive(network, node));

        await network.AuditAsync();
    }

    [Theory]
    [MemberData(nameof(Loads))]
    public async Task A_backup_brings_back_the_balances_and_contracts_of_its_time(CallLoad load)
    {
        await using var network = new NetworkWithCalls(load);
        await network.StartAsync(network.All);
        await network.ServesAsync();
        await network.AuditAsync();
        string[] folders = [.. network.All.Select(network.Nodes.FolderOf)];
        Array.ForEach(folders, folder => FolderContent.Copy(folder, folder + ".backup"));
        await network.StartAsync(network.All);
        await network.ServesAsync();
        await network.StopAsync(network.All);

        Array.ForEach(folders, folder => FolderContent.Copy(folder + ".backup", folder));
        await network.StartAsync(network.All);

        network.Rounds = 1;
        await network.HoldsAllRoundsAsync();
        await network.ServesAsync();
        await network.AuditAsync();
    }

    [Theory]
    [InlineData(CallLoad.Contracts, "seed=7", "`seed: 7`")]
    [InlineData(CallLoad.Mix, "workload.transactionSize=48B", "`workload.transactionSize: 48B`")]
    [InlineData(CallLoad.Contracts, "application=smallbank", "written by the built-in `payments`")]
    [InlineData(CallLoad.Application, "application=payments", "written by version 1 of `smallbank`")]
    public async Task A_folder_that_has_lost_its_settings_refuses_wrong_ones_and_stays_as_it_was(CallLoad load, string wrong, string named)
    {
        await using var network = new NetworkWithCalls(load);
        network.Change("consensus.retainedEntries=100");
        await network.StartAsync(network.All);
        await network.ServesAsync();
        await network.StopAsync(network.All);
        network.Change(wrong);

        foreach (NodeId node in (NodeId[])[Validator, Slim])
        {
            File.Delete(network.PathOf(node, "settings"));
            string[] before = FolderContent.Of(network.Nodes.FolderOf(node));

            DataFolderException refusal = await Assert.ThrowsAsync<DataFolderException>(() => network.StartAsync(node));

            Assert.Contains(named, refusal.Message, StringComparison.Ordinal);
            Assert.Equal(before, FolderContent.Of(network.Nodes.FolderOf(node)));
        }
    }

    private static async Task RepairAsync(NetworkWithCalls network, NodeId[] nodes, Action<NodeId> repair)
    {
        await network.StopAsync(nodes);
        Array.ForEach(nodes, repair);
        await network.StartAsync(nodes);
        await network.ServesAsync();
    }

    private static void KeepOnlyArchive(NetworkWithCalls network, NodeId node)
    {
        string folder = network.Nodes.FolderOf(node);
        Directory.Move(folder, folder + ".aside");
        Directory.CreateDirectory(folder);
        if (node.Role == NodeRole.Slim)
            Directory.Move(Path.Combine(folder + ".aside", "archive"), network.PathOf(node, "archive"));
    }
}
