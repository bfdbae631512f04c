using Aurigraph.Capacity.Draws;
using Aurigraph.Capacity.Study;
using Aurigraph.Units;

namespace Aurigraph.Reports.Capacity.Wording;

/// <summary>Describes the results of drawing all uncertain inputs together.</summary>
internal static class DrawnWords
{
    private const int DecidingMax = 3;

    /// <summary>Names the inputs that decide the result and the one to measure first: "Decided by A and B; measure A first, which would
    /// narrow the interval by 43 %." Empty without draws.</summary>
    public static string Measurement(DrawnCapacity? drawn)
    {
        if (drawn is not { Count: > 0, High: > 0 })
            return "";
        string[] deciding = [.. drawn.Deciding(DecidingMax).Select(i => CapacityWords.Input(i.Input))];
        string by = deciding.Length == 0 ? "No single input decides it" : $"Decided by {List(deciding)}";
        if (drawn.MeasureFirst is not { } first)
            return $"{by}; measuring a single input would hardly narrow the interval.";
        string name = CapacityWords.Input(first.Input), it = deciding is [var only] && only == name ? "it" : name;
        // Inputs with a list of values are facts to find out; others can be measured.
        string how = first.Input.Among.Count > 0 ? $"find out {it}" : $"measure {it}";
        return $"{by}; {how} first, which would narrow the interval by {NumberFormat.Percent(first.Narrowing)}.";
    }

    /// <summary>Says so if simulations do not confirm the effect of the input to measure first: its range moves the knee by less than half
    /// of what closed forms promise. Otherwise empty.</summary>
    public static string Doubt(ScenarioCapacity capacity)
    {
        if (capacity.Drawn is not { Count: > 0, High: > 0, MeasureFirst: { } first } drawn
            || capacity.Inputs.FirstOrDefault(i => i.Input == first.Input.Path) is not { } simulated
            || Math.Abs(simulated.KneeWhenCheap - simulated.KneeWhenDear) >= first.Narrowing * (drawn.High - drawn.Low) / 2)
            return "";
        return " This follows from formulas; in simulations its range moves the knee only between "
            + $"{NumberFormat.Short(Math.Min(simulated.KneeWhenDear, simulated.KneeWhenCheap))} and "
            + $"{NumberFormat.Short(Math.Max(simulated.KneeWhenDear, simulated.KneeWhenCheap))}.";
    }

    /// <summary>The most frequent bottleneck over all draws, and the number of invalid draws. Empty without draws.</summary>
    public static string Binding(DrawnCapacity? drawn)
    {
        if (drawn is not { Count: > 0 })
            return "";
        string binds = drawn.Binding is [var most, ..]
            ? $"By calculation, the first limit is {CapacityWords.Resource(most.Resource)} in "
                + $"{(most.Share == 1 ? "every sample" : $"{NumberFormat.Percent(most.Share)} of the samples")}."
            : "";
        string invalid = drawn.Invalid == 0 ? ""
            : $" {NumberFormat.Plural(drawn.Invalid, "sample")} of {NumberFormat.Count(drawn.Values.Count)} gave no valid scenario and "
                + "are ignored.";
        return (binds + invalid).Trim();
    }

    /// <summary>How the interval was determined.</summary>
    public static string Method(DrawnCapacity drawn)
    {
        string settled = drawn.IsSettled ? "until the interval changed by less than 2 %" : "and the interval had not yet settled to 2 %";
        string samples = $"The lowest ceiling was calculated for {NumberFormat.Plural(drawn.Values.Count, "random sample")} of "
            + $"{NumberFormat.Plural(drawn.Inputs.Count, "uncertain input")}, {settled}. ";
        return samples + (drawn.Ratios.Count == 0
            ? "No sample was simulated."
            : $"In {NumberFormat.Plural(drawn.Ratios.Count, "simulation")}, the knee was "
                + $"{Percents(drawn.Ratios.Min(), drawn.Ratios.Max())} of that ceiling, and all samples are corrected accordingly. "
                + "The interval runs from the 5th to the 95th percentile.");
    }

    private static string Percents(double low, double high) =>
        NumberFormat.Percent(low) == NumberFormat.Percent(high) ? NumberFormat.Percent(low)
            : $"{NumberFormat.Percent(low)} to {NumberFormat.Percent(high)}";

    private static string List(string[] names) => names.Length == 1 ? names[0] : $"{string.Join(", ", names[..^1])} and {names[^1]}";
}
