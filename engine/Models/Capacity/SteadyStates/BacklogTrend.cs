using Aurigraph.Units;
using MathNet.Numerics.Distributions;

namespace Aurigraph.Capacity.SteadyStates;

/// <summary>The growth of a backlog: the slope of a regression line, with the lower end of its one-sided 95 % interval. The line is fitted
/// to means of up to ten equal sections, because neighbouring observations of a queue are correlated.</summary>
/// <param name="Slope">Growth of the backlog in units per second.</param>
/// <param name="Low">Lower end of the interval; negative infinity when there are too few observations.</param>
public sealed record BacklogTrend(double Slope, double Low)
{
    private const int SegmentCount = 10;

    /// <summary>The most observations over which a low point is taken. Every warm-up ends with this many at full load.</summary>
    private const int LowOver = 5;

    /// <summary>Upper end of the interval; infinite when there are too few observations.</summary>
    public double High => Slope + (Slope - Low);

    /// <summary>Computes the trend of the low points of a backlog, at the start of a window and at the end of each of its sections. A
    /// backlog that is worked off returns to the same low point after every burst and stall.</summary>
    /// <param name="backlog">Observations at equal intervals.</param>
    /// <param name="from">Number of observations before the window.</param>
    /// <param name="step">The interval in seconds.</param>
    /// <param name="period">The length of a section if the load repeats; null to divide the window into ten.</param>
    public static BacklogTrend AtLows(IReadOnlyList<long> backlog, int from, double step, Duration? period)
    {
        double section = Math.Max(1, period?.Seconds / step ?? (double)(backlog.Count - from) / SegmentCount);
        int over = Math.Clamp((int)(section / 3), 1, LowOver);
        int[] ends = [.. Enumerable.Range(0, Math.Max(0, backlog.Count - from) + 1).Select(i => from + (int)Math.Round(i * section))
            .TakeWhile(end => end <= backlog.Count).Where(end => end >= over)];
        double[] lows = [.. ends.Select(end => (double)backlog.Skip(end - over).Take(over).Min())];
        if (ends.Length != 2)
            return ends.Length < 2 ? new BacklogTrend(0, double.NegativeInfinity) : Fit([.. ends.Select(end => end * step)], lows);
        // A single period has no scatter from which an interval could follow.
        double slope = (lows[1] - lows[0]) / (section * step);
        return new BacklogTrend(slope, slope);
    }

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
