using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Live.Tests.Transactions;

public sealed class AccountDrawTests
{
    private const int Draws = 200_000;

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public void Every_account_is_drawn_as_often_as_its_popularity_says(double zipf)
    {
        const int Count = 50;
        long[] often = [.. Drawn(Count, zipf).GroupBy(a => a).Select(g => g.LongCount()).OrderDescending()];
        double all = Enumerable.Range(1, Count).Sum(k => Math.Pow(k, -zipf));
        Assert.Equal(Count, often.Length);
        Assert.InRange(often[0] / (Draws / all), 0.9, 1.15);
        Assert.InRange(often[^1] / (Draws * Math.Pow(Count, -zipf) / all), 0.8, 1.1);
    }

    [Fact]
    public void Popular_accounts_are_spread_over_the_key_space()
    {
        long[] popular = [.. Drawn(1_000_000, 1.2).GroupBy(a => a).OrderByDescending(g => g.Count()).Take(20).Select(g => g.Key).Order()];
        Assert.All(popular.Zip(popular.Skip(1)), pair => Assert.True(pair.Second - pair.First > 1_000, $"{pair.First} and {pair.Second}"));
    }

    private static IEnumerable<long> Drawn(long count, double zipf)
    {
        var draw = new AccountDraw(new Accounts(count, zipf), new SeededGenerator(7));
        return Enumerable.Range(0, Draws).Select(_ => draw.Next());
    }
}
