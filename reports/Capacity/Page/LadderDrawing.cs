using Aurigraph.Capacity.Ceilings;
using Aurigraph.Reports.Capacity.Wording;
using Aurigraph.Reports.Charts;
using Aurigraph.Reports.Page;
using Aurigraph.Units;

namespace Aurigraph.Reports.Capacity.Page;

/// <summary>Draws the ceilings of one scenario on a logarithmic scale, lowest first, with its knee and the claims for all
/// scenarios.</summary>
internal static class LadderDrawing
{
    /// <summary>Largest number of ceilings drawn; the table has the others.</summary>
    private const int RowsMax = 9;

    private const double Top = 46;

    /// <summary>Returns the chart for the subject of the study.</summary>
    public static Chart Of(StudyView view)
    {
        const string drawn = "Calculated ceilings in TPS, on a logarithmic scale";
        if (view.Subject is not { } subject)
            return new Chart("No scenario was studied", drawn, narrow => Chart.Empty(narrow, "No resource has a ceiling."));
        List<string> notes = [];
        if (subject.Ceilings.Take(RowsMax).Any(c => !c.BoundsCommits))
            notes.Add(CapacityWords.Marked + ".");
        if (subject.Ceilings.Count > RowsMax)
            notes.Add($"The lowest {RowsMax} of {subject.Ceilings.Count}; the others are in the table of ceilings.");
        return new Chart(CapacityFindings.Ladder(subject), drawn, narrow => Draw(view, subject, narrow)) { Notes = notes };
    }

    private static SvgCanvas Draw(StudyView view, ScenarioView scenario, bool narrow)
    {
        List<Ceiling> ceilings = [.. scenario.Ceilings.Take(RowsMax)];
        if (ceilings.Count == 0)
            return Chart.Empty(narrow, "No resource has a ceiling.");
        int width = narrow ? 368 : 528;
        double left = narrow ? 8 : 236, right = width - 46, step = narrow ? 36 : 22;
        double bottom = Top + step * ceilings.Count;
        List<(ScenarioView Scenario, double Rate)> claims =
            [.. view.Scenarios.Where(s => s.ThroughputClaim is { Rate: > 0 }).Select(s => (s, s.ThroughputClaim!.Rate!.Value))];
        List<double> values = [.. ceilings.Select(c => c.Tps).Where(t => t > 0), .. claims.Select(c => c.Rate)];
        if (scenario.Capacity.Knee is { } k)
            values.AddRange(new[] { k.Low, k.High }.Where(v => v > 0));
        (double low, double high) = values.Count > 0 ? (values.Min() * 0.8, values.Max()) : (1, 10);
        Axis rates = Axis.Logarithmic(low, high, narrow ? 5 : 7) with { Label = NumberFormat.Short };
        SvgCanvas canvas = new(narrow ? "narrow" : "wide", width, (int)bottom + 22, Finding(scenario, ceilings));
        ChartFrame frame = new(canvas, rates) { Left = left, Top = Top - 10, Right = right, Bottom = bottom };
        if (scenario.Capacity.Knee is { } knee)
        {
            double from = frame.X(knee.Low), to = frame.X(knee.High);
            canvas.Rectangle($"{scenario.Series.Css} kneeband", from, frame.Top, Math.Max(1, to - from), bottom - frame.Top);
            frame.Centred("small", (from + to) / 2, Top - 16, $"knee {NumberFormat.Interval(knee.Low, knee.High)}");
        }
        frame.DrawAxes();
        canvas.Line("axis", left, bottom, right, bottom);
        Claims(frame, scenario, claims);
        for (int i = 0; i < ceilings.Count; i++)
        {
            Row(canvas, scenario, ceilings[i], Top + step * i, frame.X(ceilings[i].Tps), left, narrow,
                isFirst: ceilings[i] == scenario.LowestCeiling);
        }
        return canvas;
    }

    private static void Row(
        SvgCanvas canvas, ScenarioView scenario, Ceiling ceiling, double y, double x, double left, bool narrow, bool isFirst)
    {
        string name = CapacityWords.Ceiling(ceiling);
        string where = ceiling.Where.Length > 0 ? $", {ceiling.Where}" : "";
        int room = (int)((narrow ? 352 : 232) / 6.6);
        string text = name.Length + where.Length <= room ? name + where : name.Length <= room ? name : name[..(room - 1)] + "…";
        string strong = isFirst ? "strong " : "";
        double line = narrow ? y + 26 : y + 12;
        canvas.Text(narrow ? $"{strong}halo" : strong.TrimEnd(), narrow ? left : 0, narrow ? y + 14 : y + 16, text);
        canvas.Group(isFirst ? scenario.Series.Css : "rest", () =>
        {
            canvas.Rectangle("fill", left, line - (isFirst ? 1.5 : 0.75), x - left, isFirst ? 3 : 1.5);
            SeriesMark.Draw(canvas, isFirst ? scenario.Series.Marker : SeriesMarker.Circle, x, line, isFirst ? 5 : 4);
        });
        canvas.Text($"{strong}halo", x + 9, line + 4, NumberFormat.Short(ceiling.Tps));
    }

    private static void Claims(ChartFrame frame, ScenarioView scenario, List<(ScenarioView Scenario, double Rate)> claims)
    {
        SvgCanvas canvas = frame.Canvas;
        foreach ((_, double rate) in claims.Where(c => c.Scenario != scenario))
            Diamond(canvas, frame.X(rate), frame.Top, 3.5);
        if (scenario.ThroughputClaim is not { Rate: { } claimed })
        {
            if (claims.Count > 0)
                canvas.Text("small end", canvas.Width, 12, "claims for others");
            return;
        }
        double x = frame.X(claimed);
        canvas.Line("claim-line", x, frame.Top, x, frame.Bottom);
        Diamond(canvas, x, frame.Top, 4.5);
        string text = $"claimed {NumberFormat.Short(claimed)}";
        frame.Centred("strong", x, 12, text, 12.5);
        int others = claims.Count(c => c.Scenario != scenario && c.Rate != claimed);
        if (others > 0)
        {
            canvas.Text("small end", x - (SvgCanvas.TextWidth(text, 12.5) / 2) - 10, 12,
                others == 1 ? "small mark: other claim" : "small marks: other claims");
        }
    }

    private static void Diamond(SvgCanvas canvas, double x, double y, double size) =>
        canvas.Polygon("claim", [(x, y - size), (x + size, y), (x, y + size), (x - size, y)]);

    private static string Finding(ScenarioView scenario, List<Ceiling> ceilings) =>
        $"Ceilings of {scenario.Label} on a log scale, lowest first: "
            + $"{string.Join("; ", ceilings.Select(c => $"{CapacityWords.Resource(c.Resource)} {NumberFormat.Short(c.Tps)}"))}. "
            + $"{CapacityFindings.Ladder(scenario)}.";
}
