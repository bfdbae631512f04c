using Aurigraph.Scenarios.Advice;
using Aurigraph.Scenarios.Latencies;
using Aurigraph.Scenarios.Tables;

namespace Aurigraph.Scenarios.Tests.Latencies;

public class LatencyHistogramTests
{
    private readonly WarningList _warnings = new();

    [Theory]
    [InlineData("latency_ms,count\n2,3\n5,0\n40,1\n")]
    [InlineData("Frequency;Delay (us)\n1;40000\n3;2000\n")]
    [InlineData("value,n\n2,3\n40,1\n")]
    [InlineData("rtt_ms,samples\n4,3\n80,1\n")]
    [InlineData("latency_ms,cumulative count\n2,3\n40,4\n")]
    [InlineData("bin,latency_ms,cumulative,count,percent\n1,2,3,3,75%\n2,40,4,1,25%\n")]
    public void Counts_are_weights(string text)
    {
        Assert.Equal([2, 2, 2, 40], Read(text));
        Assert.Empty(_warnings.Warnings);
    }

    [Theory]
    [InlineData("le (ms),count\n10,80\n20,100\n+Inf,100\n")]
    [InlineData("le,peer_delay_seconds_bucket\n+Inf,5000000\n0.01,4000000\n0.02,5000000\n")]
    [InlineData("le,Value\n10ms,80\n20ms,20\n+Inf,0\n")]
    [InlineData("bucket,count\n0-10 ms,8 K\n10-20 ms,2 K\n")]
    [InlineData("latency (s),share\n\"[0, 0.01)\",0.8\n\"[0.01, 0.02)\",0.2\n")]
    [InlineData("usecs,count\n0 -> 10000,4\n10000 -> 20000,1\n")]
    [InlineData("latency,Anzahl\n<10,4\n10 to 20,1\n>20,0\n")]
    [InlineData("from_ms,to_ms,requests\n0,10,4\n10,20,1\n")]
    [InlineData("percentile,latency_ms\np0,0\np80,10\np100,20\n")]
    [InlineData("Value,Percentile,TotalCount,1/(1-Percentile)\n0,0,1,1\n10,0.8,80,5\n20,1,100,Infinity\n")]
    public void Latencies_are_spread_evenly_within_a_bucket(string text)
    {
        double[] samples = Read(text);
        Assert.Equal(LatencyHistogram.SamplesMax, samples.Length);
        Assert.Equal(5, samples[4_000], 0.01);
        Assert.Equal(15, samples[9_000], 0.01);
        Assert.Empty(_warnings.Warnings);
    }

    [Fact]
    public void A_bucket_without_an_end_counts_as_its_beginning_with_a_warning()
    {
        Assert.Equal(10, Read("le_ms,count\n10,8\n+Inf,10\n")[8_500]);
        Assert.Equal("network.histogram-open", Assert.Single(_warnings.Warnings).Code);
    }

    [Theory]
    [InlineData("latency_ms,count\n1,2\n5,3\n", "`histogram: cumulative` or `histogram: plain`")]
    [InlineData("le,count\n0.1,2\n0.5,3\n", "`unit: s` or `unit: ms`")]
    [InlineData("le_ms,count\n1,2\n5,3\n1,4\n5,9\n", "has the same bucket")]
    [InlineData("latency_ms,cumulative\n1,3\n5,2\n", "not cumulative")]
    [InlineData("latency_ms,count\n1,0\n5,0\n", "no sample")]
    [InlineData("latency_ms,count\n1,3\n5,-1\n", "a count was expected")]
    [InlineData("latency_ms,count\n5-1,3\n5-9,1\n", "ends before it begins")]
    [InlineData("Time,le=0.1,le=0.5\n0,3,4\n", "a column for each bucket")]
    [InlineData("seq,samples\n1,30\n2,4\n", "named like a latency")]
    public void A_histogram_that_would_be_misread_is_refused(string text, string says) =>
        Assert.Contains(says, Assert.Throws<TableException>(() => Read(text)).Message);

    [Theory]
    [InlineData("time,latency_ms,count\n14:30,1,7\n14:31,2,1\n14:32,3,9\n", "counts: count")]
    [InlineData("latency_ms,Anzahl\n1,90\n2,9\n3,1\n", "counts: Anzahl")]
    [InlineData("latency_ms,thread_count\n3,4\n1,16\n2,8\n", "counts: thread_count")]
    public void A_column_that_may_have_counts_is_named_with_its_key(string text, string key)
    {
        Assert.Equal([1, 2, 3], Read(text));
        Assert.Contains($"`{key}`", Assert.Single(_warnings.Warnings).Text);
    }

    [Theory]
    [InlineData("n,latency_ms\n1,1\n2,2\n3,3\n")]
    [InlineData("latency_ms,retry_count\n1,7\n2,0\n3,1\n")]
    [InlineData("seq,min,avg,max,packets\n1,0.5,1,9,10\n2,0.6,2,9,10\n3,0.7,3,9,8\n")]
    public void Other_numbers_are_no_weights(string text) => Assert.Equal([1, 2, 3], Read(text));

    [Theory]
    [InlineData("histogram: plain", "1ms, 1ms, 5ms, 5ms, 5ms")]
    [InlineData("histogram: cumulative", "1ms, 1ms, 5ms")]
    [InlineData("histogram: none", "1ms, 5ms")]
    [InlineData("counts: web", "1ms, 1ms, 1ms, 5ms")]
    public void Keys_settle_each_choice(string key, string samples)
    {
        using TemporaryFolder folder = new();
        folder.Write("buckets.csv", "latency_ms,count,web\n1,2,3\n5,3,1\n");
        ScenarioReading reading = ScenarioReader.Read(folder.Write("scenario.yaml", $$"""
            schema: aurigraph.sim/1
            name: buckets
            deployment: option-b
            network: { default: { latency: { distribution: empirical, file: buckets.csv, {{key}} } } }
            workload: { stages: [ { rate: 1K/s, for: rest } ] }
            """));
        Assert.Empty(reading.Errors);
        Assert.Contains($"samples: [{samples}]", reading.ResolvedYaml);
    }

    private double[] Read(string text) => [.. LatencySamples.Read(text, new LatencySource(new TableSource("buckets.csv", "key", _warnings)))
        .Samples.Select(sample => sample.Milliseconds)];
}
