using Aurigraph.Scenarios.Advice;
using Aurigraph.Scenarios.Latencies;
using Aurigraph.Scenarios.Tables;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Tests.Latencies;

public class LatencyMatrixTests
{
    private readonly WarningList _warnings = new();

    [Fact]
    public void Each_cell_is_a_rule_from_its_row_region_to_its_column_region()
    {
        IReadOnlyList<MeasuredLink> rules = Read("from/to,eu,us\neu,0.4,42\nus,44.5,0.5\n");
        Assert.Equal([Rule("eu", "eu", 0.4), Rule("eu", "us", 42), Rule("us", "eu", 44.5), Rule("us", "us", 0.5)], rules);
    }

    [Fact]
    public void Rows_and_columns_may_have_different_orders() =>
        Assert.Equal([Rule("us", "eu", 1), Rule("us", "us", 2), Rule("eu", "eu", 3), Rule("eu", "us", 4)],
            Read(",eu,us\nus,1,2\neu,3,4"));

    [Fact]
    public void An_empty_cell_gives_no_rule() =>
        Assert.Equal([Rule("eu", "us", 42), Rule("us", "asia", 90), Rule("asia", "eu", 70)],
            Read(",eu,us,asia\neu,,42,\nus,-,n/a,90\nasia,70,,"));

    [Theory]
    [InlineData(",eu,us,asia\neu,,42,70\nus,,,90\nasia,,,")]
    [InlineData(",eu,us,asia\neu,,,\nus,42,,\nasia,70,90,")]
    [InlineData(",eu,us,asia\neu\nus,42\nasia,70,90")]
    [InlineData(",eu,us,asia\nasia,70,90\nus,42\neu,")]
    public void A_matrix_with_one_side_of_the_diagonal_is_symmetric(string text)
    {
        (string, string, double)[] pairs = [("eu", "us", 42), ("eu", "asia", 70), ("us", "asia", 90)];
        Assert.Equal(
            pairs.SelectMany(p => new[] { Rule(p.Item1, p.Item2, p.Item3), Rule(p.Item2, p.Item1, p.Item3) }).OrderBy(r => r.From + r.To),
            Read(text).OrderBy(r => r.From + r.To));
    }

    [Theory]
    [InlineData(";eu;us\neu;;1,5\nus;2,25;")]
    [InlineData("\teu\tus\r\neu\t\t1,5\r\nus\t2.25\t\r\n")]
    [InlineData("latency (us),eu,us\neu,,1500\nus,2250,")]
    [InlineData("in s,eu,us\neu,,0.0015\nus,0.00225,")]
    [InlineData(",eu,us\neu,,1.5ms\nus,2250 us,")]
    [InlineData("from;to;avg [us]\neu;us;1500\nus;eu;2250")]
    [InlineData("avg_us,destination region,source region,max_us\n1500,US,EU,9\n2250,EU,US,9")]
    [InlineData("To \\ From,us,eu\nus,,1.5\neu,2.25,")]
    [InlineData("eu,us,1.5\nus,eu,2.25")]
    public void Separators_units_and_lists_of_pairs_are_understood(string text) =>
        Assert.Equal([Rule("eu", "us", 1.5), Rule("us", "eu", 2.25)], Read(text));

    [Fact]
    public void The_name_of_a_region_is_not_a_unit() =>
        Assert.Equal([Rule("eu", "us", 5), Rule("us", "eu", 6)], Read("EU/US,eu,us\neu,,5\nus,6,"));

    [Fact]
    public void Names_are_brought_to_the_form_of_regions() =>
        Assert.Equal([Rule("sao-paulo", "us-east-n-virginia", 58), Rule("us-east-n-virginia", "sao-paulo", 58)],
            Read("from,to,ms\nSão  Paulo,\"US East (N. Virginia)\",58"));

