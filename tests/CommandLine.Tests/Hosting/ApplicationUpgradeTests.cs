using Aurigraph.CommandLine.Tests.Live;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Tests.Hosting;

/// <summary>Real nodes get a new version of their application, with and without the steps of the manual.</summary>
[Trait("Category", "live")]
[Collection(LiveCollection.Name)]
public sealed class ApplicationUpgradeTests
{
    private static readonly NodeId V1 = NodeId.Validator(1), V2 = NodeId.Validator(2), V3 = NodeId.Validator(3);
    private static readonly NodeId Business = ApplicationNetwork.Business;
    private static readonly Tally ChangedInSecret = new(1, 7);

    [Fact]
    [Trait("Suite", "promises")]
    public async Task An_upgrade_keeps_every_call_on_nodes_that_execute_their_log_again()
    {
        await using var network = new ApplicationNetwork(3);
        await UpgradeAsync(network);
    }

    [Fact]
    public async Task An_upgrade_keeps_every_call_on_nodes_that_get_a_snapshot()
    {
        await using var network = new ApplicationNetwork(3, "consensus.retainedEntries=2") { Storage = "state: disk" };
        await UpgradeAsync(network);
        Assert.True(network.Processes[Business].HasSaid("snapshot"), network.Processes[Business].LastSaid);
    }

    [Fact]
    [Trait("Suite", "promises")]
    public Task A_network_of_the_previous_release_is_upgraded_and_then_keeps_records() => AddRecordsAsync("state: disk, nonces: any");

    [Theory]
    [InlineData("state: memory, nonces: any")]
    [InlineData("state: memory, nonces: ordered, checkpointInterval: 100ms")]
    public Task Records_can_be_added_to_accounts_in_memory_too(string storage) => AddRecordsAsync(storage);

    [Fact]
    public async Task Rules_that_would_change_an_executed_entry_are_refused_and_the_folder_still_works()
    {
        await using var network = new ApplicationNetwork(1);
        network.Start(Tally.First, network.All);
        await CountAsync(network, 2, network.All);
        long last = await network.UntilEqualAsync(network.All);
        await network.StopAsync(network.All);

        Says(await network.RefusalAsync(Tally.Second, V1), $"earlierVersions: [ {{ version: 1, lastEntry: {last} }} ]");
        network.Execution = UpgradeAfter(last - 1);
        Says(await network.RefusalAsync(Tally.Second, Business), $"Entry {last} belongs to version 1");
        network.Execution = $"{{ skippedCalls: [ {{ entry: {last}, position: 0 }} ] }}";
        Says(await network.RefusalAsync(Tally.First, V1), "has already executed that entry");
        network.Execution = "{}";
        Says(await network.RefusalAsync(new Bank.SmallBank(), V1), "version 1 of `tally`, but the scenario runs version 1 of `smallbank`");
        network.Start(ChangedInSecret, V1);
        Says((await network.Processes[V1].EndAsync()).Exits(ExitCode.Usage).Error, "than when it first executed that entry");

        network.Start(Tally.First, network.All);
        await CountAsync(network, 1, network.All);
        await network.UntilEqualAsync(network.All);
        Assert.Equal(3, await network.GainAsync());
    }

    [Fact]
    public async Task A_business_node_with_other_rules_stops_and_names_the_first_entry_that_differs()
    {
        await using var network = new ApplicationNetwork(1);
        network.Start(Tally.First, V1);
        network.Start(ChangedInSecret, Business);
        await network.UntilReadyAsync(network.All);
        Assert.Equal("applied", await network.CallAsync(Tally.Parse, 1, 65));
        long last = await network.UntilEqualAsync(network.All);

        await network.SendAsync(Tally.Count, [0], [], []);

        Says((await network.Processes[Business].EndAsync()).Exits(ExitCode.Usage).Error,
            $"since entry {last + 1}. The likely cause is the application tally version 1");
        await network.UntilReadyAsync(V1);
    }

