using Aurigraph.Calibration.Monitoring;
using Aurigraph.Runs.Tests;
using Aurigraph.Scenarios;
using Aurigraph.Scenarios.Mappings;

namespace Aurigraph.Calibration.Tests.Monitoring;

public sealed class MappingTests
{
    [Theory]
    [InlineData("cpu: { query: process_cpu_seconds_total, unit: bytes }", "2:48: cpu.unit: `bytes` is no unit for the query")]
    [InlineData("cpu: { query: process_cpu_seconds_total, unit: milliseconds }", "write `unit: seconds`")]
    [InlineData("cpu: { query: process_cpu_seconds_total, unit: cores }", "write `unit: seconds`")]
    [InlineData("cpu: { query: process_cpu_time_ns_total, unit: seconds }", "write `unit: nanoseconds`")]
    [InlineData("memory: { query: 'sum by (job, instance) (jvm_used_bytes{id=\"a/b\"})', unit: MB }", "write `unit: bytes`")]
    [InlineData("transactions: { query: sent_bytes_total, unit: count }", "give a query in `count`")]
    [InlineData("transactions: { query: 'rate(done_total[1m])', unit: count }", "give the counter itself")]
    [InlineData("sync: { query: a_seconds_sum, count: a_seconds_sum, unit: seconds }", "sync.count: `a_seconds_sum` is no counter")]
    [InlineData("sync: { query: a_seconds_sum, unit: seconds }", "sync.count: the key is missing")]
    [InlineData("cpu: { query: a }", "cpu.unit: the key is missing")]
    [InlineData("memroy: { query: a, unit: bytes }", "did you mean `memory`?")]
    [InlineData("nodes: sum(up)", "no plain selector")]
    [InlineData("describedBy: [fast]", "PATH=VALUE was expected")]
    public void A_wrong_line_is_named_with_its_remedy(string line, string finding)
    {
        using var folder = ScenarioFolder.With("mine.yaml", $"base: etcd\n{line}\n");

        string message = Assert.Throws<MonitoringException>(
            () => HistoryReaderTests.Read(new HistoryRequest(folder["none.json"]) { Mapping = folder["mine.yaml"] })).Message;

        Assert.StartsWith($"{folder["mine.yaml"]}:2:", message);
        Assert.Contains(finding, message);
    }

    [Fact]
    public void An_unknown_name_lists_the_catalog()
    {
        Assert.False(MappingFile.TryRead("ectd", out _, out IReadOnlyList<ScenarioError> errors));
        Assert.Contains("did you mean `etcd`?", Assert.Single(errors).ToString());
    }

    [Fact]
    public void A_query_may_convert_its_unit_and_a_mapping_without_a_software_is_named_after_its_file()
    {
        using var folder = ScenarioFolder.With("mine.yaml", """
            nodes: up{job="a"}
            transactions: { query: commit_seconds_count, unit: count }
            cpu: { query: cpu_seconds_total * 1000, unit: milliseconds }
            """);

        Assert.True(MappingFile.TryRead(folder["mine.yaml"], out MetricMapping? mapping, out _));
        Assert.Equal("mine", mapping.Software);
        Assert.Equal(1e-3, mapping.Queries[MappedFigure.Cpu].Factor);
    }

    [Fact]
    public void The_overrides_of_etcd_are_valid()
    {
        Assert.True(MappingFile.TryRead("etcd", out MetricMapping? mapping, out _));
        Assert.Empty(ScenarioReader.ReadText(ScenarioFolder.Alone, "alone.yaml", mapping.DescribedBy).Errors);
    }

    [Fact]
    public void The_mapping_of_the_manual_reads_a_Java_service()
    {
        using var folder = ScenarioFolder.With("java.yaml", Block("yaml file=java.yaml"));

        NetworkHistory history = HistoryReaderTests.Read(JavaService(), folder["java.yaml"], MadeUpNetwork.Members(3));

        AssertJava(history);
    }

    /// <summary>The first block of the manual's page with a heading.</summary>
    internal static string Block(string heading) =>
        File.ReadAllText(Path.Combine(RepositoryFolder.Root, "docs", "reference", "formats.md"))
            .Split($"```{heading}\n")[1].Split("```")[0];

    internal static MadeUpNetwork JavaService()
    {
        MadeUpNetwork network = new();
        for (int node = 0; node < 3; node++)
        {
            int index = node;
            string labels = $"job=validators,instance=java-{index}:8080";
            double share = index == 2 ? MadeUpNetwork.Tps : 0;
            network.Add(index, "up", labels, _ => 1);
            network.Add(index, "ledger_leader", labels, _ => index == 0 ? 1 : 0);
            network.Add(index, "process_start_time_seconds", labels, _ => network.Start - 1_000);
            network.Add(index, "jvm_memory_committed_bytes", labels + ",area=heap", _ => 150e6);
            network.Add(index, "jvm_memory_committed_bytes", labels + ",area=nonheap", _ => 50e6);
            network.Counter(index, "process_cpu_time_ns_total", labels, MadeUpNetwork.Cores(index) * 1e9);
            network.Counter(index, "ledger_batches_total", labels, MadeUpNetwork.Batches);
            network.Counter(index, "ledger_finality_seconds_count", labels, share);
            network.Counter(index, "ledger_finality_seconds_sum", labels, share * 0.04);
            network.Counter(index, "ledger_transaction_size_bytes_sum", labels, share * 500);
            network.Counter(index, "ledger_peer_message_size_bytes_sum", labels, 1e5);
            network.Counter(index, "ledger_peer_message_size_bytes_count", labels, 200);
            network.Counter(index, "ledger_log_sync_seconds_sum", labels, 0.3);
            network.Counter(index, "ledger_log_sync_seconds_count", labels, 100);
            network.Counter(index, "ledger_peer_ping_seconds_sum", labels, 0.001);
            network.Counter(index, "ledger_peer_ping_seconds_count", labels, 2);
        }
        return network;
    }

    internal static void AssertJava(NetworkHistory history)
    {
        HistoryReaderTests.AssertExact(history);
        Assert.DoesNotContain(history.Notes, note => note.Contains("is not known"));
        HistoryStep step = history.Steps.First(s => s.IsSteady);
        Assert.Equal([40, 500, 3e5, 600, 3, 0.5, 200e6],
            new[] { step.FinalityMs, step.TransactionBytes, step.SentBytes, step.Messages, step.SyncMs, step.RoundTripMs,
                step.Containers[0].MemoryBytes }
                .Select(value => Math.Round(value!.Value, 3)));
    }
}
