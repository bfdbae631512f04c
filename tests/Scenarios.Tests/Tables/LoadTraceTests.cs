using Aurigraph.Scenarios.Advice;
using Aurigraph.Scenarios.Tables;
using Aurigraph.Scenarios.Traces;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Tests.Tables;

public class LoadTraceTests
{
    private readonly WarningList _warnings = new();

    [Theory]
    [InlineData("Timestamp,User Count,Type,Name,Requests/s,Failures/s,50%,Total Request Count\n1900000000,40,,All,900.0,0.0,N/A,0\n"
        + "1900000001,40,,All,900.0,0.0,4,900\n1900000002,40,,All,8100.0,0.0,4,9000\n1900000003,40,,All,900.0,0.0,4,9900\n")]
    [InlineData("time,error_rate,requests\n0,0.01,900\n1,0.01,900\n2,0.01,8100\n3,0.4,900\n")]
    [InlineData("gc_count,requests/s,response time,time\n3,900,1,0\n2,900,2,1\n1,8100,3,2\n7,900,4,3\n")]
    [InlineData("ts,http_requests_total\n0,7000000\n1,7000900\n2,7001800\n3,7009900\n4,7010800\n")]
    [InlineData("ts,http_requests_total\n0,7000000\n1,7000900\n2,900\n3,9000\n4,9900\n")]
    [InlineData("time,requests\n14:30:03,900\n14:30:02,8100\n14:30:01,900\n14:30:00,900\n")]
    [InlineData("time,requests\n12:00:01 AM,900\n12:00:00 AM,8100\n11:59:59 PM,900\n11:59:58 PM,900\n")]
    [InlineData("time\trequests\n0\t900\n1\t900\n2\t8,100\n3\t900\n")]
    [InlineData("time;requests\n0;900\n1;900\n2;8.100\n3;900\n")]
    [InlineData("time,requests\n0,900\n1,900\n2,\"8,100\"\n3,900\nTotal,\"10,800\"\n")]
    [InlineData("\uFEFFsep=,\r\n\"Time\",\"web\"\r\n0,900 req/s\r\n1,900 req/s\r\n2,8.10K req/s\r\n3,900 req/s\r\n")]
    [InlineData("# gateway, \"Monday\ntime,requests\n0,900\n,\n1,900\n# lunch\n2,8100\ntime,requests\n3,900\n")]
    [InlineData("Report,Gateway\nInterval,1\n\ntime,requests\n[s],[1/s]\n0,900\n1,900\n2,8100\n3,900\n")]
    [InlineData("date,time,requests\n31/12/2030,23:59:58,900\n31/12/2030,23:59:59,900\n"
        + "01/01/2031,00:00:00,8100\n01/01/2031,00:00:01,900\n")]
    [InlineData("when,hits\n2/3/31 23:59:58,900\n2/3/31 23:59:59,900\n2/4/31 0:00:00,8100\n2/4/31 0:00:01,900\n")]
    [InlineData("time,requests\n47517.6041666667,900\n47517.6041782407,900\n47517.6041898148,8100\n47517.6042013889,900\n")]
    [InlineData("time,requests\n59:58.0,900\n59:59.0,900\n00:00.0,8100\n00:01.0,900\n")]
    [InlineData("ts,sum\n1900000002,8100\n1900000000,900\n1900000003,900\n1900000001,900\n")]
    [InlineData("time,name,rps\n0,/a,1\n0,Aggregated,900\n1,/a,1\n1,Aggregated,900\n2,Aggregated,8100\n3,Aggregated,900\n")]
    [InlineData("requests ms-office,time us-east-1\n900,0\n900,1\n8100,2\n900,3\n")]
    [InlineData("s-1,t\n900,0\n900,1\n8100,2\n900,3\n")]
    [InlineData("#group,false,true,false,false\n,table,_start,_time,_value\n,0,2032-05-01T09:00:00Z,2032-05-01T09:00:00Z,900\n"
        + ",0,2032-05-01T09:00:00Z,2032-05-01T09:00:01Z,900\n,0,2032-05-01T09:00:00Z,2032-05-01T09:00:02Z,8100\n"
        + ",0,2032-05-01T09:00:00Z,2032-05-01T09:00:03Z,900\n")]
    [InlineData("height,time,txs\n7,1900000000,55\n8,1900000002,1800\n9,1900000003,8000\n10,1900000003,100\n11,1900000004,900\n")]
    [InlineData("block,time,txs\n10,1900000004,900\n9,1900000003,8100\n8,1900000002,1800\nn/a,1900000000,55\n")]
    [InlineData("number,time,transactions\n1,0,900\n2,1,900\n3,2,8100\n4,3,900\n")]
    [InlineData("time  requests\n0  900\n1  900\n2 8100\n3  900\n")]
    public void An_ordinary_file_gives_its_load_without_a_word(string text)
    {
        Assert.Equal([900, 900, 8100, 900], Read(text).Rates);
        Assert.Empty(_warnings.Warnings);
    }

