using Aurigraph.Capacity.Study;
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
        };
        return new Chart($"What each change would do to {subject.Label}", "Highest sustained load in TPS, on a logarithmic scale",
            narrow => Draw([stated, .. cases], subject.Need, narrow));
    }

    private static SvgCanvas Draw(StudyCase[] rows, double need, bool narrow)
    {
        bool hasBest = rows[0].BestTps is not null;
        Legend legend = ThroughputBars.LegendOf(hasBest, need > 0, hasLive: false);
        int barsHeight = (hasBest ? 2 : 1) * (ThroughputBars.BarHeight + 1), width = narrow ? 368 : 560;
        int top = legend.Height + 8, bottom = top + (rows.Length * (LabelHeight + barsHeight)) + 6;
        var canvas = new SvgCanvas(narrow ? "narrow" : "wide", width, bottom + 22, string.Join(' ', rows.Select(CaseWords.Sentence)));
        Axis axis = ThroughputBars.AxisOf(rows.SelectMany(row => new[] { row.Tps ?? 0, row.BestTps ?? 0, need }));
        ChartFrame frame = new(canvas, axis) { Left = 16, Top = top, Right = width - 24, Bottom = bottom };
        legend.Draw(canvas, 0, 0);
        frame.DrawAxes();
        foreach ((int index, StudyCase row) in rows.Index())
        {
            int barTop = top + (index * (LabelHeight + barsHeight)) + LabelHeight;
            string label = CaseWords.Label(row);
            canvas.Text("halo", frame.Left, barTop - 4, label.Length > LabelMax ? $"{label[..LabelMax]}…" : label);
            ThroughputBars.Bar(frame, "f2", row.Tps ?? 0, barTop, need);
            if (hasBest)
                ThroughputBars.Bar(frame, "best", row.BestTps ?? 0, barTop + ThroughputBars.BarHeight + 1, need);
            if (need > 0)
                canvas.Line("limit over", frame.X(need), barTop - 2, frame.X(need), barTop + barsHeight + 1);
        }
        return canvas;
    }
}
