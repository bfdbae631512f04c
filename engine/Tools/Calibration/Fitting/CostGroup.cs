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
        /// <inheritdoc/>
        public override IReadOnlyList<CostEstimate> Solve() =>
            Priors.Where(prior => IsPaid(prior.Cost)).ToArray() is [_, ..] paid ? NonNegativeFit.Solve(paid, Observations).Costs : [];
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
