namespace Aurigraph.Calibration.Fitting.Solvers;

/// <summary>Fits costs to measurements that may say little about most of them. It solves <see cref="NonNegativeFit"/> for the logarithms,
/// by the method of Gauss and Newton. So no cost drops to 0, and a small change of the data moves each cost little.</summary>
public static class FactorFit
{
    private const int Steps = 40;

    /// <summary>Priors are mostly closer than their factor, and sometimes not. So values allow them this share of their logarithmic
    /// width, which keeps noise from moving a cost far, and intervals allow them all of it.</summary>
    private const double Leaning = 0.5;

    /// <summary>Solves for the costs.</summary>
    /// <param name="priors">The priors, at least one. Some observation must pay each cost.</param>
    /// <param name="observations">The measurements.</param>
    /// <param name="sharesSpeed">Whether one unknown factor, such as the speed of a machine, applies to all priors.</param>
    /// <exception cref="ArgumentException">An error of a measurement is not above 0.</exception>
    public static IReadOnlyList<CostEstimate> Solve(
        IReadOnlyList<LogNormalPrior> priors, IReadOnlyList<Observation> observations, bool sharesSpeed)
    {
        double common = sharesSpeed ? CommonFactor(priors, observations) : 1;
        LogNormalPrior[] shifted = [.. priors.Select(prior => prior with { Expected = prior.Expected * common })];
        double[] values = MostLikely(shifted, observations);
        double scatter = Scatter(observations, SolveNear(values, shifted, observations, Leaning).Residuals);
        FitResult wide = SolveNear(values, shifted, observations, width: 1);
        return [.. shifted.Select((prior, i) =>
        {
            double relativeWidth = wide.Costs[i].HalfWidth / wide.Scatter * scatter / values[i];
            double factor = Math.Min(prior.Factor, Math.Exp(relativeWidth));
            double high = Math.Min(values[i] * factor, Largest(prior.Cost, observations, scatter));
            return new CostEstimate(prior.Cost, values[i], values[i] / factor, Math.Max(values[i], high), wide.Costs[i].MixedWith);
        })];
    }

    /// <summary>The geometric mean of what was measured over what the priors expect.</summary>
    private static double CommonFactor(IReadOnlyList<LogNormalPrior> priors, IReadOnlyList<Observation> observations)
    {
        IEnumerable<double> logarithms = observations.Where(o => o.ToExplain > 0)
            .Select(o => Math.Log(o.ToExplain / priors.Sum(prior => prior.Expected * o.Counts[prior.Cost])));
        return Math.Exp(logarithms.Where(double.IsFinite).DefaultIfEmpty(0).Average());
    }

    /// <summary>Takes half steps, because the linear form holds only near the values that it was taken at.</summary>
    private static double[] MostLikely(LogNormalPrior[] priors, IReadOnlyList<Observation> observations)
    {
        double[] values = [.. priors.Select(prior => prior.Expected)];
        for (int step = 0; step < Steps; step++)
        {
            IReadOnlyList<CostEstimate> linear = SolveNear(values, priors, observations, Leaning).Costs;
            values = [.. values.Zip(linear, (now, next) => now * Math.Exp(Math.Clamp((next.Value / now) - 1, -1, 1) / 2))];
        }
        return values;
    }

    /// <summary>Solves with the normal priors that resemble the lognormal ones near some values.</summary>
    private static FitResult SolveNear(double[] values, LogNormalPrior[] priors, IReadOnlyList<Observation> observations, double width)
    {
        NormalPrior[] linear = [.. priors.Zip(values, (prior, value) => new NormalPrior(
            prior.Cost,
            Expected: value * (1 + Math.Log(prior.Expected / value)),
            Spread: width * value * Math.Log(prior.Factor) / NonNegativeFit.Ninety))];
        return NonNegativeFit.Solve(linear, observations);
    }

    /// <summary>How many times larger the residuals are than the stated errors; at least 1. Priors carry much of the fit, so about half of
    /// the observations are left to show its errors.</summary>
    private static double Scatter(IReadOnlyList<Observation> observations, IReadOnlyList<double> residuals)
    {
        double meanSquare = observations.Zip(residuals, (o, residual) => Math.Pow(residual / o.Error, 2)).Average();
        return Math.Max(1, Math.Sqrt(2 * meanSquare));
    }

    /// <summary>No cost is larger than a whole measurement that pays it.</summary>
    private static double Largest(CostKey cost, IReadOnlyList<Observation> observations, double scatter) =>
        observations.Min(o => (Math.Max(0, o.ToExplain) + (NonNegativeFit.Ninety * scatter * o.Error)) / o.Counts[cost]);
}
