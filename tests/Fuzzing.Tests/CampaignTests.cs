using Aurigraph.Reports.Model;
using Aurigraph.Reports.Writers;
using Aurigraph.Scenarios;
using Aurigraph.Simulation.Files;

namespace Aurigraph.Fuzzing.Tests;

public sealed class CampaignTests
{
    private static readonly TimeSpan Unlimited = Timeout.InfiniteTimeSpan;

    [Fact]
    [Trait("Category", "slow")]
    [Trait("Suite", "promises")]
    public void The_first_200_seeds_break_no_property() =>
        AssertPassed(200, new Campaign(RandomScenario.Read, Environment.ProcessorCount).Run(1, 200, Unlimited));

    /// <summary>Enough seeds to reach every rare path. Longer campaigns are run with the command <c>fuzz</c>.</summary>
    [Fact]
    [Trait("Category", "slow")]
    public void Random_scenarios_with_random_faults_break_no_property_and_recover()
    {
        CampaignResult result = new Campaign(RandomScenario.Read, Environment.ProcessorCount).Run(1, 1_000, Unlimited);

        AssertPassed(1_000, result);
        Assert.True(result.Resumptions.AreUsuallyQuick(result.Seeds), result.Resumptions.ToString());
        string[] reached = ["leader elected", "log truncated", "log replaced by snapshot", "members adopted", "new disk generation",
            "snapshot restored"];
        Assert.All(reached, name => Assert.True(result.Coverage.Counts.GetValueOrDefault(name) > 0, $"No run reached: {name}."));
        Assert.Contains(SimulatedRarePaths.NameLost, result.Coverage.Counts.Keys);
        Assert.Empty(result.Coverage.Missed);
    }

    [Theory]
    [InlineData("large-batch-after-empty-entry")] // The batch is larger than the window of the stream.
    [InlineData("large-batches-between-operations")]
    [InlineData("entry-applied-before-restoring")] // A snapshot has arrived, and is not restored yet.
    [InlineData("refused-call-before-resent-transfers")] // A stopped slim node keeps the network at a version without calls.
    [InlineData("throttled-calm-run")] // Half a core delays a batch beyond its timeout.
    [InlineData("empty-segments-after-last-entry")]
    [InlineData("node-lags-beyond-the-trail")] // Until it is confirmed, it keeps the network at an old version.
    [InlineData("snapshot-ends-before-the-trail")] // The validator must still listen to its peers.
    [InlineData("parent-ahead-of-a-slow-validator")] // Returning to a parent that refuses must not hide the validator's lag.
    [InlineData("archive-written-again-after-crashes")] // Writes that a crash has lost take no room.
    [InlineData("snapshot-behind-received-entries")] // The node must not apply those entries twice.
    [InlineData("joiner-with-a-damaged-log")] // The operator must not wait for it to join.
    [InlineData("clients-wait-for-their-gateway")] // The run must not close while a ready node is still out.
    [InlineData("damage-found-by-a-peers-request")]
    [InlineData("first-batch-on-a-shared-disk")] // It takes longer than an election timeout.
    [InlineData("only-the-leader-has-an-entry")] // The archive must try it before it takes a snapshot.
    [InlineData("crash-after-a-drop-for-the-reserve")] // The reserve is still the cause of the loss.
    [InlineData("recent-bodies-beside-large-appends")] // The leader needs room for a copy for each follower.
    [InlineData("burst-beyond-the-retained-entries")] // A business node rightly gets a snapshot.
    [Trait("Category", "slow")]
    [Trait("Suite", "promises")]
    public void Rare_schedules_break_no_property(string name)
    {
        string saved = File.ReadAllText(RepositoryFolder.PathOf($"tests/Fuzzing.Tests/Saved/{name}.yaml"));

        CampaignResult result = new Campaign(_ => ScenarioReader.ReadText(saved, name), 1).Run(1, 1, Unlimited);

        AssertPassed(1, result);
    }

    [Fact]
    public void The_order_in_which_seeds_run_does_not_change_their_results()
    {
        CampaignResult one = new Campaign(RandomScenario.Read, 1).Run(1, 12, Unlimited);
        CampaignResult many = new Campaign(RandomScenario.Read, 4).Run(1, 12, Unlimited);

        AssertPassed(12, one);
        AssertPassed(12, many);
        Assert.Equal(one.Coverage.Counts, many.Coverage.Counts);
        Assert.Equal(one.Resumptions, many.Resumptions);
        Assert.Equal(one.VirtualSeconds, many.VirtualSeconds, 6);
    }

    [Fact]
    public void Seeds_that_fail_in_the_same_way_are_one_failure()
    {
        CampaignResult result = new Campaign(seed => PowerFailure.Read($"seed={seed}"), 2).Run(7, 9, Unlimited);

        Failure failure = Assert.Single(result.Failures);
        Assert.Equal([7, 8, 9], failure.Seeds);
        Assert.Equal(7UL, failure.First.Seed);
    }

    [Fact]
    public void The_largest_seed_is_not_followed_by_others()
    {
        var campaign = new Campaign(seed => PowerFailure.Read($"seed={seed}"), 1);

        Assert.Equal(1, campaign.Run(ulong.MaxValue, ulong.MaxValue, TimeSpan.FromSeconds(10)).Seeds);
    }

    [Fact]
    public void No_seed_starts_after_the_time_limit()
    {
        CampaignResult result = new Campaign(RandomScenario.Read, 1).Run(1, ulong.MaxValue, TimeSpan.Zero);

        Assert.Equal(0, result.Seeds);
    }

    [Fact]
    public void Seeds_without_a_valid_scenario_are_skipped_and_the_others_still_run()
    {
        ScenarioReading invalid = ScenarioReader.ReadText("schema: aurigraph.sim/1", "wrong.yaml");
        var campaign = new Campaign(seed => seed % 2 == 0 ? invalid : RandomScenario.Read(seed), 2);

        CampaignResult result = campaign.Run(1, 5, Unlimited);

        Assert.Equal((3, 2), (result.Seeds, result.Skipped));
        Assert.Equal(invalid.Errors[0].ToString(), result.SkipReason);
        Assert.Contains(TerminalWriter.Lines(CampaignReport.Of(result, [], Caveats.None)), l =>
            l.Contains("skipped   2 seeds", StringComparison.Ordinal));
    }

    private static void AssertPassed(int seeds, CampaignResult result)
    {
        Assert.True(result.Failures.Count == 0,
            string.Join('\n', result.Failures.Select(f => $"seed {f.First.Seed}: {f.First.Finding!.Message}")));
        Assert.Equal(seeds, result.Seeds);
    }
}
