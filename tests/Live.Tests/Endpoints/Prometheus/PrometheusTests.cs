using System.Diagnostics;
using Aurigraph.Units;

namespace Aurigraph.Live.Tests.Endpoints.Prometheus;

public sealed class PrometheusTests
{
    private const double PerSecond = 1_000;
    private const double Tolerance = 0.1;   // the timestamp of a scrape is its start, but the values are read slightly later

    [Requires("prometheus")]
    public async Task Sums_in_Prometheus_match_what_the_nodes_report()
    {
        await using RunningEndpoints first = await StartAsync(NodeId.Business(1), () => 1_000);
        await using RunningEndpoints second = await StartAsync(NodeId.Business(2), () => 234);
        await using PrometheusServer prometheus = await PrometheusServer.StartAsync(first.Address, second.Address);

        Assert.Equal(1_234, await prometheus.WaitForAsync("sum(aurigraph_transactions_committed_total)", v => v >= 1_234));

        // A scrape that a busy machine delays by a second hides the values of its node until the next one.
        await prometheus.WaitForAsync("count(up == 1)", v => v == 2);
        await prometheus.WaitForAsync("aurigraph_transactions_committed_total{node=\"business-2\",role=\"business\"}", v => v == 234);
        await prometheus.WaitForAsync("aurigraph_finality_seconds_count{node=\"business-2\"}", v => v == 234);
        double median = await prometheus.WaitForAsync(
            "histogram_quantile(0.5, sum by (le) (aurigraph_finality_seconds_bucket))", double.IsFinite);
        Assert.Equal(0.05, median, 9);   // all samples are below 0.1 s, and a histogram assumes an even spread
    }

    [Requires("prometheus")]
    public async Task Prometheus_computes_the_commit_rate_of_a_node()
    {
        long start = Stopwatch.GetTimestamp();
        await using RunningEndpoints node = await StartAsync(NodeId.Business(1),
            () => (long)(PerSecond * Stopwatch.GetElapsedTime(start).TotalSeconds));
        await using PrometheusServer prometheus = await PrometheusServer.StartAsync(node.Address);

        await prometheus.WaitForAsync("count_over_time(aurigraph_transactions_committed_total[10s])", v => v >= 6);

        await prometheus.WaitForAsync("rate(aurigraph_transactions_committed_total[5s])",
            v => Math.Abs(v - PerSecond) <= PerSecond * Tolerance);
    }

    [Requires("promtool")]
    public async Task Promtool_reports_no_problem_with_the_metrics()
    {
        await using RunningEndpoints node = await StartAsync(NodeId.Business(1), () => 7);
        string metrics = await node.Client.GetStringAsync("/q/metrics");

        using Process tool = Process.Start(new ProcessStartInfo("promtool", ["check", "metrics"])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            UseShellExecute = false,
        })!;
        await tool.StandardInput.WriteAsync(metrics);
        tool.StandardInput.Close();
        string[] said = await Task.WhenAll(tool.StandardOutput.ReadToEndAsync(), tool.StandardError.ReadToEndAsync());
        await tool.WaitForExitAsync();

        Assert.Equal("", string.Concat(said));
        Assert.Equal(0, tool.ExitCode);
    }

    private static Task<RunningEndpoints> StartAsync(NodeId id, Func<long> final) => RunningEndpoints.StartAsync(new FakeNodeView(id)
    {
        Reading = () =>
        {
            long count = final();
            return FakeNodeView.Blank with
            {
                Final = count,
                FinalityBuckets = [(0.1, count), (double.PositiveInfinity, count)],
                FinalitySum = count * 0.05,
                SentBytes = new Dictionary<string, long> { ["bulk"] = 1 },
            };
        },
    });
}
