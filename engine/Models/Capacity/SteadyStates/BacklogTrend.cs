using MathNet.Numerics.Distributions;

namespace Aurigraph.Capacity.SteadyStates;

/// <summary>The growth of a backlog: the slope of a regression line, with the lower end of its one-sided 95 % interval. The line is fitted
/// to means of up to ten equal sections, because neighbouring observations of a queue are correlated.</summary>
/// <param name="Slope">Growth of the backlog in units per second.</param>
/// <param name="Low">Lower end of the interval; negative infinity when there are too few observations.</param>
public sealed record BacklogTrend(double Slope, double Low)
{
    private const int SegmentCount = 10;

    /// <summary>Computes the trend of a series.</summary>
    /// <param name="backlog">Observations at equal intervals.</param>
    /// <param name="step">The interval in seconds.</param>
    public static BacklogTrend Of(IReadOnlyList<double> backlog, double step)
    {
        int stretches = Math.Min(SegmentCount, backlog.Count);
        if (stretches < 3)
            return new BacklogTrend(0, double.NegativeInfinity);
        double[] x = new double[stretches];
        double[] y = new double[stretches];
        for (int i = 0; i < stretches; i++)
        {
            int from = i * backlog.Count / stretches;
            int to = (i + 1) * backlog.Count / stretches;
            x[i] = (from + to - 1) / 2.0 * step;
            y[i] = backlog.Skip(from).Take(to - from).Average();
        }
        return Fit(x, y);
    }

    private static BacklogTrend Fit(double[] x, double[] y)
    {
        double meanX = x.Average();
        double meanY = y.Average();
        double squares = x.Sum(v => (v - meanX) * (v - meanX));
        double slope = x.Zip(y, (a, b) => (a - meanX) * (b - meanY)).Sum() / squares;
        double residuals = x.Zip(y, (a, b) => b - meanY - (slope * (a - meanX))).Sum(r => r * r);
        double error = Math.Sqrt(residuals / (x.Length - 2) / squares);
        return new BacklogTrend(slope, slope - (StudentT.InvCDF(0, 1, x.Length - 2, 0.95) * error));
    }
}
