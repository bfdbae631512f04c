using Aurigraph.Capacity.Claims;

namespace Aurigraph.Capacity.Tests.Claims.Judging;

public sealed class MemoryJudgeTests
{
    [Fact]
    public void A_container_limit_divided_by_all_nodes_of_the_cluster_is_a_contradiction()
    {
        ClaimVerdict verdict = Judge("memory.node.validator", 19e6, Study.Projected("option-b", 60e3));
        Assert.Equal(ClaimOutcome.ContradictsItself, verdict.Verdict);
        Assert.Equal("384 MB / 5 nodes = 76.8 MB; 19 MB is the 384 MB of one container divided by all 20 nodes; "
            + "a node uses 60 MB at 70 % of the knee", verdict.Why);
        Assert.Equal(60e6, verdict.Projected);
    }

    [Fact]
    public void A_figure_without_a_source_is_compared_only_with_the_share_per_node() =>
        Assert.Matches("^384 MB / 5 nodes = 76.8 MB; a node uses [0-9.]+ MB before the first transaction$",
            Judge("memory.node.validator", 50e6, Study.Unprojected("option-b")).Why);

    [Fact]
    public void The_share_per_node_is_met_while_a_node_uses_less()
    {
        ClaimVerdict verdict = Judge("memory.node.validator", 77e6, Study.Projected("option-b", 60e3));
        Assert.Equal((ClaimOutcome.Met, 60e6, "384 MB / 5 nodes = 76.8 MB; a node uses 60 MB at 70 % of the knee"),
            (verdict.Verdict, verdict.Projected, verdict.Why));
    }

    [Fact]
    public void The_share_per_node_is_missed_when_an_idle_node_uses_more()
    {
        ClaimVerdict verdict = Judge("memory.node.validator", 77e6, Study.Unprojected("option-b-as-written"));
        Assert.Equal((ClaimOutcome.NotMet, true), (verdict.Verdict, verdict.IsExact));
        Assert.EndsWith("a node uses 477 MB before the first transaction", verdict.Why, StringComparison.Ordinal);
    }

    [Fact]
    public void Unequal_containers_are_averaged() =>
        Assert.Matches("^1,536 MB / 15 nodes = 102 MB; a node uses [0-9.]+ MB before the first transaction$",
            Judge("memory.node.slim", 10e6, Study.Unprojected("option-b")).Why);

    [Fact]
    public void The_memory_budget_of_the_guide_adds_up_and_that_of_the_container_file_does_not()
    {
        Assert.Equal(ClaimOutcome.Met, Judge("memory.fixed.validator", 384e6, Study.Unprojected("option-b-as-guided")).Verdict);
        Assert.Equal(ClaimOutcome.ContradictsItself,
            Judge("memory.fixed.validator", 384e6, Study.Unprojected("option-b-as-written")).Verdict);
    }

    [Fact]
    public void A_peak_of_the_run_is_a_threshold()
    {
        Assert.Equal(ClaimOutcome.Met, Judge("memory.peak.validator", 390e6, Study.Projected("option-b", 60e3)).Verdict);
        Assert.Equal(ClaimOutcome.NotMet, Judge("memory.peak.validator", 300e6, Study.Projected("option-b", 60e3)).Verdict);
    }

    private static ClaimVerdict Judge(string metric, double claimed, ProjectedScenario scenario) =>
        ClaimJudge.Judge(ClaimOf.Kind(ClaimKind.Memory, metric, claimed, scenario.Name), Study.Of(scenario))[0];
}
