using Aurigraph.Testbed.Budgets;

namespace Aurigraph.Testbed.Tests.Budgets;

public sealed class CpuQuotaTests
{
    /// <summary>From the kernel's minimum to 12 cores, in steps of a ten-thousandth.</summary>
    private static readonly double[] Budgets = [.. Enumerable.Range(0, 94_000).Select(step => CpuQuota.CoresMin * Math.Pow(1.0001, step))];

    [Theory]
    [InlineData(0.1, 1, 10_000, 100_000)]
    [InlineData(0.25, 4, 20_000, 320_000)]
    [InlineData(0.25, 100, 2_500, 1_000_000)]
    [InlineData(12, 60, 20_000, 100_000)]
    public void A_small_budget_gets_a_longer_period_in_slow_motion(double cores, double slowdown, long quota, long period) =>
        Assert.Equal(new CpuQuota(quota, period), CpuQuota.OfGroup(cores / slowdown, slowdown));

    [Fact]
    public void Every_budget_gets_its_share_within_the_limits_of_the_kernel() => Assert.All(Budgets, cores =>
    {
        var quota = CpuQuota.OfGroup(cores, slowdown: 100);
        Assert.InRange(ShareOf(quota) / cores, 0.999, 1.001);
        Assert.True(quota is { Microseconds: >= 1_000, PeriodMicroseconds: <= 1_000_000 });
    });

    [Fact]
    public void More_cores_never_give_a_smaller_share() => Assert.All(Budgets.Zip(Budgets.Skip(1)),
        pair => Assert.True(ShareOf(CpuQuota.OfGroup(pair.First, 100)) <= ShareOf(CpuQuota.OfGroup(pair.Second, 100))));

    [Fact]
    public void A_single_thread_gets_one_slowed_core_at_every_slowdown() => Assert.All(Enumerable.Range(2, 999),
        slowdown => Assert.InRange(ShareOf(CpuQuota.OfThread(1.0 / slowdown)) * slowdown, 0.999, 1.001));

    private static double ShareOf(CpuQuota quota) => (double)quota.Microseconds / quota.PeriodMicroseconds;
}
