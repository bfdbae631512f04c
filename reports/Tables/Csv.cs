using System.Globalization;
using Aurigraph.Units;
using CsvHelper;

namespace Aurigraph.Reports.Tables;

/// <summary>Writes every CSV file. A file without rows still has its header, and a missing figure is an empty cell. A text that a
/// spreadsheet would run as a formula gets an apostrophe before it.</summary>
public static class Csv
{
    /// <summary>The file as text.</summary>
    /// <param name="columns">The header.</param>
    /// <param name="rows">Cells are texts, numbers, truth values or null.</param>
    /// <param name="decimals">The most decimals of a number.</param>
    /// <exception cref="ArgumentException">A cell has another type.</exception>
    public static string Text(IEnumerable<string> columns, IEnumerable<object?[]> rows, int decimals = 16)
    {
        // Numbers have no exponent, because some spreadsheets cannot read 1E-05.
        string format = "0." + new string('#', decimals);
        using StringWriter text = new(CultureInfo.InvariantCulture) { NewLine = "\n" };
        using (var csv = CsvWriter.Create(text, CsvWriterOptions.Default with { NewLine = "\n" }, leaveOpen: true))
        {
            foreach (object?[] row in rows.Prepend([.. columns]))
                csv.WriteRecord((string[])[.. row.Select(cell => Cell(cell, format))]);
        }
        return text.ToString();
    }

    private static string Cell(object? cell, string format) => cell switch
    {
        null => "",
        bool truth => truth ? "true" : "false",
        double number => double.IsFinite(number) ? number.ToString(format, CultureInfo.InvariantCulture) : "",
        int or long or ulong => ((IFormattable)cell).ToString(null, CultureInfo.InvariantCulture),
        string text => (IsFormula(text) ? "'" : "") + PrintableText.Of(text),
        _ => throw new ArgumentException($"A cell of a CSV file cannot be a {cell.GetType().Name}.", nameof(cell)),
    };

    // Spreadsheets may drop the spaces before a formula. A text that is a negative number is no formula.
    private static bool IsFormula(string text) => text is ['\t' or '\r', ..]
        || (PrintableText.Of(text).TrimStart() is ['=' or '+' or '-' or '@', ..] && !IsNegativeNumber(text));

    private static bool IsNegativeNumber(string text) => text is ['-', >= '0' and <= '9', ..]
        && double.TryParse(text.AsSpan(1), NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out _);
}
