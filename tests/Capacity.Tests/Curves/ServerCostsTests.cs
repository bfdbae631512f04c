using Aurigraph.Capacity.Curves;

namespace Aurigraph.Capacity.Tests.Curves;

public sealed class ServerCostsTests
{
    private static readonly ServerCosts LogCabin = ServerCosts.LeastSquares([(1, 29_464), (3, 19_633)]);

    [Fact]
    public void A_fit_passes_through_its_points()
    {
        Assert.Equal(29_464, LogCabin.Rate(1), 6);
        Assert.Equal(19_633, LogCabin.Rate(3), 6);
    }

    [Fact]
    public void A_fit_recovers_the_costs_behind_the_points()
    {
        var made = new ServerCosts(40e-6, 7e-6);
        var found = ServerCosts.LeastSquares([(2, made.Rate(2)), (7, made.Rate(7))]);
        Assert.Equal(40e-6, found.Own, 12);
        Assert.Equal(7e-6, found.PerFollower, 12);
    }

    [Theory]
    [InlineData(2, 23_564)]
    [InlineData(4, 16_826)]
    [InlineData(5, 14_721)]
    public void A_fit_projects_other_numbers_of_servers(int servers, double rate) => Assert.Equal(rate, LogCabin.Rate(servers), 0);
}
