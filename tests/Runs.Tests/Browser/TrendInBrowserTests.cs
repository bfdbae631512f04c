using Aurigraph.Reports.Model;
using Aurigraph.Reports.Trends;
using Aurigraph.Reports.Writers;

namespace Aurigraph.Runs.Tests.Browser;

[Trait("Category", "live")]
public sealed class TrendInBrowserTests
{
    [RequiresTheory(typeof(BrowserScript))]
    [InlineData("throughput.committedTps")]
    public void No_text_touches_another_or_is_cut_off_at_any_width_in_either_colour(string metric)
    {
        var first = new DateTimeOffset(2026, 3, 1, 12, 0, 0, TimeSpan.Zero);
        var trend = new Trend("steady", metric, [.. Enumerable.Range(0, 25).Select(i => new TrendPoint(
            i + 1, first.AddDays(i), $"0.{i / 8}.0", $"1f0c9a7{i / 4}", "hash", (ulong)i, (i < 16 ? 21_000 : 17_500) + i * 7 % 5 * 120))],
            Caveats.None);
        using var folder = ScenarioFolder.With("trend.html", HtmlWriter.Page(TrendReport.Of(trend)));

        BrowserScript.Run("layout.test.mjs", new Uri(folder["trend.html"]));
    }
}
