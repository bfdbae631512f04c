using Aurigraph.Calibration.Fitting.Solvers;

namespace Aurigraph.Calibration.Fitting;

/// <summary>Costs that are solved for together, such as all CPU times of nodes: their priors, and the observations that are sums of
/// them. The shape of the priors follows from how much the observations can say.</summary>
/// <param name="Observations">The observations.</param>
internal abstract record CostGroup(IReadOnlyList<Observation> Observations)
{
    /// <summary>Estimates the costs that some observation pays. Nothing is known about the others, so they are left out.</summary>
    public abstract IReadOnlyList<CostEstimate> Solve();

    private bool IsPaid(CostKey cost) => Observations.Any(observation => observation.Counts[cost] > 0);

    /// <summary>For runs that were designed to separate the costs. The observations decide, and may find that a cost is 0.</summary>
    internal sealed record Normal(IReadOnlyList<NormalPrior> Priors, IReadOnlyList<Observation> Observations) : CostGroup(Observations)
    {
        /// <summary>The costs that even those runs cannot separate. A tie applies only if both of its costs are paid.</summary>
        public IReadOnlyList<CostTie> Ties { get; init; } = [];

        /// <inheritdoc/>
        public override IReadOnlyList<CostEstimate> Solve()
        {
            CostKey[] paid = [.. Priors.Select(prior => prior.Cost).Where(IsPaid)];
            if (paid.Length == 0)
                return [];
            CostTie[] ties = [.. Ties.Where(tie => paid.Contains(tie.Cost) && paid.Contains(tie.Leader))];
            NormalPrior[] free = [.. Priors.Where(prior => paid.Contains(prior.Cost) && ties.All(tie => tie.Cost != prior.Cost))];
            Observation[] folded = [.. Observations.Select(o => o with { Counts = ties.Aggregate(o.Counts, (c, tie) => tie.Fold(c)) })];
            IReadOnlyList<CostEstimate> solved = NonNegativeFit.Solve(free, folded).Costs;
            return [.. solved, .. ties.Select(tie => tie.From(solved.Single(estimate => estimate.Cost == tie.Leader)))];
        }
    }

    /// <summary>For whatever load a network happened to have. The priors carry much of the fit, and no cost drops to 0.</summary>
    internal sealed record LogNormal(IReadOnlyList<LogNormalPrior> Priors, IReadOnlyList<Observation> Observations)
        : CostGroup(Observations)
    {
        /// <summary>Whether one unknown factor, the speed of the machine, applies to all priors.</summary>
        public bool SharesSpeed { get; init; }

        /// <inheritdoc/>
        public override IReadOnlyList<CostEstimate> Solve() =>
            Priors.Where(prior => IsPaid(prior.Cost)).ToArray() is [_, ..] paid ? FactorFit.Solve(paid, Observations, SharesSpeed) : [];
    }
}
