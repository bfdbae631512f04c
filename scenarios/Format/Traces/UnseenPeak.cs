using Aurigraph.Scenarios.Advice;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Traces;

/// <summary>Warns if the peak of a trace lies outside the part that a run measures.</summary>
internal static class UnseenPeak
{
    /// <summary>A peak that is higher by less than this factor is as good as seen.</summary>
    private const double Margin = 1.05;

    /// <summary>Adds the warning if it applies.</summary>
    /// <param name="rates">The rates that the scenario holds, from the start of the run.</param>
    /// <param name="step">How long each rate lasts.</param>
    /// <param name="window">The measurement window, from the start of the run.</param>
    /// <param name="later">The highest rate of the part of the file that the scenario cannot hold; the default if it holds all.</param>
    /// <param name="warnings">Takes the warning.</param>
    public static void Check(
        IReadOnlyList<double> rates, Duration step, (Duration From, Duration Until) window, (double Rate, Duration At) later,
        WarningList warnings)
    {
        int first = (int)(window.From.Seconds / step.Seconds), end = (int)Math.Ceiling(window.Until.Seconds / step.Seconds);
        double seen = rates.Take(first..end).DefaultIfEmpty().Max();
        (int index, double highest) = rates.Index().MaxBy(rate => rate.Item);
        (double peak, Duration at) = later.Rate > highest ? later : (highest, step * (long)index);
        string height = seen > 0 ? $"is {NumberFormat.Short(peak / seen)} times as high as any load in that part" : "is left out";
        string remedy = at < window.From ? "Shorten the warm-up." : "Let the trace start shortly before its peak, or run longer.";
        warnings.When(peak > Margin * seen, "workload.trace-peak-unseen",
            $"The run measures only the part of its trace from {NumberFormat.Span(window.From.Seconds)} to "
            + $"{NumberFormat.Span(window.Until.Seconds)}. The peak, at {NumberFormat.Span(at.Seconds)}, {height}. {remedy}");
    }
}
