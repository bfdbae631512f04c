using System.Text;
using Aurigraph.Units;
using Spectre.Console;

namespace Aurigraph.Reports.Text;

/// <summary>Lays out a table as plain lines. Columns are separated by two or more spaces. There are no borders and no colours, and nothing
/// is cut off or wrapped, so that other programs can read the lines.</summary>
public static class TextTable
{
    private const int Gap = 2;

    /// <summary>Returns the lines, without line feeds.</summary>
    /// <param name="columns">One character per column: <c>l</c> aligns it to the left, <c>r</c> to the right.</param>
    /// <param name="rows">The cells of each row, the headings first if there are any.</param>
    /// <param name="indent">Number of spaces before each line.</param>
    public static IReadOnlyList<string> Lines(string columns, IEnumerable<IReadOnlyList<string>> rows, int indent = 0)
    {
        ArgumentNullException.ThrowIfNull(columns);
        ArgumentNullException.ThrowIfNull(rows);
        // Not Spectre's table: it takes more than a second for 10,000 rows.
        List<string[]> table = [.. rows.Select(row => row.Select(PrintableText.Of).ToArray())];
        int[] widths = new int[columns.Length];
        foreach (string[] row in table)
        {
            for (int i = 0; i < row.Length; i++)
                widths[i] = Math.Max(widths[i], Width(row[i]));
        }
        List<string> lines = [];
        StringBuilder line = new();
        foreach (string[] row in table)
        {
            line.Clear().Append(' ', indent);
            for (int i = 0; i < row.Length; i++)
            {
                int spare = widths[i] - Width(row[i]), before = columns[i] == 'r' ? spare : 0;
                line.Append(' ', before).Append(row[i]).Append(' ', spare - before + Gap);
            }
            lines.Add(line.ToString().TrimEnd());
        }
        return lines;
    }

    private static int Width(string cell) => Ascii.IsValid(cell) ? cell.Length : cell.GetCellWidth();
}
