using Aurigraph.Node.Dissemination;
using CsCheck;

namespace Aurigraph.Node.Tests.Dissemination;

public sealed class OriginWindowTests
{
    private static readonly VirtualTime T0 = new(1);

    [Fact]
    public void A_single_batch_can_be_sent_whatever_its_size()
    {
        OriginWindow window = Of(1000);
        Assert.True(window.Admits(5000, T0));
        window.Open(1, 5000, T0);
        Assert.False(window.Admits(1, T0));
    }

    [Fact]
    public void Credits_from_a_quorum_release_a_batch()
    {
        OriginWindow window = Of(1000);
        window.Open(1, 600, T0);
        window.Credit(0, 1, T0);
        Assert.Equal(600, window.InFlight);
        window.Credit(2, 1, T0);
        Assert.Equal(0, window.InFlight);
    }

    [Fact]
    public void Late_and_repeated_credits_change_nothing()
    {
        OriginWindow window = Of(1000);
        window.Open(1, 300, T0);
        window.Open(2, 300, T0);
        foreach (int validator in new[] { 0, 1, 2 })
            window.Credit(validator, 2, T0);
        window.Credit(0, 1, T0);
        window.Credit(0, 2, T0);
        Assert.Equal(0, window.InFlight);
    }

    [Fact]
    public void Nothing_is_released_before_a_quorum_credits_it()
    {
        OriginWindow window = Of(1000);
        window.Open(1, 600, T0);
        window.Credit(0, 1, T0);
        Assert.Equal(600, window.InFlight);
        window.Credit(1, 1, T0);
        Assert.Equal(0, window.InFlight);
    }

    [Fact]
    public void An_origin_waits_for_a_validator_with_a_full_window_but_only_for_a_limited_time()
    {
        OriginWindow window = Of(1000);
        FillAllBut(window, silent: 2);
        Assert.False(window.Admits(500, T0));
        Assert.False(window.Admits(500, T0 + window.BlockTimeout - new Duration(1)));
        Assert.True(window.Admits(500, T0 + window.BlockTimeout));
        Assert.False(window.Reaches(2));
        Assert.True(window.Reaches(0));
    }

    [Fact]
    public void A_lagging_validator_is_sent_bodies_again_when_half_its_window_is_free()
    {
        OriginWindow window = Of(1000);
        FillAllBut(window, silent: 2);
        window.Admits(500, T0);
        VirtualTime later = T0 + window.BlockTimeout;
        window.Admits(500, later);
        window.Open(3, 500, later);
        window.Credit(2, 1, later);
        Assert.False(window.Reaches(2));
        window.Credit(2, 2, later);
        Assert.True(window.Reaches(2));
    }

    [Fact]
    public void A_dead_validator_delays_an_origin_only_once()
    {
        OriginWindow window = Of(1000);
        VirtualTime now = T0;
        Duration waited = Duration.Zero;
        for (long sequence = 1; sequence <= 1000; sequence++)
        {
            while (!window.Admits(500, now))
            {
                now += Duration.FromMilliseconds(10);
                waited += Duration.FromMilliseconds(10);
            }
            window.Open(sequence, 500, now);
            window.Credit(0, sequence, now);
            window.Credit(1, sequence, now);
        }
        Assert.Equal(Duration.FromMilliseconds(100), waited);
    }

    [Theory]
    [InlineData(10)]
    [InlineData(3600)]
    public void The_length_of_an_outage_does_not_delay_its_end(int seconds)
    {
        OriginWindow window = Of(1000);
        for (long sequence = 1; sequence <= 20; sequence++)
            window.Open(sequence, 50, T0);

        VirtualTime back = T0 + Duration.FromSeconds(seconds);
        window.Credit(0, 20, back);
        window.Credit(1, 20, back);

        Assert.True(window.Admits(50, back));
        Assert.False(window.Reaches(2));
    }

    [Fact]
    public void After_a_long_backlog_an_idle_network_waits_for_a_dead_validator_for_three_election_timeouts_at_most()
    {
        const int Backlog = 100;
        OriginWindow window = Of(1000);
        VirtualTime now = T0;
        for (long sequence = 1; sequence <= Backlog; sequence++)
            window.Open(sequence, 10, now);
        for (long sequence = 1; sequence <= Backlog; sequence++)
        {
            now += Duration.FromMilliseconds(500);
            foreach (int validator in new[] { 0, 1, 2 })
                window.Credit(validator, sequence, now);
        }

        window.Open(Backlog + 1, 1000, now);
        window.Credit(0, Backlog + 1, now);
        window.Credit(1, Backlog + 1, now);

        Assert.False(window.Admits(10, now + Duration.FromSeconds(2)));
        Assert.True(window.Admits(10, now + Duration.FromSeconds(3)));
    }

    [Theory]
    [InlineData(true, 1000)]
    [InlineData(false, 0)]
    public void A_quorum_waits_for_a_slow_validator_but_not_for_one_that_never_answers(bool answers, long inFlight)
    {
        OriginWindow window = Of(1000);
        window.Open(1, 1000, T0);
        window.Credit(0, 1, T0);

        for (int second = 0; second <= 2; second++)
        {
            window.Asked(1, T0 + Duration.FromSeconds(second));
            window.Asked(2, T0 + Duration.FromSeconds(second));
            if (answers)
                window.Answered(2);
        }

        Assert.Equal(inFlight, window.InFlight);
    }

    [Fact]
    [Trait("Category", "property")]
    public void Bytes_in_flight_never_exceed_the_limit_except_for_a_single_batch() =>
        Gen.Select(Gen.Int[0, 4], Gen.Long[1, 600], Gen.Int[0, 2]).Array[1, 80].Sample(steps =>
        {
            OriginWindow window = Of(1000);
            VirtualTime now = T0;
            long sequence = 0;
            long[] credited = new long[3];
            foreach ((int what, long bytes, int validator) in steps)
            {
                now += Duration.FromMilliseconds(20);
                bool wasEmpty = window.InFlight == 0;
                if (what < 3 && window.Admits(bytes, now))
                {
                    window.Open(++sequence, bytes, now);
                    Assert.True(wasEmpty || window.InFlight <= 1000);
                }
                else if (what == 3)
                {
                    credited[validator] = sequence;
                    window.Credit(validator, sequence, now);
                }
                Assert.True(window.InFlight >= 0);
            }
            window.Credit(0, sequence, now);
            window.Credit(1, sequence, now);
            Assert.Equal(0, window.InFlight);
        });

    /// <summary>Sends two batches of half the limit. All validators but one credit them.</summary>
    private static void FillAllBut(OriginWindow window, int silent)
    {
        for (long sequence = 1; sequence <= 2; sequence++)
        {
            window.Open(sequence, 500, T0);
            for (int validator = 0; validator < 3; validator++)
            {
                if (validator != silent)
                    window.Credit(validator, sequence, T0);
            }
        }
    }

    private static OriginWindow Of(long limit) =>
        new(new ByteCount(limit), validators: 3, quorum: 2, sendsToAll: true) { ElectionTimeout = Duration.FromSeconds(1) };
}
