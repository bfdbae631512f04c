using Aurigraph.Reports.Comparison;

namespace Aurigraph.History.Tests;

public sealed class NamedResultsTests : IDisposable
{
    private readonly RecordedRuns _runs = new();

    public void Dispose() => _runs.Dispose();

    [Fact]
    public void Only_complete_runs_of_the_same_scenario_with_other_seeds_count_as_repeats()
    {
        _runs.Add(1, 100);
        _runs.Add(1, 100);
        _runs.Add(2, 102);
        _runs.Add(2, 102);
        _runs.Add(3, 103, edit: "other");
        _runs.Add(4, 104, exitCode: 130);
        _runs.Add(5, 105, mode: "live");

        Assert.Equal(102, Assert.Single(Read("1", seeds: 1).Repeats).Figure("committedTps", ""));
    }

    [Fact]
    public void Missing_seeds_are_simulated_but_not_for_live_runs()
    {
        _runs.Add(1, 100);
        _runs.Add(1, 100, mode: "live");

        Assert.Equal(2, Read("1", seeds: null).Repeats.Select(r => r.Figure("finality.mean", "")).Distinct().Count());
        Assert.Empty(Read("2", seeds: 3).Repeats);
    }

    [Theory]
    [InlineData(1, true)]
    [InlineData(3, false)]
    public void A_drop_of_a_tenth_fails_the_standard_rules_only_beyond_the_noise(double deviation, bool fails)
    {
        foreach ((ulong seed, int side) in ((ulong, int)[])[(1, 0), (2, -1), (3, 1)])
        {
            _runs.Add(seed, 100 + side * deviation);
            _runs.Add(seed, 90 + side * deviation, edit: "slower");
        }
        var comparison = ResultComparison.Of(Read("1", seeds: 1), Read("2", seeds: 1));

        // Student's t for 4 degrees of freedom is 2.776.
        Assert.Equal(2.776 * Math.Sqrt(2) * deviation, comparison.Figures[0].Noise!.Value, 0.01);
        Assert.Equal(fails, ChangeRule.Standard(ResultKind.Run).SelectMany(r => r.Judge(comparison)).Any(o => o.Applies));
        Assert.True(ChangeRule.Parse("committedTps drops 5%").Judge(comparison)[0].Applies);
    }

    private ResultFile Read(string name, int? seeds) => new NamedResults(_runs.Location, seeds, null).Read(name);
}
