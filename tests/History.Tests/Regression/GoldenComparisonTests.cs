using Aurigraph.History.Regression;

namespace Aurigraph.History.Tests.Regression;

public class GoldenComparisonTests
{
    private static readonly Golden Stored = new()
    {
        Schema = Golden.CurrentSchema,
        Version = "1.0.0",
        TraceHash = "bb",
        Figures = new Dictionary<string, double?> { ["finality.p95"] = 100, ["elections"] = 0, ["egress"] = null },
        Scenario = ["seed: 42", "batching:", "  maxDelay: 10ms"],
        Blocks = [new GoldenBlock("aa", 10, 1_000_000_000, "/user/a X"), new GoldenBlock("bb", 5, 1_500_000_000, "/user/b Y")],
    };

    [Fact]
    public void Equal_results_have_no_differences()
    {
        Assert.Empty(GoldenComparison.Differences(Stored, Stored with { Blocks = [.. Stored.Blocks] }, null));
        Assert.Empty(GoldenComparison.Differences(Stored, Stored, 0));
    }

    [Fact]
    public void Another_version_or_commit_with_equal_results_is_not_a_difference() => Assert.Empty(
        GoldenComparison.Differences(Stored with { Commit = "11111111" }, Stored with { Version = "2.0.0", Commit = "22222222" }, null));

    [Fact]
    public void A_changed_figure_is_reported_with_its_relative_change()
    {
        Assert.Equal(["figure finality.p95: was 100, is 105 (+5%)"], GoldenComparison.Differences(Stored, With("finality.p95", 105), null));
        Assert.Equal(["figure finality.p95: was 100, is 75 (-25%)"], GoldenComparison.Differences(Stored, With("finality.p95", 75), null));
        Assert.Equal(["figure finality.p95: was 100, is 99.9999 (under 0.001%)"],
            GoldenComparison.Differences(Stored, With("finality.p95", 99.9999), null));
    }

    [Fact]
    public void A_figure_that_was_zero_has_no_relative_change_and_no_tolerance() =>
        Assert.Equal(["figure elections: was 0, is 1"], GoldenComparison.Differences(Stored, With("elections", 1), 0.5));

    [Theory]
    [InlineData(102.0, true)]
    [InlineData(98.0, true)]
    [InlineData(102.1, false)]
    [InlineData(97.9, false)]
    public void A_tolerance_is_relative_to_the_recorded_value_in_both_directions(double now, bool same) =>
        Assert.Equal(same, GoldenComparison.Differences(Stored, With("finality.p95", now), 0.02).Count == 0);

    [Fact]
    public void A_change_to_or_from_null_differs_at_any_tolerance()
    {
        Assert.Equal(["figure finality.p95: was 100, is no samples"], GoldenComparison.Differences(Stored, With("finality.p95", null), 10));
        Assert.Equal(["figure egress: was no samples, is 3"], GoldenComparison.Differences(Stored, With("egress", 3), 10));
    }

    [Fact]
    public void A_tolerance_leaves_out_the_work_of_the_simulator()
    {
        Assert.Empty(GoldenComparison.Differences(With("wall.events", 100), With("wall.events", 200), 0));
        Assert.Single(GoldenComparison.Differences(With("wall.events", 100), With("wall.events", 200), null));
    }

    [Fact]
    public void A_missing_figure_is_reported()
    {
        Golden now = Stored with { Figures = new Dictionary<string, double?> { ["finality.p95"] = 100, ["elections"] = 0 } };

        Assert.Equal(["figure egress: was no samples, is no longer measured"], GoldenComparison.Differences(Stored, now, null));
    }

    [Fact]
    public void Changed_new_and_removed_keys_are_reported_when_the_trace_differs()
    {
        Golden now = Stored with
        {
            TraceHash = "cc",
            Scenario = ["seed: 43", "batching:", "  maxBytes: 1MB"],
            Blocks = [Stored.Blocks[0], Stored.Blocks[1] with { Hash = "cc" }],
        };

        Assert.Equal(
            [
                "key batching.maxBytes: was absent, is 1MB",
                "key batching.maxDelay: was 10ms, is absent",
                "key seed: was 42, is 43",
                "first differing block: 1 of 2",
                "  stored: hash bb, 5 deliveries, last at 1.500000000 s: /user/b Y",
                "  now:    hash cc, 5 deliveries, last at 1.500000000 s: /user/b Y",
            ],
            GoldenComparison.Differences(Stored, now, null));
    }

    [Fact]
    public void With_a_tolerance_only_figures_are_compared() =>
        Assert.Empty(GoldenComparison.Differences(Stored,
            Stored with { TraceHash = "cc", Version = "2.0.0", Scenario = ["seed: 43"], Blocks = [] }, 0));

    [Fact]
    public void A_trace_that_ends_early_or_late_differs_in_the_missing_block()
    {
        Golden shorter = Stored with { TraceHash = "aa", Blocks = [Stored.Blocks[0]] };

        Assert.Contains("  now:    the trace ends after block 0", GoldenComparison.Differences(Stored, shorter, null));
        Assert.Contains("  stored: the trace ends after block 0", GoldenComparison.Differences(shorter, Stored, null));
        Assert.Equal(1, GoldenComparison.FirstDifferingBlock(shorter.Blocks, Stored.Blocks));
        Assert.Equal(-1, GoldenComparison.FirstDifferingBlock(Stored.Blocks, Stored.Blocks));
    }

    [Fact]
    public void A_renamed_message_type_is_not_a_difference()
    {
        Golden now = Stored with { Blocks = [Stored.Blocks[0] with { Last = "/user/a Renamed" }, Stored.Blocks[1]] };

        Assert.Empty(GoldenComparison.Differences(Stored, now, null));
        Assert.Equal(1, GoldenComparison.FirstDifferingBlock(Stored.Blocks, [now.Blocks[0], now.Blocks[1] with { Hash = "cc" }]));
    }

    [Theory]
    [InlineData(null)]
    [InlineData(0.02)]
    public void Another_version_follows_the_figures_with_the_changelog_and_the_keys_that_it_resolves_differently(double? tolerance)
    {
        string[] scenario = ["seed: 43", .. Stored.Scenario.Skip(1)];
        Golden now = With("elections", 2) with { Version = "2.0.0", Commit = "22222222", Scenario = scenario };

        Assert.Equal(
            [
                "figure elections: was 0, is 2",
                "recorded by version 1.0.0, this is version 2.0.0 (22222222)",
                "a release can change the model and the defaults: read \"Changed results\" in CHANGELOG.md",
                "key seed: was 42, is 43",
            ],
            GoldenComparison.Differences(Stored, now, tolerance));
    }

    [Fact]
    public void Another_commit_is_reported_when_something_differs() =>
        Assert.Equal("recorded by commit 11111111, this is commit 22222222",
            GoldenComparison.Differences(Stored with { Commit = "11111111" }, With("elections", 2) with { Commit = "22222222" }, null)[1]);

    private static Golden With(string name, double? value) =>
        Stored with { Figures = new Dictionary<string, double?>(Stored.Figures) { [name] = value } };
}
