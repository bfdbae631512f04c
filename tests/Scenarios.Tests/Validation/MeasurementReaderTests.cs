using Aurigraph.Measurement.Accuracy;
using Aurigraph.Scenarios.Validation;

namespace Aurigraph.Scenarios.Tests.Validation;

public sealed class MeasurementReaderTests : IDisposable
{
    private const string Head = "row,scenario,set,metric,measured,unit,use,readingError,source,note";
    private const string Good =
        "a,s.yaml,seed=2; warmup=1s,throughput.committedTps,1.5,K/s,held-out,2%,\"a paper, 2014\",\"says \"\"hello\"\"\"";

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void A_row_has_its_figure_in_the_unit_of_the_metric()
    {
        MeasurementReading reading = Read(Head, Good);
        Assert.Empty(reading.Errors);
        MeasurementRow row = Assert.Single(Assert.Single(reading.Tables).Rows);
        MeasuredRow measured = row.Measurement;
        Assert.Equal(("table", "a", 1500.0, "/s", RowUse.HeldOut, 0.02),
            (measured.Table, measured.Id, measured.Measured, measured.Unit, measured.Use, measured.ReadingError));
        Assert.Equal(("a paper, 2014", "says \"hello\""), (measured.Source, measured.Note));
        Assert.Equal(["seed=2", "warmup=1s"], measured.Set);
        Assert.Equal((_folder["s.yaml"], 2), (row.ScenarioFile, row.Line));
    }

