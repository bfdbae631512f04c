using Aurigraph.Reports.Capacity.Wording;
using Aurigraph.Reports.Charts;
using Aurigraph.Reports.Page;
using Aurigraph.Units;

namespace Aurigraph.Reports.Capacity.Page;

/// <summary>Draws finality against offered load for every scenario, with its knee and the service level.</summary>
internal static class LoadFinalityDrawing
{
    private const double Left = 38;

    /// <summary>Returns the chart.</summary>
    public static Chart Of(StudyView view) => Of(view, LoadCurve.Of(view), CapacityFindings.LoadFinality(view), "As planned");

    /// <summary>Returns the chart of the first screen, which compares a scenario with its recommended design.</summary>
    public static Chart OfAdvice(StudyView view) => view.Advice is { Judged: not null, Scenario.Label: var label }
        ? Of(view, LoadCurve.OfAdvice(view), "Finality against load", label) : Of(view);

    /// <summary>The drawing for the first screen, which fits every page.</summary>
    public static SvgCanvas Small(StudyView view) => Draw(view, LoadCurve.OfAdvice(view), "figures", (368, 124, 4, 5));

    private static Chart Of(StudyView view, IReadOnlyList<LoadCurve> curves, string finding, string subject) =>
        new(finding, $"{subject}; a marker is the highest sustained load, and the loads beyond it "
            + (view.WithKnee.Any(s => s.Capacity.UndecidedUpTo is not null) ? "are undecided or fail" : "fail"),
            narrow => narrow ? Draw(view, curves, "narrow", (368, 208, 4, 5)) : Draw(view, curves, "wide", (648, 196, 6, 3)));

    private static SvgCanvas Draw(
        StudyView view, IReadOnlyList<LoadCurve> curves, string css, (int Width, int Height, int Steps, int Lanes) size)
    {
        if (curves.Count == 0)
            return Chart.Empty(css, size.Width, "No probe measured finality.");
        (int width, int height, int steps, int lanes) = size;
        double right = width - 8, most = LoadCurve.Ceiling(view, curves);
        Axis loads = Loads(curves, steps);
        // The end of a line does not depend on the height of the labels, so the lanes can be determined first.
        (int Lane, double Middle)[] labels = EndLabels.Place(
            [.. curves.Select(c => EndLabels.Of(Name(c), loads.Place(Clipped(c, most)[^1].Rate, Left, right)))], Left, width, lanes);
        double top = 39 + (15 * labels.Max(l => l.Lane)), bottom = top + height;
        SvgCanvas canvas = new(css, width, (int)bottom + 50, Finding(view, curves));
        ChartFrame frame = new(canvas, loads, Finalities(view, curves, height)) { Left = Left, Top = top, Right = right, Bottom = bottom };
        if (view.Level.LimitMs is { } level)
            canvas.Rectangle("band", Left, top, right - Left, frame.Y(level) - top);
        frame.DrawAxes(titleDrop: 46);
        Planned(frame, view);
        foreach ((LoadCurve curve, (int lane, double middle)) in curves.Zip(labels))
            canvas.Group(curve.Css, () => Series(frame, curve, lane, middle));
        if (view.Level.LimitMs is { } limit)
        {
            canvas.Line("slo", Left, frame.Y(limit), right, frame.Y(limit));
            canvas.Text("slo-text end", Left - 6, frame.Y(limit) + 4, NumberFormat.MillisecondsBare(limit));
            canvas.Text("slo-text halo", Left + 6, frame.Y(limit) - 6, $"service level {NumberFormat.Milliseconds(limit)}");
        }
        return canvas;
    }

    private static Axis Loads(IReadOnlyList<LoadCurve> curves, int steps)
    {
        var axis = Axis.ForSeries(
            [.. curves.Select(c => Math.Max(c.Knee?.Rate ?? 0, c.Points[^1].Rate))], curves.Min(c => c.Points[0].Rate), steps);
        string title = axis.IsLogarithmic ? "offered load, TPS, logarithmic" : "offered load, TPS";
        return axis with { Title = title, Label = NumberFormat.Short };
    }

