using Aurigraph.Calibration.Fitting;
using Aurigraph.Calibration.Fitting.Solvers;

namespace Aurigraph.Calibration.Tests.Fitting;

public sealed class CostGroupTests
{
    private static readonly CostKey Apply = CostKey.ApplyPerTransaction;
    private static readonly CostKey Batch = CostKey.BatchPerTransaction;

    [Theory]
    [InlineData(-30)]
    [InlineData(30)]
    public void Noise_does_not_decide_how_two_tied_costs_share_their_sum(double noise)
    {
        Dictionary<CostKey, double> costs = Solve(Paid(1, 1, 600 + noise), Paid(1, 1.1, 620 - noise));

        Assert.Equal(400, costs[Apply], tolerance: 2);
        Assert.Equal(200, costs[Batch], tolerance: 1);
    }

    [Fact]
    public void A_cost_whose_leader_nobody_pays_is_fitted_alone() =>
        Assert.Equal(150, Assert.Single(Solve(Paid(0, 2, 300))).Value, tolerance: 1);

    private static Observation Paid(double applied, double batched, double sum) =>
        new("a run", new CostCounts([(Apply, applied), (Batch, batched)]), sum, Error: 10);

    private static Dictionary<CostKey, double> Solve(params Observation[] observations) =>
        new CostGroup.Normal([new(Apply, 100, 2_000), new(Batch, 100, 2_000)], observations) { Ties = [new CostTie(Batch, 0.5, Apply)] }
            .Solve().ToDictionary(estimate => estimate.Cost, estimate => estimate.Value);
}
