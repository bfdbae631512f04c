using Aurigraph.History.Regression;
using Aurigraph.Runs.Tests;
using Aurigraph.Scenarios;

namespace Aurigraph.History.Tests.Regression;

public class NamedCostsTests
{
    private const string OwnCost = "costs={ wakeUp: 99us }";

    [Fact]
    public void A_golden_file_holds_only_the_costs_that_differ_from_the_reference_table()
    {
        Golden stored = Of(OwnCost).Shortened();

        Assert.NotNull(stored.ReferenceCosts);
        Assert.Equal(["costs.name", "costs.wakeUp"],
            ResolvedKeys.Of(stored.Scenario).Keys.Where(key => key.StartsWith("costs.", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData("seed=1", OwnCost)]
    [InlineData(OwnCost, "seed=1")]
    [InlineData("seed=1", "seed=2")]
    public void A_file_that_names_the_table_shows_the_same_differences_as_one_that_copies_it(string before, string after)
    {
        IReadOnlyList<string> expected = GoldenComparison.Differences(Of(before), Of(after), null);

        Assert.NotEmpty(expected);
        Assert.Equal(expected, GoldenComparison.Differences(Of(before).Shortened(), Of(after), null));
    }

    [Theory]
    [InlineData("seed=1")]
    [InlineData(OwnCost)]
    [InlineData("costs={ verifySignature: { ed25519: 1us } }")]
    [InlineData("costs=unknown-disk")]
    [InlineData("costs=free")]
    [InlineData("costs=reference-0.2.0")]
    [InlineData("costs=reference-0.4.0")]
    [InlineData("workload.client.protocol=http")]
    public void The_lines_of_a_golden_file_resolve_to_the_recorded_scenario(string setting)
    {
        Golden whole = Of(setting);

        ScenarioReading read = ScenarioReader.ReadText(string.Join('\n', whole.Shortened().Scenario), "golden");

        Assert.Equal(whole.Scenario, read.ResolvedYaml.TrimEnd().Split('\n'));
    }

    [Fact]
    public void Another_reference_table_is_named_only_if_the_results_differ()
    {
        Golden stored = Of("seed=1").Shortened() with { ReferenceCosts = "2020-01-01 00000000" };

        Assert.Empty(GoldenComparison.Differences(stored, Of("seed=1"), null));
        IReadOnlyList<string> differences = GoldenComparison.Differences(stored, Of(OwnCost), null);
        Assert.EndsWith("does not have the recorded one (2020-01-01 00000000)", differences[0], StringComparison.Ordinal);
        Assert.Contains("key costs.wakeUp: was as in the reference table, is 99us", differences);
    }

    [Fact]
    public void The_reference_table_is_kept_under_a_name_that_can_be_pinned() =>
        Assert.Contains(ReferenceCostLines.Kept, table => table.Fingerprint == ReferenceCostLines.Current.Fingerprint);

    [Fact]
    public void A_kept_table_has_the_fingerprint_that_its_release_wrote_into_golden_files() =>
        Assert.Equal("2026-12-31 e8725e9b", ReferenceCostLines.Kept.Single(table => table.Name == "reference-0.4.0").Fingerprint);

    [Theory]
    [InlineData("83907880", null)]
    [InlineData("f3485a82", "reference")]
    [InlineData("19a29868", "reference")]
    public void The_table_of_a_golden_file_of_an_earlier_release_is_known_if_it_is_named(string commit, string? table) => Assert.Equal(
        table, ReferenceCostLines.Of(GoldenFile.Read(RepositoryFolder.PathOf($"tests/Releases/{commit}/small.golden.json")))?.Name);

    private static Golden Of(string setting) =>
        Golden.Of(SmallRun.Run, ScenarioReader.Read("quickstart", ["costs=reference", setting]).ResolvedYaml) with { TraceHash = setting };
}
