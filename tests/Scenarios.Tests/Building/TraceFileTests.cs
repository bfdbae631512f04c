using Aurigraph.Experiment;
using CsCheck;

namespace Aurigraph.Scenarios.Tests.Building;

public sealed class TraceFileTests
{
    private const string Unsorted = "is out of order, or the time of two lines; sort the lines by time, and add up those of one time";
    private const string Remedy = "; write a header such as `time,requests`, then a line with a time and a number for each interval";

    [Fact]
    public void Rates_from_a_file_shape_the_load_and_are_part_of_the_resolved_scenario()
    {
        using TemporaryFolder folder = new();
        ScenarioReading reading = Read(folder, "\uFEFFsecond, rate\r\n0,100\n1,0\n\n2,250.5\n3,9\n");
        Assert.Empty(reading.Errors);
        Assert.Equal([100, 0, 250.5, 9], reading.Experiment!.Workload.Trace!);
        Assert.DoesNotContain(".csv", reading.ResolvedYaml, StringComparison.Ordinal);
        ScenarioReading again = ScenarioReader.ReadText(reading.ResolvedYaml, "resolved.yaml");
        Assert.Equal(ExperimentText.Of(reading.Experiment), ExperimentText.Of(again.Experiment));
    }

    [Theory]
    [InlineData("second,rate\n0,1\n1,1\n1,1\n2,5\n", "4:1", "`1` " + Unsorted)]
    [InlineData("second,rate\n0,1\n1,-4\n2,1\n", "3:3", "the load is -4; it must be from 0 to 1000000000")]
    [InlineData("second,rate\n0,1\n1,many\n2,1\n", "3:3", "`many` was found where a number was expected, such as 250")]
    [InlineData("ms\n0\n5\n", "1:1", "the trace has one column" + Remedy)]
    [InlineData("second,rate\n", "1:1", "the trace is empty" + Remedy)]
    [InlineData("", "1:1", "the trace is empty" + Remedy)]
    public void An_error_in_the_file_is_reported_at_its_position(string text, string place, string message)
    {
        using TemporaryFolder folder = new();
        ScenarioError error = Read(folder, text).Errors[0];
        Assert.Equal((folder["load.csv"], place, "workload.arrival.trace", message),
            (error.File, $"{error.Line}:{error.Column}", error.Path, error.Message));
    }

    [Fact]
    public void All_errors_are_reported_together_without_consequential_ones()
    {
        using TemporaryFolder folder = new();
        Assert.Equal([3, 5], Read(folder, "second,rate\n0,1\n1,x\n2,1\n3,y\n").Errors.Select(f => f.Line));
    }

    [Fact]
    [Trait("Category", "property")]
    public void Edited_files_are_read_or_refused_with_a_place()
    {
        const string Valid = "time,ok,total\n2031-01-02 03:04:58,9,10\n2031-01-02 03:04:59,8,20\n2031-01-02 03:05:00,7,60\n";
        string[] pieces = [",", ";", "\t", "\"", "\n", "\0", "-", ":", "Z", "+25:00", "9999", "1e308", "NaN", "second,rate\n", "0"];
        using TemporaryFolder folder = new();
        Gen.Select(Gen.Int[0, Valid.Length], Gen.Int[0, pieces.Length - 1].Array[0, 4], Gen.Int[0, 12]).Sample((at, added, cut) =>
        {
            string text = Valid[..at] + string.Concat(added.Select(p => pieces[p])) + Valid[Math.Min(Valid.Length, at + cut)..];
            ScenarioReading reading = Read(folder, text);
            Assert.Equal(reading.IsValid, reading.Errors.Count == 0);
            Assert.All(reading.Errors, e => Assert.True(e.Line >= 1 && e.Column >= 1));
        }, iter: 500, threads: 1);
    }

    [Fact]
    public void A_trace_may_be_longer_than_any_run() =>
        Assert.Equal(50_000, Rates("second,rate\n" + string.Concat(Enumerable.Range(0, 50_010).Select(s => $"{s},1\n"))).Count);

    [Theory]
    [InlineData("time,ok,total\n2031-01-02 03:04:58,9,10\n2031-01-02 03:04:59,8,20\n2031-01-02 03:05:00,7,60\n")]
    [InlineData("time;ok;total\r\n2031-01-02T03:04:58+02:00;9;10,0\r\n2031-01-02T01:04:59Z;8;20\r\n2031-01-02T01:05:00Z;7;60,0\r\n")]
    [InlineData("epoch\trequests\n1925003098\t10\n1925003099\t20\n1925003100\t60\n")]
    [InlineData("ts,count\n1925003098000,10\n1925003099000,20\n1925003100000,60\n")]
    [InlineData("elapsed,tps,p95\n0,10,5\n1,20,5\n2,60,5\n")]
    [InlineData("at,requests\n23:59:58,10\n23:59:59,20\n00:00:00,60\n")]
    [InlineData("2031-01-02 03:04:58,10\n2031-01-02 03:04:59,20\n2031-01-02 03:05:00,60\n")]
    [InlineData("time,count\n0,3\n0.5,7\n1,12\n1.5,8\n2,30\n2.5,30\n")]
    public void Times_of_any_form_and_the_column_named_like_a_load_give_the_shape(string trace) =>
        Assert.Equal([10, 20, 60], Rates(trace));

