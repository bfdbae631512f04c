using Xunit.Abstractions;

namespace Aurigraph.CommandLine.Tests.Live.Unruly;

/// <summary>Compares what a node counts for its connections with the growth of the heap. No other test may run meanwhile.</summary>
[Trait("Category", "live")]
[Collection(SerialCollection.Name)]
public sealed class ConnectionCostTests(ITestOutputHelper output)
{
    public static TheoryData<string> Habits => [.. Hoarding.Names];

    [Theory]
    [MemberData(nameof(Habits))]
    public async Task A_node_counts_at_least_the_memory_that_its_clients_make_it_hold(string habit)
    {
        await using ServedRecords node = await ServedRecords.StartAsync(memory: 1_000_000_000);
        (long Heap, long Counted) before = await HoardAsync(node, habit, 3_000_000);

        (long Heap, long Counted) after = await HoardAsync(node, habit, 12_000_000);

        (long heap, long counted) = (after.Heap - before.Heap, after.Counted - before.Counted);
        output.WriteLine($"{habit}: the heap has grown by {heap:N0} bytes, and the node has counted {counted:N0}");
        Assert.InRange(counted, heap, 4 * heap);
    }

    /// <summary>Measures once the node has read all that it will.</summary>
    private static async Task<(long Heap, long Counted)> HoardAsync(ServedRecords node, string habit, long bytes)
    {
        await Hoarding.BeginAsync(node, habit, bytes);
        (long Counted, int Times) seen = default;
        await ServedRecords.UntilAsync(
            () => (seen = node.Memory.Held == seen.Counted ? (seen.Counted, seen.Times + 1) : (node.Memory.Held, 0)).Times > 50,
            "the memory has settled");
        return (GC.GetTotalMemory(forceFullCollection: true), node.Memory.Held);
    }
}
