using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Reports.Capacity.Judgement;
using Aurigraph.Reports.Capacity.Wording;
using Aurigraph.Units;

namespace Aurigraph.Reports.Tests.Capacity.Judgement;

public class GoDecisionTests
{
    [Theory]
    [InlineData(900, true)]
    [InlineData(1_100, false)]
    public void A_load_that_lets_nodes_fall_behind_is_no_plain_go(double followed, bool isConditional)
    {
        ScenarioCapacity sustained = SampleStudies.Drawn(0).Scenarios[0];
        var rate = new Rate(1_000);
        Ceiling following = sustained.Ceilings[0] with { Where = "business-container-1", Tps = followed, BoundsCommits = false };
        ScenarioCapacity planned = sustained with
        {
            Ceilings = [following],
            Experiment = sustained.Experiment with
            {
                Workload = sustained.Experiment.Workload with
                {
                    Stages = [new LoadStage(Duration.Zero, Duration.FromSeconds(1), rate, rate)],
                },
            },
        };

        string reason = GoWords.Reason(GoDecision.Of(planned, null), planned);

        Assert.Equal(isConditional, reason.Contains("business-container-1 follows at most 900", StringComparison.Ordinal));
    }
}