    [Theory]
    [InlineData("row,scenario,metric,measured,use,source", "a,s.yaml,finality.p50,1,held-out,x", 1, 1, "unit",
        "the column `unit` is missing")]
    [InlineData("row,scenario,metrc,measured,unit,use,source", "a,s.yaml,finality.p50,1,ms,held-out,x", 1, 14, "metrc",
        "did you mean `metric`?")]
    [InlineData(Head, "a,s.yaml,,finality.p50,fast,ms,held-out,,x,", 2, 24, "measured", "a plain number above 0 was expected")]
    [InlineData(Head, "a,s.yaml,,finality.p50,-1,ms,held-out,,x,", 2, 24, "measured", "a plain number above 0 was expected")]
    [InlineData(Head, "a,s.yaml,,finality.p50,0,ms,held-out,,x,", 2, 24, "measured", "a plain number above 0 was expected")]
    [InlineData(Head, "a,s.yaml,,finalty.p50,1,ms,held-out,,x,", 2, 11, "metric", "did you mean `finality.p50`?")]
    [InlineData(Head, "a,elections,,p101,1,ms,held-out,,x,", 2, 14, "metric", "is not a metric of the election study")]
    [InlineData(Head, "a,s.yaml,,finality.p50,1,MB,held-out,,x,", 2, 26, "unit", "`MB` does not fit `finality.p50`")]
    [InlineData(Head, "a,s.yaml,,throughput.committedTps,1,,held-out,,x,", 2, 37, "unit", "write `/s`")]
    [InlineData(Head, "a,s.yaml,,finality.p50,1,ms,helt-out,,x,", 2, 29, "use", "did you mean `held-out`?")]
    [InlineData(Head, "a,s.yaml,,finality.p50,1,ms,held-out,120%,x,", 2, 38, "readingError", "a share below 100% was expected")]
    [InlineData(Head, "a,s.yaml,,finality.p50,1,ms,held-out,,,", 2, 39, "source", "state where the measurement was published")]
    [InlineData(Head, "a,,,finality.p50,1,ms,held-out,,x,", 2, 3, "scenario", "write a path relative to the folder of this file")]
    [InlineData(Head, "a,s.yaml,finality.p50,1", 2, 1, "", "the row has 4 cells and the first line names 10 columns")]
    [InlineData(Head, "a,s.yaml,,finality.p50,\"1,500\",ms,held-out,,x,", 2, 24, "", "`1,500` may be 1500 or 1.500")]
    [InlineData(Head, "a,s.yaml,,finality.p50,1,ms,held-out,,\"a paper, 2014,", 2, 39, "",
        "the quote at the start of the cell is not closed")]
    [InlineData(Head, "a,s.yaml,,finality.p50,1,ms,held-out,,\"a paper\" 2014,", 2, 39, "", "text follows the closing quote")]
    public void Errors_are_reported_with_file_line_column_and_remedy(string head, string row, int line, int column,
        string path, string message)
    {
        MeasurementReading reading = Read(head, row);
        // A misspelt column is also a missing one; the first error gives its position.
        ScenarioError error = reading.Errors[0];
        Assert.Equal((_folder["table.csv"], line, column, path), (error.File, error.Line, error.Column, error.Path));
        Assert.Contains(message, error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("\uFEFF", "\r\n", "")]
    [InlineData("", "\n", "\"")]
    public void Byte_order_mark_line_ends_and_quotes_do_not_matter(string mark, string lineEnd, string quote)
    {
        string line = string.Join(',', Head.Split(',').Select(c => quote + c + quote));
        _folder.Write("table.csv", mark + line + lineEnd + Good + lineEnd);
        MeasurementReading reading = MeasurementReader.Read(_folder[""]);
        Assert.Empty(reading.Errors);
        Assert.Equal("a paper, 2014", Assert.Single(Assert.Single(reading.Tables).Rows).Measurement.Source);
    }

    [Theory]
    [InlineData("Row;Scenario;Metric;Measured;Unit;Use;Source\r\n=a;s.yaml;finality.p50;9,5;ms;held-out;own notes\r\n;;;;;;")]
    [InlineData("Office\nrow\tscenario\tmetric\tmeasured\tunit\tuse\tsource\twho\t\n"
        + "'=a\ts.yaml\tfinality.p50\t9 500\t\u00b5s\tHeld out\tx\ty")]
    [InlineData("# 2031\nsource,use,unit,measured,metric,scenario,row\n\"two\nlines\",held-out,sec,9.5E-03,finality.p50,s.yaml,=a")]
    public void A_table_is_read_as_a_spreadsheet_saves_it(string text)
    {
        MeasurementReading reading = Read(text);
        Assert.Empty(reading.Errors);
        MeasuredRow row = Assert.Single(Assert.Single(reading.Tables).Rows).Measurement;
        Assert.Equal(("=a", 9.5, "ms", RowUse.HeldOut), (row.Id, row.Measured, row.Unit, row.Use));
    }

    [Fact]
    public void A_misspelt_column_is_reported_once()
    {
        ScenarioError error =
            Assert.Single(Read("row,scenario,metrik,measured,unit,use,source", "a,s.yaml,finality.p50,1,ms,held-out,x").Errors);
        Assert.Contains("did you mean `metric`?", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Two_rows_with_the_same_name_are_rejected() =>
        Assert.Contains("is the name of another row", Assert.Single(Read(Head, Good, Good).Errors).Message, StringComparison.Ordinal);

    [Fact]
    public void A_folder_without_a_table_is_rejected_with_the_expected_columns()
    {
        Assert.Contains("there is no such folder", Assert.Single(MeasurementReader.Read(_folder["none"]).Errors).Message,
            StringComparison.Ordinal);
        _folder.Write("notes.txt", "nothing");
        Assert.Contains("`measured`", Assert.Single(MeasurementReader.Read(_folder[""]).Errors).Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_record_reads_back_with_a_precision_of_a_hundredth_of_a_percent()
    {
        _folder.Write(ErrorRecordFile.Name,
            Studies.Accuracy.LedgerTables.Recorded([new ErrorSummary("table", RowUse.HeldOut, 13, 0.12346, -0.05, 0.3, "a")]));
        MeasurementReading reading = Read(Head, Good);
        Assert.Empty(reading.Errors);
        Assert.Equal(new RecordedError("table", RowUse.HeldOut, 13, 0.1235, -0.05, 0.3), Assert.Single(reading.Recorded));
    }

    [Fact]
    public void An_invalid_record_is_reported_with_its_position()
    {
        _folder.Write(ErrorRecordFile.Name, "table,use,rows,meanAbsolute,bias,worst\nt,held-out,many,1,1,1\n");
        ScenarioError error = Assert.Single(Read(Head, Good).Errors);
        Assert.Equal((2, 1), (error.Line, error.Column));
        Assert.Contains("`--record`", error.Message, StringComparison.Ordinal);
    }

    private MeasurementReading Read(params string[] lines)
    {
        _folder.Write("table.csv", string.Join('\n', lines) + "\n");
        return MeasurementReader.Read(_folder[""]);
    }
}
