using MathNet.Numerics.Distributions;

namespace Aurigraph.Capacity.Curves;

/// <summary>Estimates the error of a fitted law. If residuals of equal sign cluster, the law does not describe the data and there is no
/// error band.</summary>
internal static class FitBand
{
    private const int ResidualsMin = 6;

    /// <summary>Relative half width of the 95 % band; null when the residuals are not random, or too few to decide.</summary>
    /// <param name="residuals">Relative residuals, by rising input.</param>
    /// <param name="parameters">Number of fitted parameters.</param>
    public static double? Of(IReadOnlyList<double> residuals, int parameters)
    {
        int free = residuals.Count - parameters;
        if (residuals.Count < ResidualsMin || free < 1 || !AreRandom(residuals))
            return null;
        double deviation = Math.Sqrt(residuals.Sum(r => r * r) / free);
        return StudentT.InvCDF(0, 1, free, 0.975) * deviation;
    }

    /// <summary>Tests the runs of equal sign (Wald and Wolfowitz 1940) with their exact distribution. Residuals are not random if so few
    /// runs have a probability of at most 5 %.</summary>
    private static bool AreRandom(IReadOnlyList<double> residuals)
    {
        int positive = residuals.Count(r => r > 0);
        int negative = residuals.Count - positive;
        if (positive == 0 || negative == 0)
            return false;
        int runs = 1 + residuals.Zip(residuals.Skip(1), (a, b) => a > 0 != b > 0 ? 1 : 0).Sum();
        double all = Choose(residuals.Count, positive);
        double asFew = Enumerable.Range(2, runs - 1).Sum(r => Ways(r, positive, negative)) / all;
        return asFew > 0.05;
    }

    private static double Ways(int runs, int positive, int negative)
    {
        int half = runs / 2;
        return runs % 2 == 0
            ? 2 * Choose(positive - 1, half - 1) * Choose(negative - 1, half - 1)
            : (Choose(positive - 1, half) * Choose(negative - 1, half - 1)) + (Choose(positive - 1, half - 1) * Choose(negative - 1, half));
    }

    private static double Choose(int n, int k)
    {
        if (k < 0 || k > n)
            return 0;
        double ways = 1;
        for (int i = 1; i <= k; i++)
            ways = ways * (n - k + i) / i;
        return ways;
    }
}
