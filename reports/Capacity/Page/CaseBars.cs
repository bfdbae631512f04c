using Aurigraph.Capacity.Study;
using Aurigraph.Reports.Capacity.Judgement;
using Aurigraph.Reports.Capacity.Wording;
using Aurigraph.Reports.Charts;
using Aurigraph.Reports.Page;
using Aurigraph.Units;

namespace Aurigraph.Reports.Capacity.Page;

/// <summary>Draws the simulated cases of a study below the scenario as it was stated.</summary>
internal static class CaseBars
{
    private const int LabelHeight = 20;
    private const int LabelMax = 50;

    /// <summary>Returns the chart; null if no case was simulated.</summary>
    public static Chart? Of(StudyView view)
    {
        if (view.Subject is not { } subject || view.Study.Cases.Where(row => row.IsSimulated).ToList() is not ([_, ..] and var cases))
            return null;
        var stated = new StudyCase("no change", StudyView.Sustained(subject.Capacity), subject.Capacity.Tuned?.SustainedTps)
        {
            IsSimulated = true,
            Written = subject.Capacity,
            Best = subject.Capacity.Tuned?.Judged,
        };
        StudyCase[] rows = [stated, .. cases];
        string when = rows.Any(row => (Aged(row.Written) ?? Aged(row.Best)) is not null) ? " at the horizon" : "";
        return new Chart($"What each change would do to {subject.Label}", $"Highest sustained load in TPS{when}",
            narrow => Draw(rows, subject.Need, narrow));
    }

    private static double? Aged(ScenarioCapacity? design) =>
        design is not null && AgedLimit.Of(design) is { Tps: var tps } ? tps > 0 ? LoadWords.Rounded(tps) : 0 : null;

    private static double? Written(StudyCase row) => Aged(row.Written) ?? row.Tps;

    private static double? Best(StudyCase row) => Aged(row.Best) ?? row.BestTps;

    private static SvgCanvas Draw(StudyCase[] rows, double need, bool narrow)
    {
        bool hasBest = rows[0].BestTps is not null;
        Legend legend = ThroughputBars.LegendOf(hasBest ? "best settings" : null, need > 0, hasLive: false);
        int barsHeight = (hasBest ? 2 : 1) * (ThroughputBars.BarHeight + 1), width = narrow ? 368 : 560;
        int top = legend.Height + 8, bottom = top + (rows.Length * (LabelHeight + barsHeight)) + 6;
        var canvas = new SvgCanvas(narrow ? "narrow" : "wide", width, bottom + 22, string.Join(' ', rows.Select(CaseWords.Brief)));
        Axis axis = ThroughputBars.AxisOf(rows.SelectMany(row => new[] { Written(row) ?? 0, Best(row) ?? 0, need }));
        ChartFrame frame = new(canvas, axis) { Left = 16, Top = top, Right = width - 24, Bottom = bottom };
        legend.Draw(canvas, 0, 0);
        frame.DrawAxes();
        foreach ((int index, StudyCase row) in rows.Index())
        {
            int barTop = top + (index * (LabelHeight + barsHeight)) + LabelHeight;
            string label = CaseWords.Label(row);
            canvas.Text("halo", frame.Left, barTop - 4, label.Length > LabelMax ? $"{label[..LabelMax]}…" : label);
            ThroughputBars.Bar(frame, "f2", Written(row), barTop, need);
            if (hasBest)
                ThroughputBars.Bar(frame, "best", Best(row), barTop + ThroughputBars.BarHeight + 1, need);
            if (need > 0)
                canvas.Line("limit over", frame.X(need), barTop - 2, frame.X(need), barTop + barsHeight + 1);
        }
        return canvas;
    }
}