    [Theory]
    [InlineData("RTT,Oslo,Rome\nOslo,,50\nRome,,", null, 25, null)]
    [InlineData("round trips in ms,Oslo,Rome\nOslo,,50\nRome,,", false, 50, null)]
    [InlineData("ms,Oslo,Rome\nOslo,,50\nRome,,", true, 25, null)]
    [InlineData("from,to,min,avg,max\nOslo,Rome,48,50,91", null, 50, "network.round-trips-likely")]
    [InlineData("from,to,min,avg,max\nOslo,Rome,48,50,91", true, 25, null)]
    [InlineData("from,to,pingMs\nOslo,Rome,50", null, 25, null)]
    [InlineData("from,to,one way (rtt/2)\nOslo,Rome,50", null, 50, null)]
    [InlineData("from,to,rtt_ms,one_way_ms\nOslo,Rome,50,25", null, 25, null)]
    [InlineData("Round-trip times\n\nms,Oslo,Rome\nOslo,,50\nRome,,", null, 25, "network.round-trips-halved")]
    public void Half_of_a_round_trip_is_the_latency_of_each_direction(string text, bool? areRoundTrips, double ms, string? warning)
    {
        var measured = MeasuredLatencies.Read(text, new LatencySource(Source, null, areRoundTrips));
        Assert.Equal([Rule("oslo", "rome", ms), Rule("rome", "oslo", ms)], measured.Links);
        Assert.Equal(warning, _warnings.Warnings.SingleOrDefault()?.Code);
    }

    [Fact]
    public void Spaces_quotes_blank_lines_line_ends_and_a_byte_order_mark_do_not_matter() =>
        Assert.Equal(
            Read("from,eu,us\neu,1,2\nus,3,4"),
            Read("\uFEFF\"from\" , \"eu\",us \r\n\r\n eu,\"1\", 2\r\nus,3e0,4.0\r\n"));

    [Theory]
    [InlineData("from,to,avg_loss,avg_ms\nOslo,Lima,0.1,95")]
    [InlineData("from,to,jitter_ms,delay_ms\nOslo,Lima,2,95")]
    [InlineData("from,to,stddev (ms),p99 (ms),median (ms)\nOslo,Lima,2,180,95")]
    [InlineData("source_ip,source_region,target_region,latency\n10.0.0.1,Oslo,Lima,95")]
    [InlineData("site a,site b,latency,unit\nOslo,Lima,95000,us")]
    [InlineData("from;to;latency\n;;[\u00b5s]\nOslo;Lima;95.000,0")]
    [InlineData("# from,to,latency_s\nOslo,Lima,0.095")]
    [InlineData("| From | To | ms |\n| --- | --- | ---: |\n| Oslo | Lima | 95 |")]
    [InlineData("ms,Oslo,Lima,Remarks\n,-,-,\nOslo,,\uff19\uff15,at night\nLi\u0301ma,95,,")]
    [InlineData("ms,Oslo,Lima,\nOslo,,95,\nLima,95,,\n,,,")]
    [InlineData(",Our sites,,\n,,,\n,,Oslo,Lima\n,Oslo,-,95 ms\n,Lima,95 ms,-")]
    public void The_latency_is_told_from_other_figures_without_a_word(string text)
    {
        Assert.Equal([Rule("oslo", "lima", 95), Rule("lima", "oslo", 95)], Read(text));
        Assert.Empty(_warnings.Warnings);
    }

    [Theory]
    [InlineData("from,to,day_ms,night_ms\nOslo,Lima,95,80", "column: day_ms")]
    [InlineData("from,to,max,loss\nOslo,Lima,95,0", "column: max")]
    [InlineData("Latency in \u00b5s\nfrom,to,latency\nOslo,Lima,95000", "unit: us")]
    public void An_open_choice_is_named_with_its_key(string text, string key)
    {
        Assert.Equal(Rule("oslo", "lima", 95), Read(text)[0]);
        Assert.Matches($"^pings.csv: .* `{key}`", Assert.Single(_warnings.Warnings).Text);
    }

