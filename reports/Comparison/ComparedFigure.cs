using Aurigraph.Experiment;
using Aurigraph.Reports.Capacity.Wording;
using Aurigraph.Reports.Text;
using Aurigraph.Reports.Thresholds;
using Aurigraph.Units;

namespace Aurigraph.Reports.Comparison;

/// <summary>A figure in two results.</summary>
/// <param name="Scenario">The scenario, for a capacity study; empty for runs.</param>
/// <param name="Metric">Path of the figure.</param>
/// <param name="A">Value in the first result; null when nothing was measured.</param>
/// <param name="B">Value in the second result; null when nothing was measured.</param>
public sealed record ComparedFigure(string Scenario, string Metric, double? A, double? B)
{
    /// <summary>The relative change from A to B. Infinite if only A is zero, null if a value is missing.</summary>
    public double? Relative => A is not { } a || B is not { } b ? null : a == b ? 0 : a == 0 ? double.CopySign(double.PositiveInfinity, b)
        : (b - a) / Math.Abs(a);

    /// <summary>Whether A is only a lower bound.</summary>
    public bool IsAtLeastA { get; init; }

    /// <summary>Whether B is only a lower bound.</summary>
    public bool IsAtLeastB { get; init; }

    /// <summary>Whether neither value is a lower bound, so that <see cref="Relative"/> is the true change.</summary>
    public bool IsExact => !IsAtLeastA && !IsAtLeastB;

    /// <summary>How far two results differ by chance, in the unit of the figure; null if that is unknown.</summary>
    public double? Noise { get; init; }

    /// <summary>Whether chance explains the change. False if the noise is unknown.</summary>
    public bool IsWithinNoise => B - A is { } change && Math.Abs(change) <= Noise;

    /// <summary>The noise as text, relative to A unless that is zero: "± 2.1 %". Empty if it is unknown.</summary>
    public string NoiseText => Noise is not { } noise ? ""
        : $"± {(A is { } a and not 0 ? NumberFormat.Change(noise / Math.Abs(a)).TrimStart('+') : Format(noise))}";

    /// <summary>The first value with its unit.</summary>
    public string TextA => Bound.Marked(Format(A), IsAtLeastA);

    /// <summary>The second value with its unit.</summary>
    public string TextB => Bound.Marked(Format(B), IsAtLeastB);

    /// <summary>The change as text: "−4.9 %", "from 0", "nothing in A". A ratio changes by percentage points: "−19 points".</summary>
    public string Change => (A, B) switch
    {
        (null, null) => "nothing in either",
        (null, _) => "nothing in A",
        (_, null) => "nothing in B",
        _ when IsAtLeastA && (IsAtLeastB || A == 0) => "unknown",
        ({ } a, { } b) when IsRatio => Points(b - a),
        _ when Relative is { } r && double.IsInfinity(r) => "from 0",
        _ => (IsAtLeastA ? "≤ " : IsAtLeastB ? "≥ " : "") + NumberFormat.Change(Relative!.Value),
    };

    /// <summary>The metric, preceded by its scenario for a capacity study.</summary>
    public string Name => Scenario.Length == 0 ? Metric : $"{Scenario}: {Metric}";

    /// <summary>Whether the figure is itself shown as a percentage.</summary>
    internal bool IsRatio => MetricTable.UnitOf(Metric) == MetricUnit.Ratio;

    private static string Points(double difference)
    {
        string number = NumberFormat.Change(difference).TrimEnd('%', ' ');
        return number is "+1" or "−1" ? $"{number} point" : $"{number} points";
    }

    private string Format(double? value) => MetricText.Format(Metric, value);
}
