using Aurigraph.History.Explorer.Results;
using Aurigraph.History.Explorer.Runs;
using Aurigraph.Scenarios.Tests;

namespace Aurigraph.History.Tests.Explorer.Results;

public sealed class ResultIndexTests(ExplorerFixture explorer) : IClassFixture<ExplorerFixture>
{
    [Theory]
    [InlineData("{}")]
    [InlineData("[]")]
    [InlineData("""{ "throughput": {}, "finality": {}, "seed": -1 }""")]
    public void A_summary_of_another_program_is_left_out(string text)
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder["summary.json"], text);

        Assert.Empty(new ResultIndex(folder[""]).List());
    }

    [Fact]
    public void Results_of_earlier_releases_are_listed_with_their_figures()
    {
        IReadOnlyList<ListedResult> listed = new ResultIndex(Path.Combine(RepositoryFolder.Root, "tests", "Releases")).List();

        Assert.Contains(listed, r => r is { Id: "cbf01661/result", Kind: "run", CommittedTps: 525, FinalityP95: 11.755519 });
        Assert.Contains(listed, r => r is { Id: "5d65203d/result", Kind: "run", CommittedTps: 525, FinalityP95: 11.509759 });
        Assert.Contains(listed, r => r is { Id: "5d65203d/sweep", Kind: "sweep", Scenario: "delays" });
    }

    [Fact]
    public void A_lost_quorum_is_listed_with_its_cause_and_not_as_an_overload()
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder["summary.json"], """
            { "throughput": { "offeredTps": 3000, "committedTps": 1850, "submitted": 15000, "final": 10500 },
              "finality": { "count": 7500, "notFinal": 4500 }, "consensus": { "standstillMs": 1600 },
              "bottleneck": { "resource": "disk", "where": "validator-container-3", "utilisation": 0.53 },
              "standstills": [ { "startMs": 3500, "endMs": 7000, "cause": "validator-2 crashed, and no leader had a quorum" } ] }
            """);

        ListedResult listed = Assert.Single(new ResultIndex(folder[""]).List());

        Assert.Equal(("no quorum", "validator-2 crashed, and no leader had a quorum"), (listed.Shortfall, listed.Cause));
    }

    [Fact]
    public void A_link_to_a_summary_elsewhere_is_not_followed()
    {
        using var folder = new TemporaryFolder();
        File.CreateSymbolicLink(folder["summary.json"], Path.Combine(explorer.Folder, "one", "summary.json"));

        Assert.Empty(new ResultIndex(folder[""]).List());
    }

    [Fact]
    public void The_scenario_of_a_result_can_be_changed_but_cannot_read_files()
    {
        var scenarios = new ScenarioSource(new ResultIndex(explorer.Folder));

        Assert.Contains("one/scenario.yaml", scenarios.List().Select(s => s.Name));
        Assert.Equal(7UL, scenarios.Read("one/scenario.yaml", ["seed=7"]).Experiment!.Seed);
        Assert.Contains("files cannot be used here", scenarios.Read("one/scenario.yaml", ["costs=/costs.yaml"]).Errors[0].Message);
        Assert.False(scenarios.Read(Path.Combine(explorer.Folder, "one", "scenario.yaml"), []).IsValid);
    }

    [Fact]
    public void A_folder_has_the_tags_of_the_last_result_that_was_written_there()
    {
        using (var history = ResultHistory.Open(HistoryLocation.Parse(Path.Combine(explorer.Folder, "history.db")), creates: true))
        {
            var facts = new ResultFacts("run", "one", "0", "simulation", "0.1.0", "0", 1, 0, Path.Combine(explorer.Folder, "one"));
            var result = new NewResult(facts, new KeyFigures(1, 1, null), "{}", "");
            foreach (string tag in new[] { "replaced", "current" })
                history.Tag(history.Add(result, DateTimeOffset.UnixEpoch), tag, moves: false);
        }

        Assert.Equal(["current"], ResultTags.Read(new ResultIndex(explorer.Folder))["one"]);
    }
}