    [Theory]
    [InlineData("", 1, 1, "empty")]
    [InlineData("from,to,loss\neu,us,1", 1, 1, "named like a latency")]
    [InlineData("from,to\neu,us", 1, 1, "no column of latencies")]
    [InlineData("from,to,a,b\neu,us,1,2", 1, 1, "none of the columns `a`, `b`")]
    [InlineData("from,to,ms\neu,us,1\neu,us,2", 3, 1, "already in line 2")]
    [InlineData("from,to,ms\neu,us", 2, 4, "2 cells")]
    [InlineData("from,to,ms\neu,,3", 2, 4, "missing")]
    [InlineData("from,to,ms\n", 1, 1, "no pair")]
    [InlineData(",東京\n東京,1", 1, 2, "letters from a to z")]
    [InlineData(",Eu,eU\neu,1,2", 1, 5, "named twice")]
    [InlineData(",eu,eu\neu,1,2", 1, 5, "named twice")]
    [InlineData(",,eu\neu,1,2", 1, 2, "missing")]
    [InlineData(",eu,rest\neu,1,2", 1, 5, "not a region")]
    [InlineData(",eu,us\neu,1,2", 1, 5, "has no row")]
    [InlineData(",eu\neu,1\nus,2", 3, 1, "not in the header")]
    [InlineData(",eu\neu,1\neu,2", 3, 1, "named twice")]
    [InlineData(",eu,us\neu,1,2\nus,1", 3, 4, "2 cells")]
    [InlineData(",eu,us\neu,1,2,3\nus,1,2", 2, 8, "more cells than the header: 4 and 3")]
    [InlineData(",eu,us\neu,1, 2 m\nus,1,2", 2, 7, "`2 m` is not a number")]
    [InlineData(",eu,us\n\neu,1,1e999\nus,1,2", 3, 6, "not a number")]
    [InlineData(",eu,us\neu,1,2\nus,-1,2", 3, 4, "out of range")]
    [InlineData(",eu,us\neu,1,2\nus,1,3600001", 3, 6, "out of range")]
    public void An_error_is_reported_with_line_column_and_reason(string text, int line, int column, string says)
    {
        TableException exception = Assert.Throws<TableException>(() => Read(text));
        Assert.Equal((line, column), (exception.Errors[0].Line, exception.Errors[0].Column));
        Assert.Contains(says, exception.Errors[0].Message);
    }

    [Fact]
    public void All_errors_are_reported_together_in_text_order()
    {
        TableException exception =
            Assert.Throws<TableException>(() => Read(",eu,us\neu,x,-1\nasia,1,2"));
        Assert.Equal([(1, 5), (2, 4), (2, 6), (3, 1)], exception.Errors.Select(error => (error.Line, error.Column)));
    }

    [Fact]
    public void At_most_20_errors_are_reported()
    {
        string text = ",a\n" + string.Concat(Enumerable.Range(0, 500).Select(i => $"r{i},1\n"));
        Assert.Equal(TableException.ErrorsMax,
            Assert.Throws<TableException>(() => Read(text)).Errors.Count);
    }

    [Fact]
    public void If_no_cell_is_a_latency_only_the_first_is_reported()
    {
        TableError error = Assert.Single(Assert.Throws<TableException>(() => Read(",eu,us\neu,a,b\nus,c,d")).Errors);
        Assert.Equal((2, 4), (error.Line, error.Column));
        Assert.EndsWith("no other cell is a latency either", error.Message);
    }

    private TableSource Source => new("pings.csv", "network.latencyMatrix", _warnings);

    private IReadOnlyList<MeasuredLink> Read(string text) => MeasuredLatencies.Read(text, new LatencySource(Source)).Links;

    private static MeasuredLink Rule(string from, string to, double ms) => new(from, to, Duration.FromMilliseconds(ms));
}
