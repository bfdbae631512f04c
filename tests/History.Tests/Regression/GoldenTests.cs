using Aurigraph.History.Regression;
using Aurigraph.Runs;
using Aurigraph.Runs.Tests;

namespace Aurigraph.History.Tests.Regression;

public sealed class GoldenTests
{
    [Fact]
    public void A_figure_without_samples_is_null()
    {
        CompletedRun run = Simulator.Run(SmallRun.Scenario, null, null, new CancellationToken(canceled: true));

        Assert.Null(Golden.Of(run, SmallRun.Scenario.Reading.ResolvedYaml).Figures["finality.p95"]);
    }
}
