using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Tests.Network;

/// <summary>Compares a network that saves events with one that keeps the exact order. A NIC takes a microsecond for 1,000 bytes.</summary>
public sealed class ResolutionTests
{
    private const int Messages = 4_000;
    private static readonly Duration Resolution = Duration.FromMilliseconds(0.01);

    [Fact]
    public void A_short_broadcast_arrives_at_the_same_times_with_one_event_for_each_copy()
    {
        NetworkBench[] both = [Bench(Duration.Zero), Bench(Resolution)];
        foreach (NetworkBench bench in both)
        {
            for (int to = 2; to <= 6; to++)
                bench.Send(1, to, 1_000);
            bench.Run(untilMs: 2);
        }
        Assert.All(Enumerable.Range(2, 5), to => Assert.Equal(both[0].Inbox(to).Deliveries, both[1].Inbox(to).Deliveries));
        Assert.Equal(5, both[1].Kernel.EventCount);
    }

    [Fact]
    public void A_message_counts_as_undelivered_until_its_credit_is_back_although_no_event_marks_that()
    {
        NetworkBench bench = Bench(Resolution);
        bench.Send(1, 2, 1_000, TrafficClass.Bulk);
        bench.Run(untilMs: 1.9);
        Assert.Equal(1_000, bench.Port(1).UndeliveredTo(NodeId.Validator(2)));
        bench.Run(untilMs: 2.1);
        Assert.Equal(0, bench.Port(1).UndeliveredTo(NodeId.Validator(2)));
    }

    [Theory]
    [InlineData(0.3)]
    [InlineData(0.9)]
    [InlineData(2.0)]
    public void Mixed_traffic_keeps_its_order_its_mean_time_and_its_end(double utilisation)
    {
        double[] exact = ArrivalsMs(Duration.Zero, utilisation), coarse = ArrivalsMs(Resolution, utilisation);
        Assert.Equal(Messages, coarse.Length);
        Assert.Equal(exact.Average(), coarse.Average(), Resolution.Milliseconds);
        Assert.Equal(exact[^1], coarse[^1], Resolution.Milliseconds);
    }

    private static NetworkBench Bench(Duration resolution) =>
        new NetworkBench(NetworkBench.With(latencyMs: 1, nicBytesPerSecond: 1e9), resolution: resolution).Apart(6);

    /// <summary>Five nodes send to one. Half of their messages are short.</summary>
    private static double[] ArrivalsMs(Duration resolution, double utilisation)
    {
        NetworkBench bench = Bench(resolution);
        var random = new SeededGenerator(1);
        double ms = 0;
        for (int number = 0; number < Messages; number++)
        {
            ms += random.NextStandardExponential() * Resolution.Milliseconds / utilisation;
            bench.SendAt(ms, 2 + (int)random.NextInt64(5), 1, 1 + random.NextInt64(20_000), TrafficClass.Bulk, number);
        }
        bench.Run(untilMs: 1_000);
        bench.Network.CheckConservation();
        List<Delivery> deliveries = bench.Inbox(1).Deliveries;
        Assert.All(deliveries.GroupBy(d => d.From, d => d.Number), numbers => Assert.Equal(numbers.Order(), numbers));
        return [.. deliveries.Select(d => d.At.Milliseconds)];
    }
}
