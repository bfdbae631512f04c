using Aurigraph.Capacity.Draws;
using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.Study;

namespace Aurigraph.Capacity.Accuracy;

/// <summary>Adds the model's error in highest throughput to the intervals of a knee, and to the draws that verdicts count. The knee with
/// the inputs as stated stays what was simulated.</summary>
public static class KneeError
{
    /// <summary>The capacity with the error of a ledger.</summary>
    /// <param name="found">The capacity, with intervals over its uncertain inputs.</param>
    /// <param name="ledger">The ledger; null if none applies.</param>
    public static ScenarioCapacity AddTo(ScenarioCapacity found, ErrorLedger? ledger)
    {
        if (ledger?.FactorsOf(LedgerMetric.Throughput) is not { } error || found.Knee is not { } knee)
            return found with { Ledger = ledger };
        (double low, double high) = error.Widen(knee.Low, found.Drawn is { Count: > 0 } all ? all.Median : knee.Mid, knee.High);
        return found with
        {
            Ledger = ledger,
            Knee = knee with { Low = SteadyLoad.Rounded(low), High = double.IsFinite(high) ? SteadyLoad.Rounded(high) : high },
            Drawn = found.Drawn is { Count: > 0, Width: > 0 } drawn ? Widened(drawn, error) : found.Drawn,
        };
    }

    private static DrawnCapacity Widened(DrawnCapacity drawn, ErrorFactors error)
    {
        (double low, double high) = error.Widen(drawn.Low, drawn.Median, drawn.High);
        double width = high - low;
        // Measuring an input leaves the model's part of the width.
        double ofModel = Math.Sqrt(Math.Max(0, (width * width) - (drawn.Width * drawn.Width)));
        return drawn with
        {
            Values = [.. drawn.Values.Select((tps, draw) => tps * error.OfDraw(draw))],
            Low = low,
            Median = drawn.Median * error.Median,
            High = high,
            Inputs = [.. drawn.Inputs.Select(Known)],
        };

        InputSensitivity Known(InputSensitivity input)
        {
            double left = double.Hypot(input.WidthIfKnown, ofModel);
            return input with { WidthIfKnown = left, Narrowing = 1 - (left / width) };
        }
    }
}
