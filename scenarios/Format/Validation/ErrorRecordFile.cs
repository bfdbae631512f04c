using System.Globalization;
using Aurigraph.Measurement.Accuracy;
using Aurigraph.Scenarios.Tables;

namespace Aurigraph.Scenarios.Validation;

/// <summary>Reads the file with the recorded prediction errors of each table, in percent.</summary>
public static class ErrorRecordFile
{
    /// <summary>Name of the file.</summary>
    public const string Name = "recorded.csv";

    private const string Head = "table,use,rows,meanAbsolute,bias,worst";
    private const string Remedy = "record the errors again with `--record`";

    private static readonly string[] Columns = Head.Split(',');

    /// <summary>The name of a use in files.</summary>
    public static string Word(RowUse use) => use switch { RowUse.Fitted => "fitted", RowUse.HeldOut => "held-out", _ => "compared" };

    /// <summary>Reads the file and adds its errors to <paramref name="errors"/>.</summary>
    internal static IReadOnlyList<RecordedError> Read(string file, List<ScenarioError> errors)
    {
        List<RecordedError> recorded = [];
        if (PartFiles.ReadFile(file, out string? error) is not { } text)
        {
            errors.Add(new ScenarioError(file, 0, 0, "", error!));
            return recorded;
        }
        try
        {
            var table = Table.Read(text, Columns);
            int[] at = [.. Columns.Select(table.IndexOf)];
            if (at.Contains(-1))
                throw new TableException(table.Start.Error($"the header `{Head}` was expected"));
            var form = NumberForm.OfMixed(table, at[3..].SelectMany(table.Column));
            double? Share(Cell cell) => form.TryRead(cell, out double percent, out string unit) && unit is "" or "%" ? percent / 100 : null;
            recorded.AddRange(table.Rows.Select(row => Use(row[at[1]].Text) is { } use
                && int.TryParse(row[at[2]].Text, NumberStyles.None, CultureInfo.InvariantCulture, out int rows)
                && Share(row[at[3]]) is { } mean && Share(row[at[4]]) is { } bias && Share(row[at[5]]) is { } worst
                ? new RecordedError(row[at[0]].Text, use, rows, mean, bias, worst)
                : throw new TableException(
                    row[0].Error("a table, `fitted` or `held-out`, a number of rows and three percentages were expected"))));
        }
        catch (TableException problem)
        {
            errors.AddRange(problem.Errors.Select(e => new ScenarioError(file, e.Line, e.Column, "", $"{e.Message}; {Remedy}")));
        }
        return recorded;
    }

    private static RowUse? Use(string word) => word switch { "fitted" => RowUse.Fitted, "held-out" => RowUse.HeldOut, _ => null };
}
