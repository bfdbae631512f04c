using Aurigraph.Measurement;
using Aurigraph.Reports.Page;
using Aurigraph.Units;

namespace Aurigraph.Reports.Text;

/// <summary>The main figures of a projection beside their measurements, for the first screen.</summary>
internal static class ProjectionBrief
{
    private static readonly (string Metric, string Name)[] Columns =
    [
        ("throughput.committedTps", "TPS"), ("finality.p50", "p50"), ("finality.p95", "p95"),
        ("node.cpuUtilisation.mean", "CPU per node"), ("node.memoryPeak.mean", "memory per node"),
        (ProjectedFigure.P50WithoutWaits, "p50 without waits"), (ProjectedFigure.CpuPerTransaction, "CPU per transaction"),
    ];

    /// <summary>A row of names, then the rows projected, measured and error, and the error at the measured speed if that is
    /// known. Each starts with its label. Empty without a projection.</summary>
    public static IReadOnlyList<string[]> Rows(RunResult result)
    {
        (string Name, ProjectedFigure Figure)[] shown =
            [.. Columns.Join(result.Projection, c => c.Metric, p => p.Metric, (column, figure) => (column.Name, figure))];
        string[][] corrected = shown.Any(c => c.Figure.AtMeasuredSpeed is not null)
            ? [["corrected", .. shown.Select(c => ProjectionTable.ErrorText(c.Figure.ErrorAtMeasuredSpeedPercent))]] : [];
        return shown.Length == 0 ? [] :
        [
            ["compared", .. shown.Select(c => c.Name)],
            ["projected", .. shown.Select(c => ProjectionTable.ValueText(c.Figure.Metric, c.Figure.Projected))],
            ["measured", .. shown.Select(c => ProjectionTable.ValueText(c.Figure.Metric, c.Figure.Measured))],
            ["error", .. shown.Select(c => ProjectionTable.ErrorText(c.Figure.ErrorPercent))],
            .. corrected,
        ];
    }

    /// <summary>Names the stage whose projected time is furthest from the measured one; null if no stage has both.</summary>
    public static string? LargestDifference(RunResult result) =>
        result.ProjectionStages.Where(s => s.Projected is not null && s.Measured is not null)
            .MaxBy(s => Math.Abs(s.Projected!.Value - s.Measured!.Value)) is { } stage
        ? $"largest difference in {stage.Metric}: projected {NumberFormat.Milliseconds(stage.Projected)}, "
            + $"measured {NumberFormat.Milliseconds(stage.Measured)}"
        : null;

    /// <summary>Says whether a pilot was used, as the end of a sentence; empty if that is unknown.</summary>
    public static string Pilot(RunResult result) =>
        result.ProjectionBasis is not { } basis ? "" : basis.Pilot ? "; projected with a pilot" : "; projected without a pilot";
}
