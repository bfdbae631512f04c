using Aurigraph.Units;
using CsCheck;
using static Aurigraph.NetworkModels.Tests.LatencyModelTests;

namespace Aurigraph.NetworkModels.Tests;

/// <summary>The round trip is 40 ms, so the timeout is 240 ms. Short timers are 4 ms late.</summary>
public class LossRecoveryTests
{
    private const double Certain = 1 - 1e-12;

    private static readonly Gen<(int GapMs, long Bytes)[]> Pieces = Gen.Select(Gen.Int[0, 150], Gen.Long[0, 6_000]).Array[1, 60];

    private readonly SeededGenerator _generator = new(17);
    private readonly LossRecovery _recovery;

    public LossRecoveryTests() => _recovery = new LossRecovery(RetransmissionModel.Tcp, _generator);

    [Fact]
    public void Without_loss_there_is_no_repair_and_no_draw()
    {
        Assert.Null(Send(0, bytes: 1_000_000));
        Assert.Equal(new SeededGenerator(17).NextUInt64(), _generator.NextUInt64());
    }

    [Theory]
    [InlineData(1, 240)]
    [InlineData(241, 480)]
    [InlineData(481, 960)]
    [InlineData(961, 1_920)]
    public void A_lone_packet_waits_for_a_probe_and_then_for_timeouts_that_double(double lossEndsMs, double repairedMs) =>
        Assert.Equal(At(repairedMs), Lose(0, lossEndsMs).At);

    [Theory]
    [InlineData(10, 100, 50)]
    [InlineData(150, 100, 190)]
    [InlineData(220, 100, 240)]
    [InlineData(1, 100, 54)]
    [InlineData(1, 4_000, 41)]
    public void A_later_packet_repairs_a_loss_in_a_round_trip_unless_it_may_have_overtaken(double nextMs, long bytes, double repairedMs)
    {
        Repair repair = Lose(0, lossEndsMs: 1);
        Send(nextMs, bytes);
        Assert.Equal(At(repairedMs), repair.At);
    }

    [Fact]
    public void A_lost_copy_is_revealed_only_by_a_packet_that_follows_the_copy()
    {
        Repair repair = Lose(0, lossEndsMs: 61);
        Send(20);
        Send(59);
        Assert.Equal(At(60 + 240), repair.At);
        Send(70);
        Assert.Equal(At(110), repair.At);
    }

    [Fact]
    public void A_lost_copy_waits_for_the_timeout_if_nothing_else_was_in_flight()
    {
        Repair repair = Lose(0, lossEndsMs: 61);
        Send(20);
        Send(70);
        Assert.Equal(At(60 + 240), repair.At);
    }

    [Fact]
    public void Two_lost_packets_at_the_tail_are_probed_after_two_round_trips()
    {
        Repair first = Lose(0, lossEndsMs: 21), second = Lose(20, lossEndsMs: 21);
        Assert.Equal((At(144), At(104)), (first.At, second.At));
    }

    [Fact]
    public void After_a_timeout_later_packets_reveal_nothing()
    {
        Repair repair = Lose(0, lossEndsMs: 481);
        Send(500);
        Assert.Equal(At(960), repair.At);
    }

    [Theory]
    [InlineData(1, 0.05)]
    [InlineData(3, 0.05)]
    [InlineData(100, 0.002)]
    public void A_lone_message_waits_for_a_timeout_only_if_its_last_packet_or_a_copy_is_lost(int packets, double loss)
    {
        const int Messages = 40_000;
        double[] delaysMs = [.. Enumerable.Range(0, Messages).Select(i => i * 100_000.0)
            .Select(ms => (Send(ms, packets * 1_460, loss)?.At.Milliseconds ?? ms) - ms)];

        double earlierIntact = Math.Pow(1 - loss, packets - 1), copiesIntact = Math.Pow(1 - (loss * loss), packets - 1);
        AssertShare(1 - Math.Pow(1 - loss, packets), delay => delay > 0);
        AssertShare(1 - (earlierIntact * (1 - loss)) - ((copiesIntact - earlierIntact) * (1 - (loss * loss))), delay => delay > 239);

        void AssertShare(double share, Func<double, bool> counts) =>
            Assert.Equal(share, delaysMs.Count(counts) / (double)Messages, 4 * Math.Sqrt(share * (1 - share) / Messages));
    }

    [Fact]
    public void The_largest_message_over_the_worst_link_needs_few_draws_and_has_a_bounded_delay()
    {
        const int MostDraws = 16;
        Assert.InRange(Send(0, long.MaxValue, 0.999)!.At.Seconds, 60, 15 * 60);
        var same = new SeededGenerator(17);
        Assert.Contains(_generator.NextUInt64(), Enumerable.Range(0, MostDraws).Select(_ => same.NextUInt64()));
    }

    [Fact]
    [Trait("Category", "property")]
    public void Sending_more_never_delays_a_repair_and_never_moves_it_into_the_past() =>
        Gen.Select(Gen.ULong, Gen.Double[0, 0.9], Pieces).Sample((seed, loss, pieces) =>
        {
            var recovery = new LossRecovery(RetransmissionModel.Tcp, new SeededGenerator(seed));
            List<Repair> repairs = [];
            VirtualTime now = VirtualTime.Zero;
            foreach ((int gapMs, long bytes) in pieces)
            {
                now += Ms(gapMs);
                double[] before = [.. repairs.Select(r => r.At.Seconds)];
                Repair? repair = recovery.Send(now, now, new ByteCount(bytes), new LossyPath(loss, Ms(40), VirtualTime.Never));
                foreach ((Repair earlier, double was) in repairs.Zip(before))
                    Assert.InRange(earlier.At.Seconds, Math.Min(now.Seconds, was), was);
                if (repair is not null)
                    repairs.Add(repair);
            }
        });

    [Theory]
    [InlineData(-1, 0.1, 40)]
    [InlineData(1, -0.1, 40)]
    [InlineData(1, 1, 40)]
    [InlineData(1, double.NaN, 40)]
    [InlineData(1, 0.1, -40)]
    public void Invalid_arguments_are_rejected(long bytes, double loss, double roundTripMs) => Assert.Throws<ArgumentOutOfRangeException>(
        () => _recovery.Send(At(0), At(0), new ByteCount(bytes), new LossyPath(loss, Ms(roundTripMs), VirtualTime.Never)));

    private static VirtualTime At(double ms) => VirtualTime.Zero + Ms(ms);

    private Repair? Send(double ms, long bytes = 100, double loss = 0) =>
        _recovery.Send(At(ms), At(ms), new ByteCount(bytes), new LossyPath(loss, Ms(40), VirtualTime.Never));

    /// <summary>Sends a packet that is lost, and so are its copies until a time.</summary>
    private Repair Lose(double ms, double lossEndsMs) =>
        _recovery.Send(At(ms), At(ms), new ByteCount(100), new LossyPath(Certain, Ms(40), At(lossEndsMs)))!;
}
