using Aurigraph.NetworkModels;
using Aurigraph.Node.Ports;
using Aurigraph.Simulation.Network;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Tests.Network;

/// <summary>Tests bundling of messages to the same peer, and compression. A message costs 1 ms at each end.</summary>
public sealed class GatheringTests
{
    private static readonly MessageCosts Costs = new(1_000_000, 0);

    [Fact]
    public void Messages_are_bundled_in_order()
    {
        NetworkBench bench = Bench(maxDelayMs: 5, maxMessages: 100);
        bench.SendAt(0, 1, 2, 10, number: 1);
        bench.SendAt(2, 1, 2, 20, number: 2);
        bench.SendAt(4, 1, 2, 30, number: 3);
        bench.Run(100);
        Assert.Equal([1L, 2, 3], bench.Inbox(2).Numbers);
        // 5 ms of waiting, one cost at each end, 2 ms of latency.
        Assert.All(bench.Inbox(2).Deliveries, d => Assert.Equal(NetworkBench.Time(9), d.At));
        Assert.Equal((1L, 60L), (Sender(bench).Totals.SentMessages, Sender(bench).Totals.SentBytes));
    }

    [Fact]
    public void A_message_without_others_is_sent_alone_after_the_delay()
    {
        NetworkBench bench = Bench(maxDelayMs: 5, maxMessages: 100);
        bench.SendAt(0, 1, 2, 10, number: 1);
        bench.SendAt(20, 1, 2, 10, number: 2);
        bench.Run(100);
        Assert.Equal([NetworkBench.Time(9), NetworkBench.Time(29)], bench.Inbox(2).Deliveries.Select(d => d.At));
    }

    [Fact]
    public void A_full_bundle_is_sent_immediately()
    {
        NetworkBench bench = Bench(maxDelayMs: 50, maxMessages: 2);
        bench.SendAt(0, 1, 2, 10, number: 1);
        bench.SendAt(1, 1, 2, 10, number: 2);
        bench.SendAt(2, 1, 2, 10, number: 3);
        bench.Run(100);
        Assert.Equal([5.0, 5, 56], bench.Inbox(2).Deliveries.Select(d => (d.At - VirtualTime.Zero).Milliseconds));
    }

    [Fact]
    public void A_message_that_fills_a_chunk_is_sent_with_all_waiting_messages_in_order()
    {
        NetworkBench bench = Bench(maxDelayMs: 50, maxMessages: 100);
        bench.SendAt(0, 1, 2, 10, TrafficClass.Bulk, 1);
        bench.SendAt(1, 1, 2, 300_000, TrafficClass.Bulk, 2);
        bench.Run(100);
        Assert.Equal([1L, 2], bench.Inbox(2).Numbers);
        Assert.All(bench.Inbox(2).Deliveries, d => Assert.Equal(NetworkBench.Time(5), d.At));
    }

    [Fact]
    public void Each_peer_and_class_has_its_own_bundles()
    {
        NetworkBench bench = Bench(maxDelayMs: 5, maxMessages: 2, validators: 3);
        bench.SendAt(0, 1, 2, 10, TrafficClass.Control, 1);
        bench.SendAt(1, 1, 2, 10, TrafficClass.Bulk, 2);
        bench.SendAt(2, 1, 3, 10, TrafficClass.Control, 3);
        bench.Run(100);
        Assert.Equal(3, Sender(bench).Totals.SentMessages);
    }

