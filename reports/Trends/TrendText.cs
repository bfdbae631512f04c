using System.Globalization;
using Aurigraph.Reports.Text;
using Aurigraph.Units;

namespace Aurigraph.Reports.Trends;

/// <summary>Draws a trend for the terminal: a row for each result, with a mark between the lowest and the highest value.</summary>
public static class TrendText
{
    private const int RowsMax = 40;
    private const int Width = 24;

    /// <summary>Returns the lines, without line feeds.</summary>
    public static IReadOnlyList<string> Lines(Trend trend)
    {
        ArgumentNullException.ThrowIfNull(trend);
        double low = trend.Points.Min(p => p.Value), high = trend.Points.Max(p => p.Value);
        string least = trend.Format(low), most = trend.Format(high);
        string scale = low == high ? least : least + most.PadLeft(Math.Max(most.Length + 1, Width - least.Length));
        string Mark(double value) => new string(' ', low == high ? 0 : (int)Math.Round((value - low) / (high - low) * (Width - 1))) + "●";
        int hidden = Math.Max(0, trend.Points.Count - RowsMax);
        return
        [
            $"{trend.Metric} of {trend.Scenario}, {NumberFormat.Plural(trend.Points.Count, "result")}",
            .. hidden > 0 ? [$"  {NumberFormat.Plural(hidden, "earlier result is", "earlier results are")} not shown; --html shows all"]
                : Array.Empty<string>(),
            .. TextTable.Lines("rlllrl",
            [
                ["ID", "date", "version", "build", "value", scale],
                .. trend.Points.Skip(hidden).Select(p => new[]
                {
                    p.Id.ToString(CultureInfo.InvariantCulture), Date(p), p.Version, p.Build, trend.Format(p), Mark(p.Value),
                }),
            ], indent: 2),
            .. trend.Changes.Select(c => $"CHANGED  {c}"),
        ];
    }

    /// <summary>The time of a result in the local time zone.</summary>
    internal static string Date(TrendPoint point) => point.At.ToLocalTime().ToString("yyyy-MM-dd HH:mm", CultureInfo.InvariantCulture);
}
