using Aurigraph.Capacity.Claims;
using Aurigraph.Experiment;
using Aurigraph.Scenarios.Claims;

namespace Aurigraph.Scenarios.Tests.Claims;

public sealed class ClaimDocumentationTests
{
    private static readonly string File = Path.Combine(RepositoryFolder.Root, "docs", "reference", "formats.md");

    /// <summary>Updates the table if AURIGRAPH_APPROVE=1 is set.</summary>
    [Fact]
    public void The_documented_table_of_metrics_is_current()
    {
        string text = System.IO.File.ReadAllText(File);
        const string Head = "| metric | unit | operator | meaning |\n| --- | --- | --- | --- |\n";
        int start = text.IndexOf(Head, StringComparison.Ordinal) + Head.Length;
        int end = text.IndexOf("\n\n", start, StringComparison.Ordinal);
        string rows = string.Join('\n', ClaimMetrics.All.Select(Row).Distinct(StringComparer.Ordinal));
        if (Approval.IsRequested)
            System.IO.File.WriteAllText(File, text[..start] + rows + text[end..]);
        else
            Assert.Equal(rows, text[start..end]);
    }

    [Fact]
    public void The_documented_example_is_a_valid_claims_file()
    {
        string text = System.IO.File.ReadAllText(File);
        int start = text.IndexOf("schema: aurigraph.sim/claims/", StringComparison.Ordinal);
        ClaimsReading reading = ClaimsReader.ReadText(text[start..text.IndexOf("```", start, StringComparison.Ordinal)], "formats.md");
        Assert.Empty(reading.Errors);
        Assert.Equal(5, reading.Claims!.Claims.Count);
    }

    /// <summary>Metrics that differ only in their role or percentile have the same row.</summary>
    private static string Row(ClaimMetric metric)
    {
        (string name, string meaning) = (metric.Name, metric.Meaning);
        string last = name.Split('.')[^1];
        if (last is "validator" or "business" or "slim")
            (name, meaning) = (name[..^last.Length] + "ROLE", meaning.Replace(last, "ROLE", StringComparison.Ordinal));
        if (IsFinality(metric))
        {
            IEnumerable<string> statistics = ClaimMetrics.All.Where(IsFinality).Select(m => m.Name.Split('.')[^1]);
            (name, meaning) = ($"finality.{{{string.Join(", ", statistics)}}}", "finality");
        }
        return $"| `{name}` | {Unit(metric)} | `{metric.Comparison.Sign()}` | {meaning} |";
    }

    private static bool IsFinality(ClaimMetric metric) => metric.Name.StartsWith("finality.", StringComparison.Ordinal);

    private static string Unit(ClaimMetric metric) => metric.Unit switch
    {
        MetricUnit.Milliseconds => "duration",
        MetricUnit.Bytes => "size",
        MetricUnit.Rate => "rate",
        MetricUnit.BytesPerSecond => "size a second",
        MetricUnit.Ratio => "share",
        _ => "count",
    };
}
