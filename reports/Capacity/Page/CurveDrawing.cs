using Aurigraph.Capacity.Horizons;
using Aurigraph.Capacity.Study;
using Aurigraph.Reports.Capacity.Tables;
using Aurigraph.Reports.Capacity.Wording;
using Aurigraph.Reports.Charts;
using Aurigraph.Reports.Page;
using Aurigraph.Reports.Tables;
using Aurigraph.Units;

namespace Aurigraph.Reports.Capacity.Page;

/// <summary>Draws one curve for all scenarios that have it: simulated points, and the fitted law, which is dashed where it is not
/// reliable.</summary>
internal static class CurveDrawing
{
    private const double Left = 42;

    /// <summary>Names of the curves in the study, in order of appearance.</summary>
    public static IReadOnlyList<string> Names(StudyView view) =>
        [.. view.Scenarios.SelectMany(s => s.Capacity.Curves).Select(c => c.Name).Distinct(StringComparer.Ordinal)];

    /// <summary>Returns the chart of a curve, with the fitted laws as notes.</summary>
    public static Chart Of(StudyView view, string name)
    {
        ReportTable table = CapacityTables.Curve(view, name);
        return new Chart(table.Finding, table.Drawn, narrow => Draw(view, name, narrow)) { Notes = Laws(view, name) };
    }

    private static SvgCanvas Draw(StudyView view, string name, bool narrow)
    {
        List<(ScenarioView Scenario, CapacityCurve Curve)> curves =
            [.. view.Scenarios.SelectMany(s => s.Capacity.Curves.Where(c => c.Name == name).Select(c => (s, c)))];
        List<CurvePoint> all = [.. curves.SelectMany(c => c.Curve.Points.Concat(c.Curve.Fit?.Points ?? [])).Where(IsDrawable)];
        if (all.Count == 0)
            return Chart.Empty(narrow, "No load was sustained at any point.");
        (int width, int steps, int lanes) = narrow ? (368, 4, 5) : (560, 6, 3);
        double right = width - 12, smallest = all.Min(p => p.X), largest = all.Max(p => p.X);
        bool isWide = smallest > 0 && largest / smallest > 60;
        Axis inputs = name == Ageing.CurveName ? Ages(smallest, largest)
            : (isWide ? Axis.Logarithmic(smallest, largest, steps) : Axis.UpTo(largest, steps))
                with { Title = curves[0].Curve.InputLabel, Label = NumberFormat.Short };
        double[] levels = [.. curves.Select(c => c.Curve.Level).OfType<double>().Distinct()];
        Axis outputs = Outputs([.. all.Select(p => p.Y!.Value)], levels)
            with { Title = curves[0].Curve.OutputLabel, Label = NumberFormat.Short };
        double End(CapacityCurve curve) => inputs.Place(curve.Points.Where(IsDrawable).Max(p => (double?)p.X) ?? smallest, Left, right);
        (int Lane, double Middle)[] labels =
            EndLabels.Place([.. curves.Select(c => EndLabels.Of(c.Scenario.Short, End(c.Curve)))], Left, width, lanes);
        double top = curves.Count == 1 ? 30 : 39 + (15 * labels.Max(l => l.Lane)), bottom = top + 190;
        SvgCanvas canvas = new(narrow ? "narrow" : "wide", width, (int)bottom + 38, CapacityFindings.Curve(view, name) + ".");
        ChartFrame frame = new(canvas, inputs, outputs) { Left = Left, Top = top, Right = right, Bottom = bottom };
        frame.DrawAxes();
        foreach (double level in levels)
            DrawLevel(frame, level);
        foreach (((ScenarioView scenario, CapacityCurve curve), (int lane, double middle)) in curves.Zip(labels))
        {
            canvas.Group(scenario.Series.Css, () =>
            {
                Series(frame, curve, scenario.Series.Marker);
                if (curves.Count == 1 && curve.Points.Any(IsDrawable))
                    NameAtEnd(frame, curve, scenario.Short);
                else
                    canvas.Text("name mid", middle, top - 8 - (15 * lane), scenario.Short);
            });
        }
        return canvas;
    }

