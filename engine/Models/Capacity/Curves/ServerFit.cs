using System.Globalization;
using Aurigraph.Capacity.Study;

namespace Aurigraph.Capacity.Curves;

/// <summary>Fits the law of <see cref="ServerCosts"/> (tests/Laws/README.md, leader CPU) to simulated points, as a curve of throughput by
/// group size.</summary>
public static class ServerFit
{
    private const int PointsMin = 3;

    /// <summary>Fits the law to the points with a positive output; null when there are fewer than three of them, or when a fitted time is
    /// negative.</summary>
    /// <param name="points">Number of servers and throughput.</param>
    public static CurveFit? Of(IReadOnlyList<CurvePoint> points)
    {
        (double X, double Y)[] known = [.. points.Where(p => p.Y > 0).Select(p => (p.X, p.Y!.Value))];
        if (known.Length < PointsMin)
            return null;
        var costs = ServerCosts.LeastSquares(known);
        if (costs.Own <= 0 || costs.PerFollower < 0)
            return null;
        int largest = (int)known.Max(p => p.X);
        double[] residuals = [.. known.Select(p => (p.Y - costs.Rate((int)p.X)) / p.Y)];
        return new CurveFit(
            string.Create(CultureInfo.InvariantCulture, $"1 / ({costs.Own * 1e6:0.###} us + {costs.PerFollower * 1e6:0.####} us (n - 1))"),
            [.. Enumerable.Range(1, 3 * largest).Select(n => new CurvePoint(n, costs.Rate(n)))],
            2 * largest,
            FitBand.Of(residuals, parameters: 2));
    }
}