    [Fact]
    public void A_trace_of_days_covers_a_load_of_days_also_in_the_resolved_scenario()
    {
        using TemporaryFolder folder = new();
        string trace = "hour,requests\n" + string.Concat(Enumerable.Range(0, 72).Select(hour => $"{hour},{3_600 * (1 + (hour % 24))}\n"));
        ScenarioReading reading = Read(folder, trace, duration: "71h");
        Assert.Empty(reading.Errors);
        Workload workload = reading.Experiment!.Workload;
        Assert.Equal(3_600, workload.TraceStep.Seconds);
        Assert.Equal(Enumerable.Range(0, 72).Select(hour => 1.0 + (hour % 24)), workload.Trace!);
        Assert.Equal(ExperimentText.Of(reading.Experiment),
            ExperimentText.Of(ScenarioReader.ReadText(reading.ResolvedYaml, "resolved.yaml").Experiment));
        Assert.StartsWith("the trace ends after 259200s;", Assert.Single(Read(folder, trace, duration: "72h").Errors).Message);
    }

    [Fact]
    public void The_scenario_can_add_the_columns() => Assert.Equal([3, 7, 5], Rates("time,a,b\n0,1,2\n1,3,4\n2,5,0\n", ", sum: true"));

    [Fact]
    public void The_scenario_can_name_the_column() =>
        Assert.Equal([9, 8, 7], Rates("time,total,web shop\n0,1,9\n1,1,8\n2,1,7\n", ", column: Web Shop"));

    [Theory]
    [InlineData("requests", 2)]
    [InlineData("requests per second", 120)]
    public void Cells_are_counts_per_interval_unless_their_column_says_rate(string column, double first)
    {
        IReadOnlyList<double> rates = Rates($"minute,{column}\n0,120\n1,240\n");
        Assert.Equal(120, rates.Count);
        Assert.Equal((first, first, 2 * first), (rates[0], rates[59], rates[60]));
    }

    [Fact]
    public void A_gap_counts_as_no_load_with_a_warning()
    {
        using TemporaryFolder folder = new();
        ScenarioReading reading = Read(folder, "time,total\n0,5\n1,\n2,5\n5,5\n6,5\n");
        Assert.Equal([5, 0, 5, 0, 0, 5, 5], reading.Experiment!.Workload.Trace!);
        Assert.Contains(reading.Warnings, w => w == new ScenarioWarning(
            "workload.trace-gaps", "load.csv has no load for 3 intervals, the first at line 3: it counts as 0."));
    }

    [Theory]
    [InlineData("time,a,b\n0,1,2\n1,3,4\n2,3,4\n", "1:1", "none of the columns `time`, `a`, `b` is named like a load, such as `total`; " +
        "choose one with `arrival: { trace: load.csv, column: b }`, or add them with `arrival: { trace: load.csv, sum: true }`")]
    [InlineData("0,1,2\n1,3,4\n2,3,4\n", "1:1", "the file has 3 columns and no header; name them in its first line, such as `time,total`")]
    [InlineData("time,total\nnoon,1\none,2\ntwo,2\n", "2:1",
        "`noon` was found where a time was expected, such as `2031-05-06T07:08:00Z`, a Unix time, or the seconds since the start")]
    [InlineData("time,total\n1,1\n3,2\n2,2\n4,2\n", "4:1", "`2` " + Unsorted)]
    [InlineData("time,total\n0,many\n1,more\n", "2:3", "`many` was found where a number was expected, such as 250")]
    [InlineData("time,total\n0,-1\n", "2:3", "the load is -1; it must be from 0 to 1000000000")]
    [InlineData("time,total\n", "1:1", "the trace is empty" + Remedy)]
    public void A_form_that_cannot_be_read_is_one_error(string text, string place, string message)
    {
        using TemporaryFolder folder = new();
        ScenarioError error = Assert.Single(Read(folder, text).Errors);
        Assert.Equal((folder["load.csv"], place, message), (error.File, $"{error.Line}:{error.Column}", error.Message));
    }

    [Fact]
    public void An_unknown_column_is_reported_with_those_that_the_file_has()
    {
        using TemporaryFolder folder = new();
        ScenarioError error = Assert.Single(Read(folder, "second,rate\n0,1\n", ", column: total").Errors);
        Assert.Equal("there is no column `total`, which `column` names; the file has `second`, `rate`", error.Message);
    }

    [Fact]
    public void A_file_that_ends_before_the_load_is_reported_where_the_scenario_names_it()
    {
        using TemporaryFolder folder = new();
        ScenarioError error = Assert.Single(Read(folder, "second,rate\n0,1\n1,1\n").Errors);
        Assert.Equal("the trace ends after 2s; it must cover warmup and duration, 3s", error.Message);
        Assert.EndsWith("scenario.yaml", error.File, StringComparison.Ordinal);
    }

    [Fact]
    public void A_load_that_begins_after_the_run_says_when_it_begins()
    {
        using TemporaryFolder folder = new();
        ScenarioError error = Assert.Single(Read(folder, "second,rate\n0,0\n1,0\n2,0\n3,0\n4,7\n").Errors);
        Assert.EndsWith("Its load begins after 4s, so make `duration` longer", error.Message, StringComparison.Ordinal);
    }

    private static IReadOnlyList<double> Rates(string trace, string column = "")
    {
        using TemporaryFolder folder = new();
        ScenarioReading reading = Read(folder, trace, column);
        Assert.Empty(reading.Errors);
        return reading.Experiment!.Workload.Trace!;
    }

    private static ScenarioReading Read(TemporaryFolder folder, string trace, string column = "", string duration = "2s")
    {
        folder.Write("load.csv", trace);
        return ScenarioReader.Read(folder.Write("scenario.yaml", $$"""
            schema: aurigraph.sim/1
            name: traced
            warmup: 1s
            duration: {{duration}}
            deployment: option-b
            workload: { arrival: { trace: load.csv{{column}} }, stages: [ { rate: 1K/s, for: rest } ] }
            """));
    }
}