    [Theory]
    [InlineData("time,requests,transactions\n0,5,1\n1,1,9\n", 5, "column: requests")]
    [InlineData("time,error_rate\n0,5\n1,1\n", 5, "column: error_rate")]
    [InlineData("time,requests\n0,10\n1,20\n2,30\n3,40\n", 10, "values: counts` or `values: counter")]
    [InlineData("time,requests\n0,90000\n1,90020\n2,90030\n3,90040\n", 20, "values: counter` or `values: counts")]
    [InlineData("time\trate\n0\t8,125\n1\t200\n", 8.125, "decimalMark: comma")]
    [InlineData("day,rate\n01/02/2031,5\n02/02/2031,1\n", 5, "dates: day-first")]
    public void An_open_choice_is_named_with_its_key(string text, double first, string key)
    {
        Assert.Equal(first, Read(text).Rates[0]);
        Assert.Matches($"^load.csv: .* `{key}`", Assert.Single(_warnings.Warnings).Text);
    }

    [Theory]
    [InlineData("950 K", 950e3)]
    [InlineData("1.20 Mil", 1.2e6)]
    [InlineData("1.250 Mil", 1.25e6)]
    [InlineData("0.5 Bil", 5e8)]
    [InlineData("1.2 Mio.", 1.2e6)]
    [InlineData("1.20M req/s", 1.2e6)]
    [InlineData("0.25B ops/s", 2.5e8)]
    [InlineData("12 kops/s", 12e3)]
    [InlineData("7 msg/s", 7)]
    [InlineData("7 TPS", 7)]
    [InlineData("1.2K req/min", 20)]
    public void A_rate_may_be_written_as_a_dashboard_shows_it(string cell, double rate)
    {
        Assert.Equal([rate, rate, 800e3], Read($"Time,web,errors\n0,{cell},0\n1,{cell},0\n2,800 K,0\n").Rates);
        Assert.DoesNotContain(_warnings.Warnings, warning => warning.Text.Contains("decimalMark", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("5 B")]
    [InlineData("5 B/s")]
    [InlineData("5 MB/s")]
    [InlineData("5 kbps")]
    [InlineData("5 ms")]
    [InlineData("5 m")]
    public void A_size_or_a_time_is_no_load(string cell) =>
        Assert.Contains("a number was expected", Assert.Throws<TableException>(() => Read($"time,tps\n0,1\n1,{cell}\n")).Message);

    [Theory]
    [InlineData("Time,10.1.0.1:80,10.1.0.2:80\n0,10,20\n1,0,90\n2,25,5\n")]
    [InlineData("Time,10.1.0.1,10.1.0.2\n0,10,20\n1,0,90\n2,25,5\n")]
    [InlineData("time,node-1,node-2,errors,total\n0,10,20,1,30\n1,0,90,7,90\n2,25,5,0,30\n")]
    [InlineData("time,old pod,new pod,empty\n0,30,,\n1,40,50,\n2,,30,\n")]
    [InlineData("time,instance,tps\n0,a,10\n0,b,20\n1,a,0\n1,b,90\n2,a,25\n2,b,5\n")]
    [InlineData("time,instance,tps\n0,a,10\n1,a,0\n2,a,25\n0,b,20\n1,b,90\n2,b,5\n")]
    [InlineData("time,a_total,b_total,c_total\n0,7,5000,9000\n1,7,5010,9020\n2,7,5060,40\n3,7,5070,60\n")]
    public void The_loads_of_nodes_can_be_added(string text)
    {
        Assert.Equal([30, 90, 30], Read(text, isSum: true).Rates);
        Assert.Empty(_warnings.Warnings);
    }

    [Fact]
    public void A_text_in_their_names_chooses_the_columns_to_add() => Assert.Equal(
        "load.csv: 2 rows of column `web-1 + Web-2` as counts of 2 series, 1 s apart; 3 to 7/s",
        $"{LoadTrace.Read("time,web-1,db,Web-2\n0,1,50,2\n1,3,50,4\n", Source with { Column = "web" }, isSum: true).For(default).Reading}");

    [Theory]
    [InlineData("time,a,b\n0,1,2\n1,2,1\n")]
    [InlineData("time,pod,tps\n0,a,1\n0,b,2\n1,a,2\n1,b,1\n")]
    public void The_refusal_of_several_series_names_the_way_to_add_them(string text) =>
        Assert.Contains("sum: true", Assert.Throws<TableException>(() => Read(text)).Message);

    [Fact]
    public void The_count_of_an_hour_may_exceed_the_highest_rate() =>
        Assert.Equal(1e6, Read("hour,requests\n0,3600000000\n1,1800000000\n").Rates[0]);

    [Fact]
    public void Days_of_seconds_are_averaged_over_the_shortest_step_that_fits()
    {
        string text = "time,tps\n" + string.Concat(Enumerable.Range(0, 100_001).Select(second => $"{second},{second % 3 * 10}\n"));
        SteppedLoad load = LoadTrace.Read(text, Source).For(Duration.FromSeconds(100_001));
        Assert.Equal((Duration.FromSeconds(3), 33_334, 10.0, 5.0), (load.Step, load.Rates.Count, load.Rates[0], load.Rates[^1]));
        Assert.EndsWith("averaged over 3 s", load.Reading.ReadAs, StringComparison.Ordinal);
    }

    [Fact]
    public void Keys_settle_each_choice()
    {
        SteppedLoad trace = LoadTrace.Read("day\trate\ttps\n01/02/2031\t1\t100\n02/02/2031\t9\t8,125\n",
            Source with { Column = "TPS", DecimalMark = '.' }, LoadValues.Counter, isDayFirst: false).For(Duration.Zero);
        Assert.Equal(8025 / (31 * 86_400.0), trace.Rates[0], 8);
        Assert.Empty(_warnings.Warnings);
    }

    [Theory]
    [InlineData("time,requests\n0,900\n1,8,100\n", 3, "more cells than the header: 3 and 2")]
    [InlineData("time,requests,note\n0,900,\n1,8,100,\n2,900,\n", 3, "more cells than the header: 4 and 3")]
    [InlineData("time,requests\n14:30:00,1\n14:30:01,1\n14:30:01,2\n14:30:02,1\n", 4, "sort the lines")]
    [InlineData("time,requests\n0,\"1\n1,2\n", 2, "not closed")]
    [InlineData("time,requests\n0,1\n1,#DIV/0!\n", 3, "a number was expected")]
    [InlineData("time,requests\n0,1\n1,12,34.5\n", 3, "more cells")]
    [InlineData("time,instance,x_total\n0,a,5\n7,b,900\n15,a,6\n22,b,950\n", 1, "several series, such as `a`, `b`")]
    [InlineData("timeStamp,elapsed,responseCode,Connect\n1900000000000,5,200,1\n", 1, "a row for each request")]
    [InlineData("PK\u0003\u0004", 1, "save a workbook as CSV")]
    public void A_file_that_would_be_misread_is_refused(string text, int line, string says)
    {
        TableError error = Assert.Single(Assert.Throws<TableException>(() => Read(text)).Errors);
        Assert.Equal(line, error.Line);
        Assert.Contains(says, error.Message);
    }

    [Theory]
    [InlineData("query,scope,time,value\nq,a,0,10\nq,a,1,70\nq,b,0,20\nq,b,1,5\n", "scope")]
    [InlineData("host,time,value\na,0,10\na,1,70\nb,0,20\nb,1,5\n", "host")]
    [InlineData("time,shard,requests\n0,1,10\n0,2,20\n1,1,70\n1,2,5\n", "shard")]
    [InlineData("zone,verb,time,value\nx,get,0,10\nx,put,0,15\ny,get,0,5\nx,get,1,70\nx,put,1,3\ny,get,1,2\n", "zone")]
    public void Series_are_told_apart_by_any_column_and_added_only_on_request(string text, string column)
    {
        Assert.Equal([30, 75], Read(text, isSum: true).Rates);
        Assert.Contains($"in the column `{column}`; add them with `sum: true`", Assert.Throws<TableException>(() => Read(text)).Message);
    }

    [Theory]
    [InlineData("\n", TableLines.LinesMax + 1, "at most 2000000 are allowed")]
    [InlineData("1,", TableLines.ColumnsMax, "at most 2000 are allowed")]
    [InlineData("1,1,1,1\n", (TableLines.CellsMax / 4) + 1, "more than 5000000 cells")]
    [InlineData("x", TableLines.CellBytesMax + 1, "at most 32767 are allowed")]
    public void A_file_beyond_a_limit_is_refused_with_that_limit(string piece, int times, string says) =>
        Assert.Contains(says, Assert.Throws<TableException>(() => Read(string.Concat(Enumerable.Repeat(piece, times)))).Message);

    private TableSource Source => new("load.csv", "workload.arrival", _warnings);

    private SteppedLoad Read(string text, bool isSum = false) => LoadTrace.Read(text, Source, isSum: isSum).For(Duration.Zero);
}
