using Aurigraph.Measurement;
using Aurigraph.Reports.Capacity.Live;
using Aurigraph.Reports.Comparison;
using Aurigraph.Reports.Summary;
using Aurigraph.Reports.Tests.Output;

namespace Aurigraph.Reports.Tests.Capacity.Live;

public sealed class LiveComparisonFileTests : IDisposable
{
    private static readonly DateTime Noon = new(2026, 11, 30, 12, 0, 0, DateTimeKind.Utc);

    private static readonly RunResult Compared = SampleResult.Result with
    {
        Mode = "live",
        Projection = [new("throughput.committedTps", 2_001, 1_990, 2_010, 2_018), new("finality.p99", 49, null, null, 1_339),
            new("finality.p50", null, null, null, 216)],
    };

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void A_live_result_has_scenario_date_machine_and_figures()
    {
        Written("live", Compared, Noon);
        foreach (string path in new[] { _folder["live"], _folder["live/summary.json"] })
        {
            LiveComparison live = LiveComparisonFile.Read(path);
            Assert.Equal(("option-b-lan", new DateOnly(2026, 11, 30), Compared.Environment), (live.Scenario, live.Date, live.Machine));
            Assert.Equal(Compared.Projection, live.Figures);
        }
    }

    [Fact]
    public void Files_without_a_live_comparison_are_rejected_with_the_reason()
    {
        Written("simulated", Compared with { Mode = "simulation" }, Noon);
        Written("alone", Compared with { Projection = [] }, Noon);
        Assert.Contains("its run was not live", Refused("simulated"), StringComparison.Ordinal);
        Assert.Contains("its live run was not compared", Refused("alone"), StringComparison.Ordinal);
        Assert.Contains("there is no such file or folder", Refused("missing"), StringComparison.Ordinal);
    }

    [Fact]
    public void A_figure_without_a_metric_is_rejected()
    {
        Written("live", Compared, Noon);
        File.WriteAllText(_folder["live/summary.json"],
            File.ReadAllText(_folder["live/summary.json"]).Replace("\"metric\"", "\"name\"", StringComparison.Ordinal));
        Assert.Contains("is not a list of figures with a `metric`", Refused("live"), StringComparison.Ordinal);
    }

    [Fact]
    public void The_newest_result_with_a_comparison_is_found()
    {
        Written("older", Compared with { Scenario = "older" }, Noon.AddHours(-1));
        Written("newer", Compared with { Scenario = "newer" }, Noon);
        Written("simulated", SampleResult.Result, Noon.AddHours(1));
        Written("alone", Compared with { Projection = [] }, Noon.AddHours(2));
        Written(".being-written", Compared with { Scenario = "unfinished" }, Noon.AddHours(3));
        Directory.CreateDirectory(_folder["broken"]);
        File.WriteAllText(_folder["broken/summary.json"], "{");
        File.SetLastWriteTimeUtc(_folder["broken/summary.json"], Noon.AddHours(4));
        Assert.Equal("newer", LiveComparisonFile.Newest([_folder["missing"], _folder.Path])!.Scenario);
    }

    [Fact]
    public void Nothing_is_found_without_a_comparison()
    {
        Written("simulated", SampleResult.Result, Noon);
        Assert.Null(LiveComparisonFile.Newest([_folder.Path]));
    }

    private string Refused(string name) => Assert.Throws<ResultFileException>(() => LiveComparisonFile.Read(_folder[name])).Message;

    private void Written(string name, RunResult result, DateTime at)
    {
        Directory.CreateDirectory(_folder[name]);
        string file = _folder[name + "/summary.json"];
        File.WriteAllText(file, SummaryDocument.Text(result));
        File.SetLastWriteTimeUtc(file, at);
    }
}
