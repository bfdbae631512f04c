using Aurigraph.CommandLine.Tests.Live;
using Aurigraph.Units;
using Bank;

namespace Aurigraph.CommandLine.Tests.Hosting;

/// <summary>Real nodes get calls that their application does not expect.</summary>
[Trait("Category", "live")]
[Collection(LiveCollection.Name)]
public sealed class HarmfulCallTests
{
    private static readonly NodeId Validator = NodeId.Validator(1);

    [Theory]
    [InlineData("tally", "state: memory, checkpointInterval: 1s")]
    [InlineData("smallbank", "state: disk")]
    public async Task Ten_thousand_random_calls_stop_no_node_and_leave_one_state(string application, string storage)
    {
        const int Clients = 50, CallsEach = 200;
        await using var network = new ApplicationNetwork(3, "node.applyParallelism=2") { Storage = storage };
        network.Start(application == "tally" ? Tally.First : new SmallBank(), network.All);
        await network.UntilReadyAsync(network.All);

        List<string>[] outcomes = await Task.WhenAll(Enumerable.Range(1, Clients).Select(seed => SendRandomAsync(network, seed, CallsEach)));

        await network.UntilEqualAsync(network.All);
        await network.StopAsync(network.All);
        Assert.Superset(new HashSet<string> { "applied", "invalid" }, outcomes.SelectMany(list => list).ToHashSet());
    }

    [Theory]
    [InlineData(Tally.Loop, 0)]
    [InlineData(Tally.Hoard, 1)]
    [InlineData(Tally.Recurse, 2)]
    public async Task A_call_that_no_node_can_execute_is_named_and_skipping_it_loses_nothing_else(int kind, int crashes)
    {
        await using var network = new ApplicationNetwork(1);
        network.Start(Tally.First, network.All);
        await network.UntilReadyAsync(network.All);
        Assert.Equal("applied", await network.CallAsync(Tally.Count));
        Assert.Equal("invalid", await network.CallAsync(Tally.Parse, 9, 65));
        long entry = await network.UntilEqualAsync(network.All) + 1;
        string place = $"{{ entry: {entry}, position: 0 }}";
        string call = $"the call `{Tally.First.Kinds[kind]}` of tally version 1 in entry {entry}";

        await network.SendAsync(kind, [0], [], Tally.Poison);
        for (int crash = 0; crash < crashes; crash++)
        {
            await network.Processes[Validator].EndAsync();
            network.Start(Tally.First, Validator);
        }
        await network.UntilLoggedAsync(Validator, call);
        await network.UntilUnreadyAsync(Validator, place);

        await network.StopAsync(Validator);
        network.Processes[ApplicationNetwork.Business].Dispose();
        network.Execution = $"{{ skippedCalls: [ {place} ], earlierVersions: [ {{ version: 1, lastEntry: {entry - 1} }} ] }}";
        network.Start(Tally.Second, network.All);
        await network.UntilReadyAsync(network.All);
        Assert.Equal("applied", await network.CallAsync(Tally.Count));
        Assert.Equal(1_001, await network.GainAsync());
        await network.UntilEqualAsync(network.All);

        await network.StopAsync(network.All);
        network.Execution = $"{{ earlierVersions: [ {{ version: 1, lastEntry: {entry - 1} }} ] }}";
        Assert.Contains($"Keep `{place}`", await network.RefusalAsync(Tally.Second, Validator), StringComparison.Ordinal);
    }

    /// <summary>Sends calls until so many have passed admission, and returns their outcomes.</summary>
    private static async Task<List<string>> SendRandomAsync(ApplicationNetwork network, int seed, int count)
    {
        var random = new Random(seed);
        int[] Accounts(int most) => [.. Enumerable.Range(0, random.Next(most + 1)).Select(_ => random.Next(ApplicationNetwork.Accounts + 1))];
        List<string> outcomes = [];
        while (outcomes.Count < count)
        {
            byte[] data = random.GetItems<byte>([0, 0, 1, 3, 0x7F, 0x80, 0xFF, (byte)random.Next(256)], random.Next(24));
            if (await network.SendAsync(random.Next(6), Accounts(3), Accounts(2), data) is { } status)
                outcomes.Add(await network.OutcomeAsync(status));
        }
        return outcomes;
    }
}