    /// <summary>One validator is away throughout, one is killed in the middle, and the business node loses its folder.</summary>
    private static async Task UpgradeAsync(ApplicationNetwork network)
    {
        NodeId[] present = [V1, V2, Business];
        network.Start(Tally.First, network.All);
        await CountAsync(network, 5, network.All);
        await network.KillAsync(V3);
        await CountAsync(network, 10, present);
        long last = await network.UntilEqualAsync(present);
        await network.KillAsync(present);

        network.Start(Tally.First, V3);
        network.Execution = UpgradeAfter(last);
        network.Start(Tally.Second, V1);
        await network.UntilLoggedAsync(V1, "runs version 1 of `tally`, but this side runs version 2 of `tally`");
        await network.KillAsync(V1, V3);
        network.Start(Tally.Second, present);
        await CountAsync(network, 10, present);
        await network.KillAsync(Business);
        Directory.Delete(network.Operated[$"data/{Business}"], recursive: true);
        network.Start(Tally.Second, V3, Business);
        await CountAsync(network, 1, network.All);

        await network.UntilEqualAsync(network.All);
        Assert.Equal(11_015, await network.GainAsync());
        Assert.Equal(2, (int?)(await network.Operated.GetAsync(V3, "/api/v11/info"))!["transactions"]!["application_version"]);
        await network.KillAsync(network.All);
        network.Execution = "{}";
        Says(await network.RefusalAsync(Tally.First, V3), "version 2 of `tally`, but the scenario runs the older version 1 of `tally`");
    }

    /// <summary>The network first gets this release, and then a version with records. One validator misses both, and the business node
    /// loses its folder.</summary>
    private static async Task AddRecordsAsync(string storage)
    {
        const string Key = "strokes";
        NodeId[] present = [V1, V2, Business];
        await using var network = new ApplicationNetwork(3, "consensus.retainedEntries=2") { Storage = storage };
        network.StartPreviousRelease();
        await CountAsync(network, 5, network.All);
        await network.KillAsync(network.All);
        network.Start(Tally.First, present);
        await CountAsync(network, 2, present);
        network.Execution = UpgradeAfter(await network.UntilEqualAsync(present));
        await network.KillAsync(present);

        network.Start(new KeyedTally(), network.All);
        await StrokeAsync(10);
        await network.KillAsync(V1, Business);
        Directory.Delete(network.Operated[$"data/{Business}"], recursive: true);
        network.Start(new KeyedTally(), V1, Business);
        await StrokeAsync(1);

        await network.UntilEqualAsync(network.All);
        Assert.Equal(7 + (11 * KeyedTally.Step), await network.GainAsync());
        foreach (NodeId node in network.All)
        {
            Assert.Equal(new string('|', 11), (string?)(await network.Operated.GetAsync(node, $"/api/v11/records?key={Key}"))!["text"]);
            Assert.False((bool)(await network.Operated.GetAsync(node, $"/api/v11/records?key={KeyedTally.SetUpKey}"))!["exists"]!);
        }

        async Task StrokeAsync(int calls)
        {
            await network.UntilReadyAsync(network.All);
            for (int i = 0; i < calls; i++)
                Assert.Equal("applied", await network.OutcomeAsync((await network.SendAsync(Tally.Count, [0], [], [], Key))!));
        }
    }

    private static async Task CountAsync(ApplicationNetwork network, int calls, NodeId[] running)
    {
        await network.UntilReadyAsync(running);
        for (int i = 0; i < calls; i++)
            Assert.Equal("applied", await network.CallAsync(Tally.Count));
    }

    private static string UpgradeAfter(long entry) => $"{{ earlierVersions: [ {{ version: 1, lastEntry: {entry} }} ] }}";

    private static void Says(string log, string text) => Assert.True(log.Contains(text, StringComparison.Ordinal), $"{text}\n{log}");
}
