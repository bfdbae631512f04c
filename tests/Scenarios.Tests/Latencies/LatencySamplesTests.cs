using Aurigraph.Scenarios.Advice;
using Aurigraph.Scenarios.Keys;
using Aurigraph.Scenarios.Latencies;
using Aurigraph.Scenarios.Tables;

namespace Aurigraph.Scenarios.Tests.Latencies;

public class LatencySamplesTests
{
    private readonly WarningList _warnings = new();

    [Theory]
    [InlineData("1.5\n2\n0.25\n")]
    [InlineData("latency_ms\r\n1.5\r\n2\r\n\r\n0.25")]
    [InlineData("latency_us\n1500\n2ms\n250")]
    [InlineData("latency_us\n\"1,500\"\n\"2,000\"\n250")]
    [InlineData("\uFEFF\"ms\"\n \"1.5\" \n2e0\n.25")]
    [InlineData("Latency (ms)\r\n1,5\r\n2\r\n0,25\r\n")]
    [InlineData("rtt_ms\n3\n4\n0.5")]
    [InlineData("seq,timestamp,jitter_ms,latency_ms\n1,1900000000,9,1.5\n2,1900000001,9,2\n3,1900000002,9,0.25")]
    public void A_column_of_latencies_gives_one_way_samples_without_a_word(string text)
    {
        Assert.Equal([0.25, 1.5, 2], Read(text).Samples.Select(sample => sample.Milliseconds));
        Assert.Empty(_warnings.Warnings);
    }

    [Theory]
    [InlineData("delay us-east-1", 8)]
    [InlineData("delay (us-west-2)", 8)]
    [InlineData("delay us_west", 8)]
    [InlineData("delay_us_west", 8)]
    [InlineData("delay US East", 8)]
    [InlineData("delay eu-us", 8)]
    [InlineData("delay to us", 8)]
    [InlineData("delay s-1", 8)]
    [InlineData("delay ns1", 8)]
    [InlineData("delay ns-1.example.org", 8)]
    [InlineData("Bob's delay", 8)]
    [InlineData("delay{region=us}", 8)]
    [InlineData("ms-office delay (s)", 8_000)]
    [InlineData("ms-office delay_us", 0.008)]
    [InlineData("delay us-east-1 (us)", 0.008)]
    [InlineData("delay US (ms)", 8)]
    [InlineData("delay_us", 0.008)]
    [InlineData("DELAY_US", 0.008)]
    [InlineData("delayUs", 0.008)]
    [InlineData("delay_us_avg", 0.008)]
    [InlineData("delay [\u00b5s] Oslo", 0.008)]
    [InlineData("fsync_us", 0.008)]
    [InlineData("latency us", 0.008)]
    [InlineData("latency/s", 8_000)]
    [InlineData("peer_delay_seconds{to=us-east-1}", 8_000)]
    [InlineData("Pings in us-east-1, one way\ndelay", 8)]
    public void A_unit_is_never_taken_from_part_of_a_name(string header, double milliseconds)
    {
        Assert.Equal(milliseconds, Read($"{header}\n8\n").Samples[0].Milliseconds);
        Assert.Empty(_warnings.Warnings);
    }

    [Theory]
    [InlineData("delay_us_oslo", 8, "unit: ms")]
    [InlineData("delay prod_us", 8, "unit: ms")]
    [InlineData("delay (US)", 8, "unit: ms")]
    [InlineData("delay web-s", 8, "unit: ms")]
    [InlineData("delay_commit_us", 0.008, "unit: us")]
    public void A_word_that_may_be_a_unit_or_a_name_is_named_with_its_key(string header, double milliseconds, string key)
    {
        Assert.Equal(milliseconds, Read($"{header}\n8\n").Samples[0].Milliseconds);
        Assert.Contains($"`{key}`", Assert.Single(_warnings.Warnings).Text);
    }

    [Fact]
    public void It_says_what_it_read() => Assert.Equal(
        "samples.csv: 3 rows of column `rtt_us` as round trips in us; 39.5 to 40.5 ms one way",
            $"{Read("rtt_us\n79000\n80000\n81000").Reading}");

    [Fact]
    public void Rows_without_a_latency_are_left_out_with_a_warning()
    {
        Assert.Equal(2, Read("ms\n1\ntimeout\nNaN\n2").Samples.Count);
        Assert.StartsWith("samples.csv has no latency in 2 rows", Assert.Single(_warnings.Warnings).Text);
    }

    [Theory]
    [InlineData("", 1, 1, "no sample")]
    [InlineData("latency_ms\n", 1, 1, "no sample")]
    [InlineData("ms\n1\nms\n", 3, 1, "`ms` is not a number")]
    [InlineData("Infinity\n1", 1, 1, "not a number")]
    [InlineData("1\n  2 m\n", 2, 3, "`2 m` is not a number")]
    [InlineData("ms\n#DIV/0!\n1", 2, 2, "`#DIV/0!` is not a number")]
    [InlineData("ms\nabout 5\n1", 2, 1, "`about 5` is not a number")]
    [InlineData("Hop,Avg\n1,0.5\n2,68", 1, 1, "each hop")]
    [InlineData("64 bytes: icmp_seq=1 time=5 ms", 1, 1, "output of ping")]
    [InlineData("1\n-2", 2, 1, "out of range")]
    [InlineData("1\n1, 2", 2, 4, "more cells than the first row")]
    [InlineData("1,5\n2,5", 1, 1, "2 columns and no header; name them, or state `decimalMark: comma`")]
    public void An_error_is_reported_with_line_column_and_reason(string text, int line, int column, string says)
    {
        TableError error = Assert.Throws<TableException>(() => Read(text)).Errors[0];
        Assert.Equal((line, column), (error.Line, error.Column));
        Assert.Contains(says, error.Message);
    }

    [Fact]
    public void Up_to_20_errors_are_reported_together()
    {
        Assert.Equal([2, 4], Assert.Throws<TableException>(() => Read("1\nx\n2\ny")).Errors.Select(error => error.Line));
        Assert.Equal(20, Assert.Throws<TableException>(() => Read("1\n" + string.Concat(Enumerable.Repeat("x\n", 100)))).Errors.Count);
    }

    [Fact]
    public void Too_many_samples_are_reported_at_the_first_excess_line() => Assert.Equal(LatencyKeys.MaxSamples + 1,
        Assert.Throws<TableException>(() => Read(string.Concat(Enumerable.Repeat("1\n", LatencyKeys.MaxSamples + 1)))).Errors[0].Line);

    private LatencySamples Read(string text) =>
        LatencySamples.Read(text, new LatencySource(new TableSource("samples.csv", "key", _warnings)));
}
