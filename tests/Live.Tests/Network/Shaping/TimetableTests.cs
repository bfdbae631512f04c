using Aurigraph.Live.Network.Shaping;
using Aurigraph.NetworkModels;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Live.Tests.Network.Shaping;

public sealed class TimetableTests
{
    private static readonly VirtualTime Now = VirtualTime.Zero + Duration.FromSeconds(100);
    private static readonly ByteCount Small = new(100);
    private static readonly PathRule Normal = new(Pair.B, false, false, null, null, null, Bandwidth.Unlimited, Duration.Zero);
    private static readonly Route Far = Route.Delayed(Duration.FromMilliseconds(50));

    [Fact]
    public void Each_piece_draws_its_latency()
    {
        Timetable timetable = Of(Far with { Latency = new UniformLatency(Duration.FromMilliseconds(40), Duration.FromMilliseconds(60)) });
        double[] latencies = [.. Enumerable.Range(0, 1_000).Select(_ => (timetable.Book(Now, Small, null).Arrival - Now).Milliseconds)];
        Assert.InRange(latencies.Min(), 40, 41);
        Assert.InRange(latencies.Max(), 59, 60);
    }

    [Fact]
    public void A_fault_replaces_the_latency_of_the_route()
    {
        PathRule rule = Normal with { Latency = Duration.FromMilliseconds(20) };
        Assert.Equal(Now + Duration.FromMilliseconds(20), Of(Far).Book(Now, Small, (rule, Now)).Arrival);
    }

    [Fact]
    public void The_loss_of_a_fault_replaces_that_of_the_route_until_it_ends()
    {
        Timetable timetable = Of(Far with { Loss = 0.2 });
        Assert.Equal(0, LateOfHundred(ends: Now + Duration.FromSeconds(1)));
        Assert.InRange(LateOfHundred(ends: Now), 10, 30);

        int LateOfHundred(VirtualTime ends) => Enumerable.Range(0, 100)
            .Select(_ => timetable.Book(Now, Small, (Normal with { Loss = 0 }, ends)))
            .Count(piece => piece.Arrival - piece.Departure > Far.Latency.Mean);
    }

    [Fact]
    public void The_next_piece_brings_the_repair_of_a_loss_forward()
    {
        Timetable timetable = Of(Far);
        (PathRule, VirtualTime) fault = (Normal with { Loss = 1 - 1e-12 }, Now + Duration.FromMilliseconds(1));
        Passage lost = timetable.Book(Now, Small, fault);
        Assert.Equal(300 + 50, (lost.Arrival - Now).Milliseconds);
        timetable.Book(Now + Duration.FromMilliseconds(30), Small, fault);
        Assert.Equal(30 + 100 + 50, (lost.Arrival - Now).Milliseconds);
    }

    [Fact]
    public void Loss_limits_a_connection_by_the_round_trip_of_its_route()
    {
        // 1,460 B per 100 ms, times 1.22 / sqrt(0.01), are 178 KB/s.
        VirtualTime departure = Of(Far with { Loss = 0.01 }).Book(Now, new ByteCount(178_120 + LeakyBucket.BurstBytes), null).Departure;
        Assert.Equal(1, (departure - Now).Seconds, precision: 3);
    }

    [Fact]
    public void Processes_share_a_line_and_control_pieces_overtake_between_trains_of_packets()
    {
        string file = Path.GetTempFileName();
        double[] departuresMs = [.. Enumerable.Range(0, 3).Select(_ => Depart(TrafficClass.Bulk, Now, 10_000))];
        double controlMs = Depart(TrafficClass.Control, Now + Duration.FromMilliseconds(4), 1_000);
        double behindMs = Depart(TrafficClass.Bulk, Now + Duration.FromMilliseconds(4), 10_000);
        File.Delete(file);
        Assert.Equal([10, 20, 30, 41], [.. departuresMs, behindMs]);
        // A train of two packets takes 2.92 ms.
        Assert.InRange(controlMs, 4 + 1, 4 + 2.92 + 1);

        double Depart(TrafficClass trafficClass, VirtualTime at, long bytes)
        {
            var line = new SharedLine(new LineTable(2 * SharedLine.Cells, file), 1, new Bandwidth(1_000_000));
            return (Of(Far with { Lines = [line] }, trafficClass).Book(at, new ByteCount(bytes), null).Departure - Now).Milliseconds;
        }
    }

    [Theory]
    [InlineData(1e9, new[] { 50.012 })]
    [InlineData(1e6, new[] { 53d, 56, 59, 62 })]
    public void A_piece_arrives_train_by_train_on_a_slow_line(double bytesPerSecond, double[] expectedMs)
    {
        var line = new SharedLine(new LineTable(SharedLine.Cells, file: null), 0, new Bandwidth(bytesPerSecond));
        Passage passage = Of(Far with { Lines = [line] }).Book(Now, new ByteCount(12_000), null);
        Assert.Equal(expectedMs, Enumerable.Range(1, passage.Trains).Select(t => Math.Round((passage.ArrivalOf(t) - Now).Milliseconds, 6)));
    }

    private static Timetable Of(Route route, TrafficClass trafficClass = TrafficClass.Bulk) =>
        new(route, trafficClass, new SeededGenerator(1));
}
