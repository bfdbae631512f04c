namespace Aurigraph.Experiment.Tests;

public sealed class TouchedAccountsTests
{
    [Theory]
    [InlineData(0)]
    [InlineData(0.8)]
    [InlineData(1.2)]
    public void The_number_of_distinct_accounts_matches_random_draws(double zipf)
    {
        const int Count = 2_000;
        const int Uses = 1_500;
        double[] weights = [.. Enumerable.Range(1, Count).Select(k => Math.Pow(k, -zipf))];
        double all = weights.Sum();
        // Per account: the probability that no use touches it.
        double expected = weights.Sum(w => 1 - Math.Pow(1 - (w / all), Uses));
        Assert.InRange(new TouchedAccounts(new AccountPopularity(Count, zipf)).Among(Uses) / expected, 0.99, 1.01);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1.1)]
    public void The_share_of_new_accounts_follows_the_number_of_distinct_ones(double zipf)
    {
        var touched = new TouchedAccounts(new AccountPopularity(50_000, zipf));
        foreach (double earlier in new[] { 0, 300, 20_000, 51_234, 400_000 })
        {
            foreach (double uses in new[] { 2, 700, 90_000 })
                Assert.Equal((touched.Among(earlier + uses) - touched.Among(earlier)) / uses, touched.NewShare(earlier, uses), 0.025);
        }
    }

    [Fact]
    public void The_first_use_touches_one_account_and_endless_uses_touch_all()
    {
        var touched = new TouchedAccounts(new AccountPopularity(100, 0));
        Assert.Equal(1, touched.FirstShare(0));
        Assert.Equal(100, touched.Among(1e6), 1e-6);
    }
}
