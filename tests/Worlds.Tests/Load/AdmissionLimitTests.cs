using Aurigraph.Worlds.Load;

namespace Aurigraph.Worlds.Tests.Load;

public sealed class AdmissionLimitTests
{
    private const int Most = 1_000_000;

    private readonly AdmissionLimit _limit = new(Most, Duration.FromSeconds(2));
    private VirtualTime _now;
    private int _open;

    [Fact]
    public void A_load_that_is_carried_is_never_refused() => Assert.Equal(0, Run(seconds: 60, offered: 990, carried: 1_000));

    [Theory]
    [InlineData(0.3, 1.5)]
    [InlineData(0.0, 30)]
    [InlineData(0.9, 2.2)]
    public void A_standstill_is_no_overload(double before, double length)
    {
        int refused = Run(5 + before, offered: 1_000, carried: 3_000) + Run(length, offered: 1_000, carried: 0)
            + Run(30, offered: 1_000, carried: 30_000);

        Assert.Equal((0, 0), (refused, _open));
    }

    [Fact]
    public void Under_lasting_overload_the_backlog_is_what_becomes_final_within_the_horizon()
    {
        Assert.True(Run(seconds: 90, offered: 10_000, carried: 1_000) > 0);

        Assert.InRange(_open, 1_500, 2_200);
    }

    [Fact]
    public void The_limit_does_not_follow_bursts_of_finality()
    {
        Run(seconds: 90, offered: 10_000, carried: 1_000);
        for (int burst = 0; burst < 20; burst++)
        {
            Run(seconds: 1, offered: 10_000, carried: 5_000);
            Run(seconds: 4, offered: 10_000, carried: 0);
        }

        // At the rate of a burst, 10,000 transactions would be final within the horizon.
        Assert.InRange(_open, 1, 5_000);
    }

    [Fact]
    public void A_backlog_that_fills_the_memory_shrinks_although_large_batches_and_a_late_client_make_it_uneven()
    {
        var limit = new AdmissionLimit(10_000, Duration.FromSeconds(2));
        int open = 0;
        for (int second = 0; second < 120; second++)
        {
            // The client sends nothing in every fourth second, in which a batch of 2,000 becomes final: 500 a second.
            while (second % 4 != 0 && limit.Take(100, VirtualTime.Zero + Duration.FromSeconds(second)) is > 0 and int taken)
                open += taken;
            int final = second % 4 == 0 ? Math.Min(open, 2_000) : 0;
            limit.OnFinal(final);
            open -= final;
        }

        Assert.InRange(open, 100, 2_000);
    }

    [Fact]
    public void Rare_large_submissions_keep_the_network_busy_and_the_backlog_short()
    {
        int taken = 0;
        for (int round = 0; round < 100; round++, _now += Duration.FromSeconds(3))
        {
            int now = _limit.Take(13_000, _now);
            int final = Math.Min(_open + now, 1_500);
            _limit.OnFinal(final);
            (_open, taken) = (_open + now - final, taken + now);
        }

        Assert.InRange(taken - _open, 100_000, 150_000);
        Assert.InRange(_open, 0, 3_000);
    }

    [Fact]
    public void After_an_overload_nothing_is_refused_and_the_limit_returns()
    {
        Run(seconds: 90, offered: 10_000, carried: 1_000);
        Run(seconds: 1, offered: 500, carried: 1_000);

        Assert.Equal(0, Run(seconds: 20, offered: 500, carried: 1_000));
        Assert.Equal((0, Most), (_open, _limit.Limit));
    }

    [Fact]
    public void Memory_limits_the_backlog_even_in_a_standstill()
    {
        Run(seconds: 20, offered: 100_000, carried: 0);

        Assert.Equal(Most, _open);
    }

    [Fact]
    public void Transactions_that_the_node_rejects_make_room()
    {
        Assert.Equal(Most, _limit.Take(Most + 5, _now));
        Assert.Equal(0, _limit.Take(1, _now));

        _limit.OnRejected(1);

        Assert.Equal(1, _limit.Take(2, _now));
    }

    /// <summary>Offers and finalizes transactions at rates per second, and returns how many were refused.</summary>
    private int Run(double seconds, int offered, int carried)
    {
        int refused = 0;
        for (int step = 0; step < seconds * 10; step++, _now += Duration.FromMilliseconds(100))
        {
            int taken = _limit.Take(offered / 10, _now);
            _open += taken;
            refused += (offered / 10) - taken;
            int final = Math.Min(_open, carried / 10);
            _limit.OnFinal(final);
            _open -= final;
        }
        return refused;
    }
}
