using System.Globalization;
using Aurigraph.Measurement;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Tables;
using Aurigraph.Reports.Text;
using Aurigraph.Reports.Thresholds;
using Aurigraph.Units;

namespace Aurigraph.Reports.Page;

/// <summary>Compares the projection for this machine with the measurements of a live run.</summary>
internal static class ProjectionTable
{
    public static Section Of(RunResult result)
    {
        string simulated = result.Cluster.Count > 0 ? "the cluster" : "this machine";
        var figures = new ReportTable("projection", Finding(result.Projection),
            $"Projected by a simulation of {simulated} before the run; low and high with costs within their uncertainty",
            Columns("Figure"), [.. result.Projection.Select(f => Row(f, value => ValueText(f.Metric, value)))])
        {
            Note = result.ProjectedBottleneck is { } bottleneck
                ? $"Projected bottleneck: {Place(bottleneck)}; measured: {Place(result.Bottleneck)}." : "",
        };
        List<Block> blocks = [figures];
        if (ProjectionBrief.LargestDifference(result) is { } difference)
            blocks.Add(Stages(result, difference));
        if (result.ProjectionGuesses.Count > 0)
        {
            blocks.Add(new Heading("Assumptions of the projection besides its cost table") { IsMinor = true });
            blocks.Add(new Bullets(result.ProjectionGuesses) { Css = "lines guesses" });
        }
        return new Section(blocks);
    }

    /// <summary>The main figures alone, for the top of the page; null without a projection.</summary>
    public static ReportTable? Brief(RunResult result)
    {
        if (ProjectionBrief.Rows(result) is not [var names, ..] rows)
            return null;
        return new ReportTable("compared", "Projection and measurement",
            $"The error is the projection's, relative to the measurement{ProjectionBrief.Pilot(result)}",
            [new("", ColumnKind.Head), .. names.Skip(1).Select(n => new TableColumn(n, ColumnKind.Strong))], [.. rows.Skip(1)])
        {
            Css = "compared",
        };
    }

    /// <summary>The error in percent with its sign.</summary>
    internal static string ErrorText(double? percent) =>
        percent is { } error ? string.Create(CultureInfo.InvariantCulture, $"{error:+0.0;\u22120.0;0.0} %") : "unknown";

    /// <summary>Summarises the errors in a title.</summary>
    internal static string Finding(IReadOnlyList<ProjectedFigure> projection)
    {
        ProjectedFigure[] known = [.. projection.Where(p => p.ErrorPercent is not null)];
        if (known.Length == 0)
            return "No projected figure was measured";
        ProjectedFigure worst = known.MaxBy(p => Math.Abs(p.ErrorPercent!.Value))!;
        ProjectedFigure? throughput = known.FirstOrDefault(p => p.Metric == "throughput.committedTps");
        string first = throughput is null ? "" : $"Throughput was projected {Off(throughput)}; ";
        return $"{first}{(first.Length == 0 ? "The" : "the")} largest error is that of {worst.Metric}, {Off(worst)}";
    }

    private static string Off(ProjectedFigure figure)
    {
        double error = Math.Abs(figure.ErrorPercent!.Value);
        return error < 0.05 ? "as measured"
            : string.Create(CultureInfo.InvariantCulture, $"{error:0.#} % too {(figure.ErrorPercent > 0 ? "high" : "low")}");
    }

    /// <summary>A figure with its unit.</summary>
    internal static string ValueText(string metric, double? value) => value switch
    {
        { } ms when metric is ProjectedFigure.P50WithoutWaits => NumberFormat.Milliseconds(ms),
        { } cores when metric.EndsWith(".cores", StringComparison.Ordinal) => FormattableString.Invariant($"{cores:0.000} cores"),
        _ => MetricText.Format(metric, value),
    };

    private static ReportTable Stages(RunResult result, string difference) => new(
        "stages", $"By stage, {difference}",
        "Mean time of a transaction in each phase of finality; for disk, of a validator's write to its log",
        Columns("Stage"), [.. result.ProjectionStages.Select(s => Row(s, NumberFormat.Milliseconds))])
    {
        Note = "Dissemination and ordering each include a write to the disk. The five other stages add up to the mean finality.",
    };

    private static TableColumn[] Columns(string first) =>
    [
        new(first, ColumnKind.Head), new("Projected", ColumnKind.Number), new("Low", ColumnKind.Number), new("High", ColumnKind.Number),
        new("Measured", ColumnKind.Number), new("Error", ColumnKind.Strong), new("At measured speed", ColumnKind.Number),
    ];

    private static string[] Row(ProjectedFigure figure, Func<double?, string> text) =>
        [figure.Metric, text(figure.Projected), text(figure.Low), text(figure.High), text(figure.Measured),
            ErrorText(figure.ErrorPercent), ErrorText(figure.ErrorAtMeasuredSpeedPercent)];

    private static string Place(Bottleneck bottleneck) =>
        string.Create(CultureInfo.InvariantCulture, $"{bottleneck.Name} of {bottleneck.Where}, {100 * bottleneck.Utilisation:0} %");
}
