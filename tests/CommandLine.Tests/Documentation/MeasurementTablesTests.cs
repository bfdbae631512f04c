namespace Aurigraph.CommandLine.Tests.Documentation;

/// <summary>The page of measurements shows the results that <c>.ci/measure</c> has saved.</summary>
[Collection(nameof(ReferencePage))]
public sealed class MeasurementTablesTests
{
    private static readonly ReferencePage Page = new("tests/Benchmarks/measurements.md");

    private static readonly Row[] Rows =
    [
        .. File.ReadLines(RepositoryFolder.PathOf("tests/Benchmarks/results.tsv")).Select(line => line.Split('\t'))
            .Select(fields => new Row(Name: fields[0], Release: fields[1], Machine: fields[2], Cells: fields[3..])),
    ];

    [Fact]
    public void Each_saved_measurement_is_a_table_of_the_page()
    {
        Assert.NotEmpty(Rows);
        Assert.All(Rows.GroupBy(row => row.Name), table => Page.HasPart(table.Key, LinesOf([.. table.Select(row => row.Cells)])));
    }

    [Fact]
    public void The_page_names_the_one_release_and_machine_of_its_tables()
    {
        (string Release, string Machine)[] origins = [.. Rows.Select(row => (row.Release, row.Machine)).Distinct()];

        Assert.True(origins.Length == 1, "The tables come from several releases or machines. Run .ci/measure without names.");
        Page.HasPart("origin", [$"These results are from release {origins[0].Release}, on {origins[0].Machine}."]);
    }

    /// <summary>The first row is the header. A column whose cells all start with a digit is aligned to the right.</summary>
    private static IEnumerable<string> LinesOf(string[][] table)
    {
        bool IsNumeric(int column) => table.Skip(1).All(cells => cells[column] is [>= '0' and <= '9', ..]);
        string[] rule = [.. table[0].Select((_, column) => IsNumeric(column) ? "---:" : "---")];
        string[][] lines = [table[0], rule, .. table[1..]];
        return lines.Select(cells => $"| {string.Join(" | ", cells)} |");
    }

    private sealed record Row(string Name, string Release, string Machine, string[] Cells);
}
