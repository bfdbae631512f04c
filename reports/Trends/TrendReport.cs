using System.Globalization;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Tables;
using Aurigraph.Units;

namespace Aurigraph.Reports.Trends;

/// <summary>Reports a trend. A terminal has a row for each result, with a mark between the lowest and the highest value.</summary>
public static class TrendReport
{
    /// <summary>What its page has near its start, so that no other file is replaced.</summary>
    public const string Mark = ": trend · Aurigraph.Sim</title>";

    private const int RowsMax = 40;
    private const int ScaleWidth = 24;

    /// <summary>The report of a trend.</summary>
    public static Report Of(Trend trend)
    {
        ArgumentNullException.ThrowIfNull(trend);
        string name = $"{trend.Metric} of {trend.Scenario}", verdict = Sentence(trend);
        var heading = new Heading(name,
            "One point per result, in the order of recording; grey lines: the program changed; dotted lines: the level changed");
        return new Report("trend", verdict, trend.Caveats)
        {
            Title = $"{name}: trend",
            Subjects = [new(trend.Scenario)],
            Question = $"{name}, {NumberFormat.Plural(trend.Points.Count, "result")}",
            Lead = trend.Changes.Select(Prose.Beneath),
            Body = [new Section(Figure.Of(heading, narrow => TrendDrawing.Draw(trend, verdict, narrow))), new Section(Table(trend))],
            Summary = Summary(trend),
            Assets = new PageAssets("capacity.css"),
        };
    }

    private static string Sentence(Trend trend) => trend.Levels is [var only]
        ? $"{trend.Metric} is {trend.Format(only)}, with no clear change in {NumberFormat.Plural(trend.Points.Count, "result")}."
        : $"{trend.Metric} is now {trend.Format(trend.Levels[^1])}, and was {trend.Format(trend.Levels[^2])}.";

    private static ReportTable Table(Trend trend) => new("results", NumberFormat.Plural(trend.Points.Count, "result"), "The newest first",
        [new("ID", ColumnKind.Head), new("Date"), new("Version"), new("Build", ColumnKind.Code), new("Seed", ColumnKind.Number),
            new(trend.Metric, ColumnKind.Strong)],
        [.. trend.Points.Reverse().Select(p => new[] { $"{p.Id}", Date(p), p.Version, p.Build, $"{p.Seed}", trend.Format(p) })]);

    private static IEnumerable<Block> Summary(Trend trend)
    {
        double low = trend.Points.Min(p => p.Value), high = trend.Points.Max(p => p.Value);
        string least = trend.Format(low), most = trend.Format(high);
        string scale = low == high ? least : least + most.PadLeft(Math.Max(most.Length + 1, ScaleWidth - least.Length));
        int Place(double value) => low == high ? 0 : (int)Math.Round((value - low) / (high - low) * (ScaleWidth - 1));
        int hidden = Math.Max(0, trend.Points.Count - RowsMax);
        if (hidden > 0)
            yield return Prose.Note($"{Earlier(hidden)} not shown; --html shows all");
        yield return ReportTable.Of(
            [new("ID", ColumnKind.Number), new("date"), new("version"), new("build"), new("value", ColumnKind.Number), new(scale)],
            trend.Points.Skip(hidden)
                .Select(p => new[] { $"{p.Id}", Date(p), p.Version, p.Build, trend.Format(p), new string(' ', Place(p.Value)) + "●" }));
        foreach (string change in trend.Changes)
            yield return new Prose($"CHANGED  {change}");
    }

    private static string Earlier(int count) => NumberFormat.Plural(count, "earlier result is", "earlier results are");

    /// <summary>The time of a result in the local time zone.</summary>
    private static string Date(TrendPoint point) => point.At.ToLocalTime().ToString("yyyy-MM-dd HH:mm", CultureInfo.InvariantCulture);
}