    [Fact]
    public void Waiting_messages_count_against_the_peer_buffer()
    {
        NetworkBench bench = Bench(maxDelayMs: 5, maxMessages: 100,
            NetworkBench.With(latencyMs: 2) with { PeerBuffer = new ByteCount(25) });
        bench.At(0, () => Assert.Equal([SendResult.Accepted, SendResult.Accepted, SendResult.Full],
            Enumerable.Range(1, 3).Select(n => bench.Send(1, 2, 10, number: n))));
        bench.Run(100);
        Assert.Equal([1L, 2], bench.Inbox(2).Numbers);
        Assert.Single(bench.Inbox(1).Drains);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void Waiting_messages_are_lost_with_their_sender_or_receiver_and_release_their_memory(int dead)
    {
        NetworkBench bench = Bench(maxDelayMs: 5, maxMessages: 100);
        var memory = new CountedMemory();
        bench.Crash(1);
        bench.Start(1, memory);
        bench.SendAt(0, 1, 2, 10, TrafficClass.Bulk, 1);
        bench.SendAt(1, 1, 2, 10, TrafficClass.Bulk, 2);
        bench.At(2, () => bench.Crash(dead));
        bench.Run(100);
        Assert.Empty(bench.Inbox(2).Deliveries);
        Assert.Equal(0, memory.Held);
        Assert.Equal((20L, 20L), (Sender(bench).Totals.SentBytes, Sender(bench).Totals.LostBytes));
    }

    [Fact]
    public void Memory_of_a_bundle_is_released_message_by_message()
    {
        NetworkBench bench = Bench(maxDelayMs: 5, maxMessages: 100);
        var memory = new CountedMemory();
        bench.Crash(1);
        bench.Start(1, memory);
        bench.SendAt(0, 1, 2, 10, TrafficClass.Bulk, 1);
        bench.SendAt(1, 1, 2, 30, TrafficClass.Bulk, 2);
        bench.At(8, () => Assert.Equal(40, memory.Held));
        bench.Run(100);
        Assert.Equal(2, bench.Inbox(2).Deliveries.Count);
        Assert.Equal(0, memory.Held);
    }

    [Fact]
    public void Compression_shrinks_large_messages_on_the_wire_and_costs_time_per_uncompressed_byte()
    {
        NetworkModel model = NetworkBench.With(latencyMs: 2,
            nicBytesPerSecond: 1e6) with { Compression = new Compression(new ByteCount(1000), 0.5) };
        NetworkBench bench = new NetworkBench(model, new MessageCosts(1_000_000, 0) { CompressPerByteNs = 1000, DecompressPerByteNs = 500 })
            .Apart(2);
        bench.SendAt(0, 1, 2, 4000);
        bench.Run(100);
        // Sending takes 1 + 4 ms, the transfer of 2,000 bytes at 1 MB/s 2 ms (the receiving NIC works in parallel), latency, and receiving
        // 1 + 2 ms.
        Assert.Equal(NetworkBench.Time(12), bench.Inbox(2).Deliveries.Single().At);
        Assert.Equal(2000, Sender(bench).EgressBytes);
    }

    [Fact]
    public void A_compressed_message_counts_as_undelivered_with_the_size_that_it_takes_in_memory()
    {
        NetworkModel model = NetworkBench.With(latencyMs: 2) with { Compression = new Compression(new ByteCount(1000), 0.25) };
        NetworkBench bench = new NetworkBench(model).Apart(2);
        bench.Send(1, 2, 4000, TrafficClass.Bulk);
        bench.Run(1);
        Assert.Equal(4000, bench.Port(1).UndeliveredTo(NodeId.Validator(2)));
    }

    [Fact]
    public void A_small_message_is_not_compressed()
    {
        NetworkModel model = NetworkBench.With(latencyMs: 2) with { Compression = new Compression(new ByteCount(1000), 0.5) };
        NetworkBench bench = new NetworkBench(model, new MessageCosts(1_000_000, 0) { CompressPerByteNs = 1000, DecompressPerByteNs = 500 })
            .Apart(2);
        bench.SendAt(0, 1, 2, 999);
        bench.Run(100);
        Assert.Equal(NetworkBench.Time(4), bench.Inbox(2).Deliveries.Single().At);
        Assert.Equal(999, Sender(bench).EgressBytes);
    }

    [Fact]
    public void Full_peer_buffers_of_a_leader_add_up_in_its_memory()
    {
        // 19 peers with 10 MB each, all still queued: the NIC has barely started with the first.
        NetworkModel model = NetworkBench.With(nicBytesPerSecond: 1) with { PeerBuffer = new ByteCount(10_000_000) };
        NetworkBench bench = new NetworkBench(model).Apart(20);
        var memory = new CountedMemory();
        bench.Crash(1);
        bench.Start(1, memory);
        bench.At(0, () =>
        {
            for (int peer = 2; peer <= 20; peer++)
            {
                while (bench.Send(1, peer, 100_000, TrafficClass.Bulk) == SendResult.Accepted)
                {
                }
            }
        });
        bench.Run(1);
        Assert.InRange(memory.Held, 190_000_000 * 0.98, 190_000_000 * 1.02);
    }

    private static NetworkNode Sender(NetworkBench bench) => bench.Network.Find(NodeId.Validator(1));

    private static NetworkBench Bench(double maxDelayMs, int maxMessages, NetworkModel? model = null, int validators = 2) =>
        new NetworkBench(
            (model ?? NetworkBench.With(latencyMs: 2)) with { MessageBatching = new MessageBatching(Duration.FromMilliseconds(maxDelayMs),
                maxMessages) }, Costs).Apart(validators);
}