    /// <summary>Ends where the lines are cut. The label of the limit takes the place of those that it would touch.</summary>
    private static Axis Finalities(StudyView view, IReadOnlyList<LoadCurve> curves, int height)
    {
        double most = LoadCurve.Ceiling(view, curves);
        double least = Math.Min(curves.SelectMany(c => c.Points).Min(p => p.Milliseconds), view.Level.LimitMs ?? most / 4);
        Axis axis = Axis.Logarithmic(least, most) with { High = most, Title = $"{view.Level.Percentile} finality, ms" };
        bool IsNearLimit(double tick) =>
            view.Level.LimitMs is { } limit && Math.Abs(axis.Place(tick, 0, height) - axis.Place(limit, 0, height)) <= 11;
        return axis with
        {
            Ticks = [.. axis.Ticks.Where(tick => tick <= most * 1.001)],
            Label = tick => IsNearLimit(tick) ? "" : NumberFormat.MillisecondsBare(tick),
        };
    }

    private static string Name(LoadCurve curve) =>
        curve is { Scenario.Capacity.Knee: { } knee, Name: var name } && name == curve.Scenario.Short
            ? $"{name} {LoadWords.About(knee.Mid)}" : curve.Name;

    private static void Series(ChartFrame frame, LoadCurve curve, int lane, double middle)
    {
        List<(double Rate, double Milliseconds)> points = Clipped(curve, frame.Up!.High);
        // A load above the knee may have a good finality in a short probe, and still fail because something piles up.
        int sustained = curve.Knee is { Rate: var highest } ? Math.Max(1, points.Count(p => p.Rate <= highest)) : points.Count;
        frame.Canvas.Path("line", points.Take(sustained).Select(p => frame.Point(p.Rate, p.Milliseconds)));
        if (sustained < points.Count)
            frame.Canvas.Path("line beyond", points.Skip(sustained - 1).Select(p => frame.Point(p.Rate, p.Milliseconds)));
        if (curve.Knee is { } knee)
            SeriesMark.Draw(frame.Canvas, curve.Scenario.Series.Marker, frame.X(knee.Rate), frame.Y(knee.Milliseconds));
        double label = frame.Top - 6 - (15 * lane);
        if (lane > 0)
            frame.Canvas.Line("leader", frame.X(points[^1].Rate), frame.Y(points[^1].Milliseconds) - 2, middle, label + 3);
        frame.Canvas.Text("name mid", middle, label, Name(curve));
    }

    // Cuts a line where it leaves the plot.
    private static List<(double Rate, double Milliseconds)> Clipped(LoadCurve curve, double most)
    {
        List<(double Rate, double Milliseconds)> inside = [];
        foreach ((double rate, double ms) in curve.Points)
        {
            if (ms <= most)
            {
                inside.Add((rate, ms));
                continue;
            }
            if (inside.Count > 0)
            {
                (double beforeRate, double beforeMs) = inside[^1];
                double share = double.IsFinite(ms) ? Math.Log(most / beforeMs) / Math.Log(ms / beforeMs) : 1;
                inside.Add((beforeRate + share * (rate - beforeRate), most));
            }
            break;
        }
        return inside.Count > 0 ? inside : [(curve.Points[0].Rate, most)];
    }

    // Marks the planned rate if it is the same for all scenarios.
    private static void Planned(ChartFrame frame, StudyView view)
    {
        double[] needs = [.. view.Scenarios.Select(s => s.Need).Where(n => n > 0).Distinct()];
        if (needs is not [var need] || !frame.Across.Contains(need))
            return;
        frame.Canvas.Line("axis", frame.X(need), frame.Bottom, frame.X(need), frame.Bottom - 12);
        // Below the axis, where no curve crosses it.
        frame.Centred("small", frame.X(need), frame.Bottom + 31, $"planned {NumberFormat.Short(need)}");
    }

    private static string Finding(StudyView view, IReadOnlyList<LoadCurve> curves)
    {
        string knees = string.Join(", ", curves.Where(c => c.Scenario.Capacity.Knee is not null).Select(c =>
            $"{c.Scenario.Label} {NumberFormat.Short(c.Scenario.Capacity.Knee!.Mid)}"));
        string under = view.Level.LimitMs is { } limit ? $" under {NumberFormat.Milliseconds(limit)}" : "";
        return $"Finality {view.Level.Percentile} against offered load, "
            + $"logarithmic.{(knees.Length > 0 ? $" Knees{under}: {knees} TPS." : " No load was sustained.")}";
    }
}