    /// <summary>An axis of ages in days, with ticks at times that people name.</summary>
    private static Axis Ages(double youngest, double oldest)
    {
        (double Days, string Label)[] named =
        [
            (1.0 / 86_400, "1 s"), (1.0 / 1_440, "1 min"), (1.0 / 24, "1 hour"), (1, "1 day"), (7, "1 week"), (30, "30 days"),
            (365, "1 year"), (3_650, "10 years"),
        ];
        var range = Axis.Logarithmic(youngest, oldest);
        return range with
        {
            Ticks = [.. named.Select(tick => tick.Days).Where(range.Contains)],
            Label = days => Array.Find(named, tick => tick.Days == days).Label,
            Title = "age of the ledger",
        };
    }

    /// <summary>A level must stay visible, even if it is far below the highest value.</summary>
    private static Axis Outputs(double[] values, double[] levels)
    {
        const double LinearRatioMax = 10;
        double highest = values.Concat(levels).Max();
        return levels.Length > 0 && highest > LinearRatioMax * levels.Min()
            ? Axis.Logarithmic(values.Concat(levels).Min(), highest, 4) : Axis.FromZero(highest, 4);
    }

    private static void DrawLevel(ChartFrame frame, double tps)
    {
        frame.Canvas.Path("line beyond", [(frame.Left, frame.Y(tps)), (frame.Right, frame.Y(tps))]);
        frame.Canvas.Text("small halo", frame.Left + 6, frame.Y(tps) - 5, $"load: {NumberFormat.Short(tps)} TPS");
    }

    private static bool IsDrawable(CurvePoint point) => double.IsFinite(point.X) && point.Y is { } y && double.IsFinite(y);

    /// <summary>If there is no room after the last point, the name goes before it, where the line is not.</summary>
    private static void NameAtEnd(ChartFrame frame, CapacityCurve curve, string name)
    {
        CurvePoint first = curve.Points.First(IsDrawable), last = curve.Points.Last(IsDrawable);
        double x = frame.X(last.X), y = frame.Y(last.Y!.Value);
        if (x + SvgCanvas.TextWidth(name) + 8 < frame.Canvas.Width)
            frame.Canvas.Text("name halo", x + 6, y - 9, name);
        else if (curve.Name == Ageing.CurveName)
            frame.Canvas.Text("name halo end", x, y - 12, name);
        else
            frame.Canvas.Text("name halo end", x - 10, first.Y > last.Y ? y + 4 : y + 18, name);
    }

    private static void Series(ChartFrame frame, CapacityCurve curve, SeriesMarker marker)
    {
        if (curve.Fit is { } fit)
        {
            List<CurvePoint> law = [.. fit.Points.Where(IsDrawable)];
            IEnumerable<(double, double)> Edge(double factor) => law.Select(p => (frame.X(p.X), frame.Y(p.Y!.Value * factor)));
            if (fit.Band is { } band && law.Count > 1)
                frame.Canvas.Polygon("kneeband", [.. Edge(1 + band), .. Edge(1 - band).Reverse()]);
            frame.Canvas.Path("line solid", law.Where(p => p.X <= fit.ReliableUpTo).Select(p => frame.Point(p.X, p.Y)));
            List<CurvePoint> beyond = [.. law.SkipWhile(p => p.X < fit.ReliableUpTo)];
            if (beyond.Count > 1)
                frame.Canvas.Path("line beyond", beyond.Select(p => frame.Point(p.X, p.Y)));
        }
        else
        {
            frame.Canvas.Path("line", curve.Points.Select(p => frame.Point(p.X, p.Y)));
        }
        // A mark says that a point was simulated.
        foreach (CurvePoint point in curve.Points.TakeLast(curve.Name == Ageing.CurveName ? 1 : int.MaxValue).Where(IsDrawable))
            SeriesMark.Draw(frame.Canvas, marker, frame.X(point.X), frame.Y(point.Y!.Value), 4);
    }

    /// <summary>The fitted laws, shown below the drawing.</summary>
    private static IReadOnlyList<string> Laws(StudyView view, string name) => [.. view.Scenarios
        .SelectMany(s => s.Capacity.Curves.Where(c => c.Name == name && c.Fit is not null).Select(c => $"{s.Label}: {c.Fit!.Formula}"
            + (c.Fit.Points.Any(p => p.X > c.Fit.ReliableUpTo) ? $"; dashed beyond {NumberFormat.Short(c.Fit.ReliableUpTo)}" : "")
            + (c.Fit.Band is null ? "; no error band: the residuals are not random" : "")))];
}
