using Aurigraph.Scenarios.Tables;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Latencies;

/// <summary>Reads latencies from a matrix. The header and the first column name the regions. A cell has the latency from the region of its
/// row to the region of its column. The first cell of the header may name the unit and say that the latencies are round trips. If all
/// cells on one side of the diagonal are empty or left out, the matrix is symmetric.</summary>
/// <example><code>
/// from/to,eu,us
/// eu,0.4,42
/// us,44,0.5
/// </code></example>
internal static class LatencyMatrix
{
    /// <summary>Largest number of regions.</summary>
    public const int RegionsMax = 1_000;

    /// <summary>Reads the matrix.</summary>
    /// <exception cref="TableException">It has errors.</exception>
    public static MeasuredLatencies Read(Table table, LatencySource stated)
    {
        Row header = table.Header ?? table.Rows[0];
        Row[] body = [.. table.Rows.Skip(table.Header is null ? 1 : 0)];
        int width = header.Extent;
        while (width > 2 && IsRemark(header[width - 1], body, width - 1))
            width--;
        Cell[] heads = [.. header.Cells.Take(width).Skip(1)];
        if (heads.Length is 0 or > RegionsMax || body.Length > RegionsMax || stated.Source.Column is not null)
        {
            throw new TableException(header[0].Error(heads.Length == 0 ? "the header names no region; write one such as `from/to,eu,us`"
                : stated.Source.Column is not null ? "the file is a matrix, which has no column to choose; remove `column`"
                : $"there are {Math.Max(heads.Length, body.Length)} regions, but at most {RegionsMax} are allowed"));
        }
        TableException.ThrowIfAny([.. NameErrors(heads)]);
        Cell[] cells = [.. body.SelectMany(row => row.Cells.Take(width).Skip(1)).Where(cell => !cell.IsMissing)];
        MeasuredLatencies.CheckCount(table, cells.Length);
        string[] regions = [.. heads.Select(head => PlaceName.Of(head.Text))], names = [.. body.Select(row => PlaceName.Of(row[0].Text))];
        int[] places = [.. names.Select(name => Array.IndexOf(regions, name))];
        bool HasCells(int side) =>
            body.Where((row, i) => regions.Where((_, j) => Math.Sign(j - places[i]) == side && !row[j + 1].IsMissing).Any()).Any();
        (bool isAbove, bool isBelow) = (HasCells(1), HasCells(-1));
        List<TableError> errors =
        [
            .. NameErrors(body.Select(row => row[0])),
            .. body.Where((row, i) => places[i] < 0 && row[0].Text.Length > 0).Take(TableException.ErrorsMax).Select(row => row[0].Error(
                $"the region {row[0].Shown} is not in the header, which has {NearestName.List(regions.Take(30))}")),
            .. heads.Where((_, j) => !places.Contains(j))
                .Select(h => h.Error($"the region {h.Shown} has no row; add one, whose cells may be empty")),
            .. body.Where((row, i) => row.Cells.Count < width && (isAbove || row.Cells.Count <= places[i]) && row.Extent > 1)
                .Select(row => row.Cells[^1].Error($"the row has {row.Cells.Count} cells, but the header has {width}")),
        ];
        var scale = new LatencyScale(table, stated, 0, cells, isMatrix: true);
        List<MeasuredLink> links = [.. body.SelectMany((row, i) => regions.SelectMany((to, j) => row[j + 1].IsMissing ? []
            : MeasuredLatencies.Both(names[i], to, scale.Read(row[j + 1]), isSymmetric: isAbove != isBelow)))];
        if (table.HeadingOf(0).Says("to from"))
            links = [.. links.Select(link => link with { From = link.To, To = link.From })];
        return new MeasuredLatencies(links, scale.Finish(table, null, errors));
    }

    /// <summary>Whether a column has neither a row nor a latency.</summary>
    private static bool IsRemark(Cell head, Row[] body, int column) => body.Take(RegionsMax + 1).All(row =>
        (row[column].IsMissing || !TableHead.IsValue(row[column])) && !TableHead.IsSame(row[0].Text, head.Text))
        && body.Take(RegionsMax + 1).Any(row => !row[column].IsMissing);

    private static IEnumerable<TableError> NameErrors(IEnumerable<Cell> names)
    {
        var seen = new HashSet<string>(StringComparer.Ordinal);
        foreach (Cell name in names)
        {
            string region = PlaceName.Of(name.Text);
            if (name.Text.Length == 0)
                yield return name.Error("the name of the region is missing");
            else if (region.Length == 0)
                yield return name.Error($"{name.Shown} is not a region; use letters from a to z and digits");
            else if (region == "rest")
                yield return name.Error("`rest` is not a region; name each region");
            else if (!seen.Add(region))
                yield return name.Error($"the region {name.Shown} is named twice");
        }
    }
}
