using MathNet.Numerics.LinearAlgebra;

namespace Aurigraph.Calibration.Fitting.Solvers;

/// <summary>Finds the costs that explain measurements as sums of counts times costs: weighted least squares in which no cost is below its
/// least value (Lawson and Hanson, 1974). A weak prior for each cost decides only what the measurements leave open.</summary>
public static class NonNegativeFit
{
    /// <summary>Standard deviations on each side of a 90 % interval.</summary>
    internal const double Ninety = 1.645;

    /// <summary>Two costs whose errors correlate more than this are known only as a sum.</summary>
    private const double CorrelationMax = 0.85;

    /// <summary>Solves for the costs.</summary>
    /// <param name="priors">The priors, at least one.</param>
    /// <param name="observations">The measurements. Counts of costs without a prior are ignored.</param>
    /// <exception cref="ArgumentException">A spread or an error is not above 0.</exception>
    public static FitResult Solve(IReadOnlyList<NormalPrior> priors, IReadOnlyList<Observation> observations)
    {
        if (!priors.All(p => p.Spread > 0) || !observations.All(o => o.Error > 0))
            throw new ArgumentException("Spreads of costs and errors of measurements must be above 0.", nameof(priors));
        // A variable is the excess of a cost over its least value, in units of its spread. So all columns have a similar size.
        Matrix<double> counts = Matrix<double>.Build.Dense(observations.Count + priors.Count, priors.Count, (row, column) =>
            row < observations.Count
                ? observations[row].Counts[priors[column].Cost] * priors[column].Spread / observations[row].Error
                : row - observations.Count == column ? 1 : 0);
        Vector<double> measured = Vector<double>.Build.DenseOfEnumerable(observations
            .Select(o => (o.ToExplain - priors.Sum(p => p.Least * o.Counts[p.Cost])) / o.Error)
            .Concat(priors.Select(p => (p.Expected - p.Least) / p.Spread)));
        Vector<double> excess = LeastSquares(counts, measured);
        double[] residuals = [.. ((counts * excess) - measured).Take(observations.Count)];
        Matrix<double> covariance = counts.TransposeThisAndMultiply(counts).Inverse();
        double scatter = Math.Max(1, Math.Sqrt(residuals.Sum(r => r * r) / Math.Max(1, observations.Count - priors.Count)));
        return new FitResult([.. priors.Select(Estimate)], [.. observations.Select((o, i) => residuals[i] * o.Error)])
        {
            Scatter = scatter,
        };

        CostEstimate Estimate(NormalPrior prior, int i)
        {
            double value = prior.Least + (excess[i] * prior.Spread);
            double halfWidth = Ninety * scatter * Math.Sqrt(covariance[i, i]) * prior.Spread;
            CostKey[] mixed = [.. priors.Where((_, k) => k != i && Correlation(i, k) > CorrelationMax).Select(other => other.Cost)];
            return CostEstimate.Around(prior.Cost, value, halfWidth) with { MixedWith = mixed };
        }

        double Correlation(int i, int k) => Math.Abs(covariance[i, k]) / Math.Sqrt(covariance[i, i] * covariance[k, k]);
    }

    /// <summary>Frees one variable after the other, always the one that improves the fit most, and fixes at 0 what would turn
    /// negative.</summary>
    private static Vector<double> LeastSquares(Matrix<double> counts, Vector<double> measured)
    {
        const double Tolerance = 1e-9;
        Vector<double> solution = Vector<double>.Build.Dense(counts.ColumnCount);
        var free = new List<int>();
        for (int step = 0; step < 10 * counts.ColumnCount; step++)
        {
            Vector<double> gain = counts.TransposeThisAndMultiply(measured - (counts * solution));
            int[] promising = [.. Enumerable.Range(0, gain.Count).Except(free).Where(i => gain[i] > Tolerance)];
            if (promising.Length == 0)
                break;
            free.Add(promising.MaxBy(i => gain[i]));
            while (free.Count > 0)
            {
                Vector<double> best = Matrix<double>.Build.DenseOfColumnVectors(free.Select(counts.Column)).QR().Solve(measured);
                double share = free.Select((i, k) => best[k] < 0 ? solution[i] / (solution[i] - best[k]) : 1).Min();
                for (int k = 0; k < free.Count; k++)
                    solution[free[k]] += share * (best[k] - solution[free[k]]);
                if (share >= 1)
                    break;
                free.RemoveAll(i => solution[i] <= Tolerance);
                solution.MapInplace(value => value <= Tolerance ? 0 : value);
            }
        }
        return solution;
    }
}
