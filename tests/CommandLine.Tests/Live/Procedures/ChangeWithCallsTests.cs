using Aurigraph.Units;

namespace Aurigraph.CommandLine.Tests.Live.Procedures;

/// <summary>A network with contracts, a mix or an application is founded, and changes its members and settings.</summary>
[Trait("Category", "live")]
[Collection(LiveCollection.Name)]
public sealed class ChangeWithCallsTests
{
    private static readonly NodeId[] Founders = [NodeId.Validator(1), NodeId.Validator(2), NodeId.Validator(3)];

    public static TheoryData<CallLoad> Loads => [.. Enum.GetValues<CallLoad>()];

    [Theory]
    [MemberData(nameof(Loads))]
    public async Task A_new_network_does_not_wait_for_nodes_that_have_never_run_after_restarts_and_repairs(CallLoad load)
    {
        await using var network = new NetworkWithCalls(load);
        await network.StartAsync(Founders);
        await network.StopAsync(Founders);
        File.Delete(network.PathOf(Founders[0], "settings"));
        Directory.Delete(network.Nodes.FolderOf(Founders[2]), recursive: true);
        await network.StartAsync(Founders);

        await network.StartAsync(NodeId.Business(1));

        await network.ServesAsync();
    }

    [Theory]
    [MemberData(nameof(Loads))]
    public async Task A_network_grows_and_then_replaces_one_validator_and_removes_another(CallLoad load)
    {
        string[] larger = ["deployment.containers[1].count=2", "deployment.containers[2].count=3", "node.applyParallelism=2"];
        await using var network = new NetworkWithCalls(load);
        NodeId[] first = network.All;
        await network.StartAsync(first);
        await network.ServesAsync();

        network.Change([.. larger, "deployment.containers[0].count=4"]);
        await network.RollAsync();
        await network.StartAsync([.. network.All.Except(first)]);
        await network.ServesAsync();

        await network.StopAsync(Founders[1]);
        await network.ServesAsync();
        Directory.Delete(network.Nodes.FolderOf(Founders[1]), recursive: true);
        await network.StartAsync(Founders[1]);

        await network.StopAsync(NodeId.Validator(4));
        network.Change(larger);
        await network.RollAsync();
        await network.Nodes.UntilAsync(
            async () => (await network.Nodes.GetAsync(Founders[0], "/api/v11/consensus/status"))["voters"]?.AsArray().Count == 3,
            "validator-4 is removed");
        await network.ServesAsync();
        await network.AuditAsync();
    }

    [Fact]
    public async Task A_mix_can_be_added_and_removed_node_by_node()
    {
        await using var network = new NetworkWithCalls(CallLoad.Mix);
        network.Change("workload.mix=[]", "storage.checkpointInterval=1h");
        await network.StartAsync(network.All);

        // Without a checkpoint, each node executes the calls again when it no longer has the mix.
        network.Change("storage.checkpointInterval=1h");
        await network.RollAsync();
        await network.ServesAsync();
        network.Change("workload.mix=[]");
        await network.RollAsync();

        await network.HoldsAllRoundsAsync();
        await network.AuditAsync();
    }

    [Fact]
    public async Task The_balances_of_an_application_survive_each_change_of_their_layout()
    {
        await using var network = new NetworkWithCalls(CallLoad.Application);
        string[][] layouts = [["storage.state=memory", "storage.checkpointInterval=1ms"], [], ["storage.state=memory"]];

        foreach (string[] layout in layouts.Append(layouts[0]))
        {
            network.Change(layout);
            await network.StartAsync(network.All);
            await network.ServesAsync();
            await network.AuditAsync();
        }
    }
}
