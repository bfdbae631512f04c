using System.Globalization;
using Aurigraph.Measurement.Learning;
using Aurigraph.Reports.Charts;
using Aurigraph.Reports.Page;
using Aurigraph.Units;

namespace Aurigraph.Reports.Learning;

/// <summary>Draws one figure over time, as measured and as projected. The held-out part is shaded. Unsteady steps interrupt the lines, and
/// are marked on the axis.</summary>
internal sealed class PastDrawing
{
    private const int PointsMax = 180;
    private const double Left = 44;
    private const double Top = 44;
    private const double Bottom = 220;
    private const int Hour = 3_600;
    private const int Day = 24 * Hour;

    private static readonly int[] TickSeconds = [5, 15, 30, 60, 120, 300, 600, 900, 1_800, Hour, 2 * Hour, 3 * Hour, 6 * Hour, 12 * Hour];

    private readonly LearnedNetwork _learned;
    private readonly TimeSpan _step;
    private readonly (DateTimeOffset Middle, double? Measured, double? Projected)[] _points;

    public PastDrawing(LearnedNetwork learned, LearnedFigure figure)
    {
        (_learned, _step) = (learned, LearnedWords.StepOf(learned));
        int each = Math.Max(1, (learned.Steps.Count + PointsMax - 1) / PointsMax);
        double? Mean(CheckedStep[] steps, Func<CheckedStep, StepFigures> side) =>
            steps.Where(s => s.IsSteady).Select(s => figure.Of(side(s))).Where(v => v is { } known && double.IsFinite(known)).Average();
        _points = [.. learned.Steps.Chunk(each).Select(steps =>
            (steps[^1].End - (_step * steps.Length / 2), Mean(steps, s => s.Measured), Mean(steps, s => s.Projected)))];
        Description = figure.Drawn + (each > 1 ? $"; means over {NumberFormat.Span(each * _step.TotalSeconds)}" : "") + "; times in UTC";
    }

    /// <summary>What is drawn, with the unit.</summary>
    public string Description { get; }

    /// <summary>Whether any steady step has a measurement.</summary>
    public bool IsMeasured => _points.Any(p => p.Measured is not null);

    /// <summary>The drawing; empty if there is nothing to draw.</summary>
    public string Draw(string finding, bool narrow)
    {
        if (_step <= TimeSpan.Zero || _points.SelectMany(p => new[] { p.Measured, p.Projected }).Max() is not { } most)
            return "";
        var canvas = new SvgCanvas(narrow ? "narrow" : "wide", narrow ? 368 : 584, (int)Bottom + 26, finding);
        (DateTimeOffset start, DateTimeOffset end) = (_learned.Steps[0].End - _step, _learned.Steps[^1].End);
        double right = canvas.Width - 4;
        double[] ticks = Scale.Linear(most, 4);
        double X(DateTimeOffset time) => Left + ((right - Left) * Math.Clamp((time - start) / (end - start), 0, 1));
        double Y(double value) => Bottom - (value / ticks[^1] * (Bottom - Top));
        Parts(canvas, X(_learned.FittedUntil), right);
        foreach (double tick in ticks)
        {
            canvas.Line(tick == 0 ? "axis" : "hair", Left, Y(tick), right, Y(tick));
            canvas.Text("small end", Left - 6, Y(tick) + 4, Scale.Label(tick));
        }
        Times(canvas, start, end, X);
        Unsteady(canvas, X);
        (double, double)? At(DateTimeOffset time, double? value) => value is { } known ? (X(time), Y(known)) : null;
        Series(canvas, "b", "measured", Left, _points.Select(p => At(p.Middle, p.Measured)));
        Series(canvas, "a", "projected", Left + 100, _points.Select(p => At(p.Middle, p.Projected)));
        return canvas.ToString();
    }

    private static void Parts(SvgCanvas canvas, double split, double right)
    {
        canvas.Rectangle("held", split, Top - 18, right - split, Bottom - Top + 18);
        canvas.Line("split", split, Top - 18, split, Bottom);
        canvas.Text("small end", split - 6, Top - 6, "fitted");
        if (right - split > SvgCanvas.TextWidth("held out"))
            canvas.Text("small", split + 6, Top - 6, "held out");
    }

    private static void Series(SvgCanvas canvas, string style, string name, double legend, IEnumerable<(double, double)?> points) =>
        canvas.Group(style, () =>
        {
            canvas.Line("line", legend, 10, legend + 23, 10);
            canvas.Text("name", legend + 28, 14, name);
            canvas.Path("line", points);
        });

    private static void Times(SvgCanvas canvas, DateTimeOffset start, DateTimeOffset end, Func<DateTimeOffset, double> x)
    {
        double seconds = (end - start).TotalSeconds, least = seconds * 56 / (x(end) - x(start));
        long every = TickSeconds.FirstOrDefault(s => s >= least, (int)Math.Ceiling(least / Day) * Day);
        for (long at = (start.ToUnixTimeSeconds() + every - 1) / every * every; at <= end.ToUnixTimeSeconds(); at += every)
        {
            var time = DateTimeOffset.FromUnixTimeSeconds(at);
            string label = time.ToString(every < 60 ? "HH:mm:ss" : at % Day == 0 ? "d MMM" : "HH:mm", CultureInfo.InvariantCulture);
            canvas.Line("axis", x(time), Bottom, x(time), Bottom + 4);
            canvas.Text("small mid", Math.Min(x(time), canvas.Width - (SvgCanvas.TextWidth(label, 11) / 2)), Bottom + 18, label);
        }
    }

    /// <summary>Marks that would touch are drawn as one, so that a long range makes no large file.</summary>
    private void Unsteady(SvgCanvas canvas, Func<DateTimeOffset, double> x)
    {
        List<(double From, double To)> marks = [];
        foreach (CheckedStep step in _learned.Steps.Where(s => !s.IsSteady))
        {
            double from = x(step.End - _step), to = Math.Max(x(step.End), from + 2);
            if (marks is [.., var last] && from <= last.To + 0.5)
                marks[^1] = (last.From, to);
            else
                marks.Add((from, to));
        }
        foreach ((double from, double to) in marks)
            canvas.Rectangle("unsteady", from, Bottom - 5, to - from, 5);
        if (marks.Count == 0)
            return;
        canvas.Rectangle("unsteady", Left + 200, 8, 12, 5);
        canvas.Text("", Left + 217, 14, "left out");
    }
}
