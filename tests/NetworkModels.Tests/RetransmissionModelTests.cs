using Aurigraph.Units;
using static Aurigraph.NetworkModels.Tests.LatencyModelTests;

namespace Aurigraph.NetworkModels.Tests;

public class RetransmissionModelTests
{
    private static readonly RetransmissionModel Tcp = RetransmissionModel.Tcp;

    [Theory]
    [InlineData(0, 1)]
    [InlineData(1, 1)]
    [InlineData(1_460, 1)]
    [InlineData(1_461, 2)]
    [InlineData(256_000, 176)]
    public void The_number_of_packets_follows_from_the_message_size(long bytes, long packets) =>
        Assert.Equal(packets, Tcp.PacketsFor(new ByteCount(bytes)));

    [Theory]
    [InlineData(1e9, 1)]
    [InlineData(1e6, 2.92)]
    public void A_train_lasts_a_millisecond_but_has_at_least_two_packets(double bytesPerSecond, double ms) =>
        Assert.Equal(Ms(ms), Tcp.TrainTimeAt(new Bandwidth(bytesPerSecond)));

    [Theory]
    [InlineData(40, 0, 240)]
    [InlineData(40, 2, 960)]
    [InlineData(20_000, 2, 60_000)]
    [InlineData(90_000, 0, 60_000)]
    public void A_timeout_starts_200_ms_above_the_round_trip_and_doubles_up_to_a_minute(double roundTripMs, int expired, double ms) =>
        Assert.Equal(Ms(ms), Tcp.TimeoutAfter(expired, Ms(roundTripMs)));

    [Theory]
    [InlineData(1, 0.1)]
    [InlineData(3, 0.2)]
    [InlineData(50, 0.01)]
    [InlineData(22_000, 0.0001)]
    [InlineData(22_000, 0.3)]
    public void The_most_losses_in_a_row_among_n_packets_follow_the_formula(long packets, double loss)
    {
        const int Messages = 100_000;
        var generator = new SeededGenerator(21);
        int[] losses = [.. Enumerable.Range(0, Messages).Select(_ => Tcp.LossesInARow(packets, loss, generator))];
        for (int k = 1; k <= 12; k++)
        {
            double probability = 1 - Math.Pow(1 - Math.Pow(loss, k), packets);
            double error = 4 * Math.Sqrt(probability * (1 - probability) * Messages);
            Assert.InRange(losses.Count(n => n >= k), (probability * Messages) - error - 1, (probability * Messages) + error + 1);
        }
    }

    [Fact]
    public void Custom_settings_are_used()
    {
        RetransmissionModel dataCentre =
            Tcp with { MinimumTimeout = Ms(5), MaximumTimeout = Ms(10), MaximumRepeats = 2, SegmentSize = new(9_000) };
        Assert.Equal((Ms(6), Ms(10)), (dataCentre.TimeoutAfter(0, Ms(1)), dataCentre.TimeoutAfter(1, Ms(1))));
        Assert.Equal(1, dataCentre.PacketsFor(new(9_000)));
        Assert.Equal(2, dataCentre.LossesInARow(1_000_000, 0.9, new SeededGenerator(1)));
        Assert.Throws<ArgumentOutOfRangeException>(() => Tcp with { MinimumTimeout = Duration.Zero });
        Assert.Throws<ArgumentOutOfRangeException>(() => Tcp with { MaximumRepeats = 0 });
    }
}
