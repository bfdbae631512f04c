using CsvHelper;

namespace Aurigraph.Reports.Tables;

/// <summary>Splits the text of a CSV file into cells.</summary>
public static class CsvRows
{
    /// <summary>The rows with their line numbers from 1, and trimmed cells. Comments, empty rows and <c>sep=</c> are left out.</summary>
    /// <param name="text">The text.</param>
    /// <param name="separator">What separates cells.</param>
    /// <exception cref="InvalidDataException">The text is no CSV.</exception>
    public static IReadOnlyList<(int Line, string[] Cells)> Of(string text, char separator)
    {
        List<(int, string[])> rows = [];
        try
        {
            using var csv = CsvReader.FromText(text, CsvReaderOptions.Default with
            {
                Separator = separator, HasHeader = false, CommentPrefix = '#', TrimWhitespace = true, TrackLineNumbers = true,
            });
            while (csv.Read())
            {
                string[] cells = [.. Enumerable.Range(0, csv.FieldCount).Select(i => csv.GetString(i))];
                if (cells.Any(c => c.Length > 0) && !cells[0].StartsWith("sep=", StringComparison.Ordinal))
                    rows.Add(((int)csv.LineNumber, cells));
            }
        }
        catch (CsvFormatException problem)
        {
            throw new InvalidDataException(problem.Message, problem);
        }
        return rows;
    }
}
