namespace Aurigraph.Capacity.Ceilings;

/// <summary>Finds the rate at which a resource is full. Use is nearly a power of the rate, so the secant method needs few steps on
/// logarithmic scales. Where use jumps or is flat, bisection ends the search.</summary>
internal static class Saturation
{
    private const double UseMax = 1e30;

    /// <summary>After so many steps, every second one halves the bracket, so that the search ends for any function.</summary>
    private const int SecantStepsMax = 8;

    /// <summary>Returns transactions per second: 0 if the lowest rate does not fit, and infinity if the highest does.</summary>
    /// <param name="useAt">The share of the resource that a rate uses. Rises with the rate.</param>
    /// <param name="start">The first rate to try.</param>
    /// <param name="range">The lowest and the highest rate to try; positive.</param>
    /// <param name="precision">The search ends when the logarithms of use and rate are both this close. Positive.</param>
    public static double Rate(Func<double, double> useAt, double start, (double Low, double High) range, double precision)
    {
        // All of these are logarithms.
        (double lowest, double highest) = (Math.Log(range.Low), Math.Log(range.High));
        (double fits, double full) = (double.NegativeInfinity, double.PositiveInfinity);
        (double Rate, double Use)? before = null;
        double rate = Math.Clamp(Math.Log(start), lowest, highest);
        for (int step = 0; full - fits > precision / 4; step++)
        {
            double use = Math.Log(Math.Clamp(useAt(Math.Exp(rate)), 1 / UseMax, UseMax));
            (fits, full) = use < 0 ? (rate, full) : (fits, rate);
            if (fits >= highest)
                return double.PositiveInfinity;
            if (full <= lowest)
                return 0;
            double slope = before is { } last ? (use - last.Use) / (rate - last.Rate) : 1;
            double next = rate - (use / slope);
            if (Math.Abs(use) < precision && Math.Abs(next - rate) < precision)
                return Math.Exp(Math.Clamp(next, fits, full));
            bool isInside = next > fits && next < full;
            // As long as one end is unknown, the middle is infinite, and so the end of the range is tried.
            if (!isInside || (step >= SecantStepsMax && step % 2 == 0))
                next = (fits + full) / 2;
            before = (rate, use);
            rate = Math.Clamp(next, lowest, highest);
        }
        return Math.Exp(fits);
    }
}
