using System.Text.Json;
using System.Text.Json.Nodes;
using Aurigraph.Calibration.Monitoring;
using Aurigraph.Runs.Tests;
using static Aurigraph.Calibration.Tests.Monitoring.HistoryReaderTests;

namespace Aurigraph.Calibration.Tests.Monitoring;

public sealed class ExportedAnswersTests : IDisposable
{
    private readonly ScenarioFolder _folder = new();
    private readonly MadeUpNetwork _network = Troubled();

    private string Export => _folder["metrics.json"];

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void An_export_gives_the_history_of_the_server_or_a_part_of_it()
    {
        NetworkHistory direct = Save();

        Assert.Equal(JsonSerializer.Serialize(direct), JsonSerializer.Serialize(Read(new HistoryRequest(Export))));
        Assert.Equal(8, Read(new HistoryRequest(Export) { From = $"{_network.Start + 10}", To = $"{_network.Start + 50}" }).Steps.Count);
        Assert.Contains("The export reaches from", Refusal(new HistoryRequest(Export) { From = "5m" }));
        Assert.Contains("Give the --mapping", Refusal(new HistoryRequest(Export) { Mapping = "etcd" }));
        Assert.Contains("is an input", Refusal(new HistoryRequest(Export) { ExportFile = Export }));
    }

    [Fact]
    public void Steps_as_short_as_the_scrapes_are_joined_and_missing_queries_are_noted()
    {
        ByHand(_ => 0);

        NetworkHistory history = Read(new HistoryRequest(Export));

        Assert.Equal(TimeSpan.FromSeconds(5), history.Step);
        AssertExact(history);
        Assert.Contains(history.Notes, n => n.Contains("is not in the export, so `memory` is not known"));
    }

    [Fact]
    public void Answers_for_different_times_are_refused()
    {
        ByHand(query => query == "process_cpu_seconds_total" ? 0.5 : 0);

        Assert.Contains("`process_cpu_seconds_total` has values at other times", Refusal(new HistoryRequest(Export)));
    }

    [Theory]
    [InlineData("", "is empty")]
    [InlineData("{\"schema\":\n\"aurigraph.sim/met", "metrics.json:2:")]
    [InlineData("""{"schema":"aurigraph.sim/metrics/2","answers":{}}""", "no export with")]
    [InlineData("""{"status":"success","data":{}}""", "no export with")]
    [InlineData("""
        {"schema":"aurigraph.sim/metrics/1","answers":{"timestamp(aurigraph_consensus_is_leader)":{"status":"error","error":"too slow"}}}
        """, "failed: too slow")]
    public void Other_files_are_refused(string content, string finding)
    {
        File.WriteAllText(Export, content);

        Assert.Contains(finding, Refusal(new HistoryRequest(Export)));
    }

    private static string Refusal(HistoryRequest request) => Assert.Throws<MonitoringException>(() => Read(request)).Message;

    private NetworkHistory Save()
    {
        using FakePrometheus server = new(_network);
        return Read(new HistoryRequest(server.Address) { ExportFile = Export });
    }

    /// <summary>Writes the answers to a few queries, with steps of 1 s.</summary>
    private void ByHand(Func<string, double> shift)
    {
        using FakePrometheus server = new(_network);
        JsonObject answers = [];
        foreach (string query in new[]
        {
            "timestamp(aurigraph_consensus_is_leader)", "count_over_time(aurigraph_consensus_is_leader[$step])",
                "process_cpu_seconds_total",
            "aurigraph_transactions_committed_total", "aurigraph_consensus_commit_index", "aurigraph_consensus_is_leader",
        })
        {
            double start = _network.Start + 0.9 + shift(query);
            answers[query] = JsonNode.Parse(server.Answer(query.Replace("$step", "1s"), start, start + 299, 1));
        }
        File.WriteAllText(Export, new JsonObject { ["schema"] = "aurigraph.sim/metrics/1", ["answers"] = answers }.ToJsonString());
    }
}
