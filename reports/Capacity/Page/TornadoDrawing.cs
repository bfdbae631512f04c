using Aurigraph.Capacity.Study;
using Aurigraph.Reports.Capacity.Wording;
using Aurigraph.Reports.Charts;
using Aurigraph.Reports.Page;
using Aurigraph.Units;

namespace Aurigraph.Reports.Capacity.Page;

/// <summary>Draws the inputs that move a knee most. Each bar spans the knees at both ends of the input's range.</summary>
internal static class TornadoDrawing
{
    private const int RowsMax = 8;

    /// <summary>Returns the chart.</summary>
    public static Chart Of(ScenarioView scenario) => new(CapacityFindings.Tornado(scenario),
        $"Knee of {scenario.Label} when one input moves through its 90 % range, TPS"
            + (scenario.Capacity.Inputs.All(input => input.IsSimulated) ? "" : " (calculated)"), narrow => Draw(scenario, narrow));

    private static SvgCanvas Draw(ScenarioView scenario, bool narrow)
    {
        List<InputEffect> inputs =
            [.. scenario.Capacity.Inputs.Where(i => double.IsFinite(i.KneeWhenDear) && double.IsFinite(i.KneeWhenCheap)).Take(RowsMax)];
        if (inputs.Count == 0 || scenario.Capacity.Knee is not { } knee)
            return Chart.Empty(narrow, "No input was varied.");
        int width = narrow ? 368 : 560;
        double left = narrow ? 52 : 240, right = width - 58, step = narrow ? 50 : 40, top = 22;
        double bottom = top + step * inputs.Count;
        double low = Math.Min(knee.Mid, inputs.Min(i => Math.Min(i.KneeWhenDear, i.KneeWhenCheap))),
            high = Math.Max(knee.Mid, inputs.Max(i => Math.Max(i.KneeWhenDear, i.KneeWhenCheap)));
        var rates = Axis.InSteps(low, high, Scale.Step(Math.Max(high - low, knee.Mid * 0.01), narrow ? 3 : 5));
        SvgCanvas canvas = new(narrow ? "narrow" : "wide", width, (int)bottom + 24,
            $"Inputs that move the knee of {scenario.Label} most: " + string.Join("; ", inputs.Select(i =>
                $"{Name(i)} {NumberFormat.Range(i.KneeWhenDear, i.KneeWhenCheap)}")) + ".");
        ChartFrame frame = new(canvas, rates) { Left = left, Top = top, Right = right, Bottom = bottom };
        frame.DrawAxes();
        canvas.Line("axis", frame.X(knee.Mid), top, frame.X(knee.Mid), bottom);
        frame.Centred("strong", frame.X(knee.Mid), 14, $"knee {NumberFormat.Short(knee.Mid)}", 12.5);
        for (int i = 0; i < inputs.Count; i++)
            Row(canvas, inputs[i], top + step * i, frame.X, knee.Mid, narrow, i == 0);
        return canvas;
    }

    private static void Row(SvgCanvas canvas, InputEffect input, double y, Func<double, double> x, double knee, bool narrow, bool isFirst)
    {
        string name = Name(input), range = Range(input);
        string strong = isFirst ? "strong" : "";
        double bar = narrow ? y + 28 : y + 12;
        if (narrow)
        {
            canvas.Text($"{strong} halo".Trim(), 8, y + 18, Cut($"{name}, {range}", 52));
        }
        else
        {
            canvas.Text(strong, 0, y + 18, Cut(name, 30));
            canvas.Text("small", 0, y + 33, Cut(range, 36));
        }
        double from = Math.Min(input.KneeWhenDear, input.KneeWhenCheap), to = Math.Max(input.KneeWhenDear, input.KneeWhenCheap);
        canvas.Rectangle("f2", x(Math.Min(from, knee)), bar, x(knee) - x(Math.Min(from, knee)), 14);
        canvas.Rectangle("f1", x(knee), bar, x(Math.Max(to, knee)) - x(knee), 14);
        canvas.Text("small end halo", x(Math.Min(from, knee)) - 6, bar + 11, NumberFormat.Short(from));
        canvas.Text("small halo", x(Math.Max(to, knee)) + 6, bar + 11, NumberFormat.Short(to));
    }

    /// <summary>The stated value and the range. If the range is a list that contains the value, only the list.</summary>
    private static string Range(InputEffect input) => input.Span.Length == 0 ? $"{input.Value} ± {NumberFormat.Percent(input.Uncertainty)}"
        : input.Span.Split(" or ").Contains(input.Value) ? input.Span
        : $"{input.Value}; {input.Span}";

    private static string Name(InputEffect input) => CapacityWords.Capital(CapacityWords.Input(input.Input, input.Owner));

    private static string Cut(string text, int max) => text.Length <= max ? text : text[..(max - 1)] + "…";
}
