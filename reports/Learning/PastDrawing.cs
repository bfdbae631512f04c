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
        double right = canvas.Width - 4;
        Axis times = Times(Seconds(_learned.Steps[0].End - _step), Seconds(_learned.Steps[^1].End), right - Left);
        ChartFrame frame = new(canvas, times, Axis.FromZero(most, 4)) { Left = Left, Top = Top, Right = right, Bottom = Bottom };
        Parts(canvas, frame.X(Seconds(_learned.FittedUntil)), right);
        frame.DrawAxes();
        List<Legend.Entry> entries = [Legend.Line("b", "measured"), Legend.Line("a", "projected")];
        List<(double From, double To)> unsteady = Unsteady(frame);
        foreach ((double from, double to) in unsteady)
            canvas.Rectangle("unsteady", from, Bottom - 5, to - from, 5);
        if (unsteady.Count > 0)
            entries.Add(new("left out", 12, (on, x, y) => on.Rectangle("unsteady", x, y - 2.5, 12, 5)));
        canvas.Group("b", () => canvas.Path("line", _points.Select(p => frame.Point(Seconds(p.Middle), p.Measured))));
        canvas.Group("a", () => canvas.Path("line", _points.Select(p => frame.Point(Seconds(p.Middle), p.Projected))));
        new Legend(entries, right - Left).Draw(canvas, Left, 1);
        return canvas.ToString();
    }

    private static double Seconds(DateTimeOffset time) => (time - DateTimeOffset.UnixEpoch).TotalSeconds;

    private static void Parts(SvgCanvas canvas, double split, double right)
    {
        canvas.Rectangle("held", split, Top - 18, right - split, Bottom - Top + 18);
        canvas.Line("split", split, Top - 18, split, Bottom);
        canvas.Text("small end", split - 6, Top - 6, "fitted");
        if (right - split > SvgCanvas.TextWidth("held out"))
            canvas.Text("small", split + 6, Top - 6, "held out");
    }

    /// <summary>An axis in seconds since 1970, with ticks at round times that leave room for their labels.</summary>
    private static Axis Times(double start, double end, double pixels)
    {
        double least = (end - start) * 56 / pixels;
        long every = TickSeconds.FirstOrDefault(s => s >= least, (int)Math.Ceiling(least / Day) * Day);
        string Label(double tick)
        {
            string dayOrMinute = tick % Day == 0 ? "d MMM" : "HH:mm";
            return DateTimeOffset.UnixEpoch.AddSeconds(tick).ToString(every < 60 ? "HH:mm:ss" : dayOrMinute, CultureInfo.InvariantCulture);
        }
        return new Axis(start, end, [.. Axis.InSteps(start, end, every).Ticks.Where(t => t >= start && t <= end)]) { Label = Label };
    }

    /// <summary>The marks of unsteady steps. Marks that would touch are one, so that a long range makes no large file.</summary>
    private List<(double From, double To)> Unsteady(ChartFrame frame)
    {
        List<(double From, double To)> marks = [];
        foreach (CheckedStep step in _learned.Steps.Where(s => !s.IsSteady))
        {
            double from = frame.X(Seconds(step.End - _step)), to = Math.Max(frame.X(Seconds(step.End)), from + 2);
            if (marks is [.., var last] && from <= last.To + 0.5)
                marks[^1] = (last.From, to);
            else
                marks.Add((from, to));
        }
        return marks;
    }
}
