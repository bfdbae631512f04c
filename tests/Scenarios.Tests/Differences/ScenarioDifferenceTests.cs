using Aurigraph.Experiment;
using Aurigraph.Runs.Jobs;
using Aurigraph.Scenarios.Differences;

namespace Aurigraph.Scenarios.Tests.Differences;

public sealed class ScenarioDifferenceTests
{
    [Fact]
    public void Density_threads_and_cache_are_separate_changes_although_the_lists_of_containers_differ()
    {
        ScenarioDifference difference = Between(ScenarioReader.Read("baseline"), ScenarioReader.Read("option-b"));
        Deployment dense = difference.With(["deployment.containers"], 42).Deployment;

        Assert.Equal(51, dense.AllNodes.Count());
        Assert.All(dense.Containers, c => Assert.Equal(256, c.Threads));
        Assert.Equal(("256", "512"), difference.Changes.Where(c => c.Keys is ["node.threads"]).Select(c => (c.From, c.To)).Single());
        Assert.Equal(["storage.cache"], difference.Changes.Single(c => c.Keys is ["deployment.containers[*].memory"]).Needs);
    }

    [Theory]
    [InlineData("baseline", "option-b")]
    [InlineData("option-c", "baseline-one-host")]
    [InlineData("option-b-as-written", "option-b-as-tuned")]
    [InlineData("quickstart", "option-b-as-guided")]
    public void No_change_gives_the_first_scenario_all_changes_give_the_second_and_each_is_valid(string first, string second)
    {
        (ScenarioReading a, ScenarioReading b) = (ScenarioReader.Read(first), ScenarioReader.Read(second));
        ScenarioDifference difference = Between(a, b);

        Assert.Equal(Run(a.Experiment!), Run(difference.With([], 42)));
        Assert.Equal(Run(b.Experiment!), Run(difference.With(difference.Keys, 42)));
        Assert.Equal(difference.Keys.Order(), difference.Changes.SelectMany(c => c.Keys).Order());
        Assert.All(difference.Changes, c => Assert.NotEmpty(difference.With([.. c.Needs, .. c.Keys], 42).Deployment.Containers));
    }

    [Fact]
    public void Keys_that_are_valid_only_together_are_one_change() => Assert.Equal(["deployment.containers", "faults"],
        Assert.Single(Between(
            ScenarioReader.Read("baseline", ["faults=[{ at: 1s, crash: slim-6 }]"]),
            ScenarioReader.Read("baseline", ["faults=[{ at: 1s, crash: business-9 }]", "deployment.containers[1].count=5",
                "deployment.containers[2].count=5"])).Changes).Keys);

    [Fact]
    public void Labels_seeds_thresholds_and_ranges_are_no_changes() => Assert.Empty(Between(ScenarioReader.Read("baseline"),
        ScenarioReader.Read("baseline", ["name=other", "seed=7", "thresholds=[]", "batching.maxDelay=10ms"])).Keys);

    private static ScenarioDifference Between(ScenarioReading a, ScenarioReading b) => new(a, b, [42]);

    /// <summary>Everything in an experiment but its labels, and some of its costs.</summary>
    private static string Run(ExperimentDefinition of) => JobJson.Write(of with
    {
        Name = "", Description = "", Seed = 0, Thresholds = [], Deployment = of.Deployment with { Name = "" }, Costs = null!,
    }) + (of.Costs.DiskBandwidth, of.Costs.DiskSyncLatency, of.Costs.ApplyPerTransactionNs, of.Costs.VerifySignatureNs);
}
