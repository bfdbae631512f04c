using Aurigraph.Measurement;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Page;
using Aurigraph.Reports.Text;

namespace Aurigraph.Reports.Tests.Text;

public sealed class FailedQueriesTests
{
    [Fact]
    public void Queries_lead_if_more_of_them_fail_than_of_the_transactions()
    {
        RunResult run = Overloaded(answered: 1_200);

        Assert.StartsWith("option-b-lan did not sustain its load. It answered only 1.2K (2 %) of the 60K queries per second. It committed "
            + "10K (85 %) of the 12K TPS offered", Sentence(run), StringComparison.Ordinal);
        Assert.Equal(("1.2K", "of 60K offered (2 %)"), (Tiles(run)[0].Value, Tiles(run)[0].Beneath));
        Assert.Equal("Queries answered", Tiles(run)[0].Name);
    }

    [Fact]
    public void Queries_follow_if_fewer_of_them_fail()
    {
        RunResult run = Overloaded(answered: 54_000);

        Assert.Matches(@"^option-b-lan did not sustain its load\. It committed 10K .* It answered only 54K \(90 %\)", Sentence(run));
        Assert.Equal(["Committed", "Finality p95", "Memory per node", "Queries answered"], Tiles(run).Select(tile => tile.Name));
    }

    [Fact]
    public void Queries_that_are_answered_have_a_tile_but_no_part_in_the_verdict()
    {
        RunResult run = Overloaded(answered: 60_000);

        Assert.DoesNotContain("queries", Sentence(run), StringComparison.Ordinal);
        Assert.Equal("Queries answered", Tiles(run)[^1].Name);
    }

    [Fact]
    public void A_load_without_queries_has_three_tiles() => Assert.Equal(3, Tiles(SampleResult.Result).Length);

    private static string Sentence(RunResult run) => Verdict.Of(run, SampleResult.With()).Sentence;

    private static Tile[] Tiles(RunResult run) => [.. KeyFigures.First(run, SampleResult.With()).Items];

    /// <summary>A run that commits 85 % of its transactions, and answers so many of 60,000 queries a second.</summary>
    private static RunResult Overloaded(int answered) => SampleResult.Result with
    {
        Throughput = SampleResult.Result.Throughput with { OfferedTps = 12_000, CommittedTps = 10_200, Rejected = 1_000 },
        Queries = new QueryFigures(60_000, answered, 0,
            SampleResult.Result.Finality with { Count = answered, Unfinished = 60_000 - answered }, Distribution.Empty),
        Thresholds = [],
    };
}
