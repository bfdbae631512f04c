using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Draws;

/// <summary>The capacity of a scenario over draws of all its uncertain inputs.</summary>
public sealed record DrawnCapacity
{
    /// <summary>Sustained transactions per second of every draw, in the order of draws: the closed form times the median ratio of simulated
    /// knee to closed form. NaN for an invalid draw.</summary>
    public required IReadOnlyList<double> Values { get; init; }

    /// <summary>Number of draws whose values are not valid together. No other figure includes them.</summary>
    public required int Invalid { get; init; }

    /// <summary>The error of the first invalid draw; empty when there is none.</summary>
    public required string InvalidExample { get; init; }

    /// <summary>Number of draws whose memory does not fit. They sustain nothing and are included in all figures.</summary>
    public required int Misfits { get; init; }

    /// <summary>5th percentile, transactions per second.</summary>
    public required double Low { get; init; }

    /// <summary>Median, transactions per second.</summary>
    public required double Median { get; init; }

    /// <summary>95th percentile, transactions per second.</summary>
    public required double High { get; init; }

    /// <summary>Ratio of simulated knee to closed form for every simulated draw. Empty when none was simulated; the interval is then that
    /// of the closed forms.</summary>
    public required IReadOnlyList<double> Ratios { get; init; }

    /// <summary>Bottlenecks by share of draws, most frequent first.</summary>
    public required IReadOnlyList<BindingShare> Binding { get; init; }

    /// <summary>Every uncertain input, largest total effect first.</summary>
    public required IReadOnlyList<InputSensitivity> Inputs { get; init; }

    /// <summary>Whether low, median and high were stable when drawing ended.</summary>
    public required bool IsSettled { get; init; }

    /// <summary>Number of valid draws.</summary>
    public int Count => Values.Count - Invalid;

    /// <summary>Width of the interval, transactions per second.</summary>
    public double Width => High - Low;

    /// <summary>Number of draws that sustain a rate.</summary>
    public int Reaching(double tps) => Values.Count(v => v >= tps);

    /// <summary>The inputs that explain at least a tenth of the variance, at most <paramref name="most"/>.</summary>
    public IReadOnlyList<InputSensitivity> Deciding(int most) => [.. Inputs.Where(i => i.Total >= 0.1).Take(most)];

    /// <summary>The input whose measurement would narrow the interval most; null when none would narrow it by a tenth, which is the least
    /// that is worth a measurement.</summary>
    public InputSensitivity? MeasureFirst => Inputs.Where(i => i.Narrowing >= 0.1).MaxBy(i => i.Narrowing);
}

/// <summary>How often a resource is the bottleneck.</summary>
/// <param name="Resource">Name as in the ceilings.</param>
/// <param name="Share">Share of all draws.</param>
public sealed record BindingShare(string Resource, double Share);

/// <summary>How much an input affects the result.</summary>
/// <param name="Input">The input.</param>
/// <param name="First">Share of the variance that the input explains alone.</param>
/// <param name="Total">Share of the variance that it explains alone and together with other inputs.</param>
/// <param name="WidthIfKnown">Expected width of the interval if the input were known, transactions per second.</param>
/// <param name="Narrowing">By how much that narrows the interval, as a share of its width.</param>
public sealed record InputSensitivity(UncertainInput Input, double First, double Total, double WidthIfKnown, double Narrowing);
