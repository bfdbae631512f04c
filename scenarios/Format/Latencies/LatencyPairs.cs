using Aurigraph.Scenarios.Tables;

namespace Aurigraph.Scenarios.Latencies;

/// <summary>Reads latencies from a list with a pair of regions per row. The header names the columns, in any order. A pair that is listed
/// in one direction only has the same latency in the other.</summary>
/// <example><code>
/// from,to,min,avg,max
/// eu,us,41.2,42.0,47.9
/// </code></example>
internal static class LatencyPairs
{
    private static readonly string[] FromWords = ["from", "source", "src", "origin"];
    private static readonly string[] ToWords = ["to", "destination", "dest", "dst", "target"];

    /// <summary>The columns with the two regions; null if the table is no list of pairs.</summary>
    public static (int From, int To)? Ends(Table table)
    {
        int[] columns = [.. Enumerable.Range(0, table.Width)];
        int Named(string[] words, string[] not) => columns.Where(i => table.HeadingOf(i) is var name && name.Has(words) && !name.Has(not))
            .OrderBy(i => !table.HeadingOf(i).Has("region")).ThenBy(table.HasValues).FirstOrDefault(-1);
        (int from, int to) = (Named(FromWords, ToWords), Named(ToWords, FromWords));
        if (from >= 0 && to >= 0)
            return (from, to);
        // A matrix has names in its first column only.
        int[] names = [.. columns.Where(i => table.Rows.Take(20).All(row => row[i].Text.Any(char.IsLetter) && !TableHead.IsValue(row[i])))];
        return table.Rows.Count > 0 && names.Length >= 2 && columns.Any(table.HasValues)
            && !table.Rows.Take(20).Any(row => table.IndexOf(row[0].Text) > 0) ? (names[0], names[1]) : null;
    }

    /// <summary>Reads the list.</summary>
    /// <exception cref="TableException">It has errors.</exception>
    public static MeasuredLatencies Read(Table table, LatencySource stated, (int From, int To) ends)
    {
        int[] others = [.. Enumerable.Range(0, table.Width).Where(i => i != ends.From && i != ends.To)];
        if (table.Rows.Count == 0)
            throw new TableException(table.Start.Error("the list has no pair; write one in each row below the header"));
        MeasuredLatencies.CheckCount(table, table.Rows.Count);
        int column = LatencyColumn.Find(table, stated.Source, others), unit = table.IndexOf("unit");
        var scale = new LatencyScale(table, stated, column, table.Column(column));
        List<TableError> errors = [];
        Dictionary<(string From, string To), int> lines = [];
        List<(string From, string To, Row Row)> pairs = [];
        foreach (Row row in table.Rows)
        {
            (string from, string to) = (PlaceName.Of(row[ends.From].Text), PlaceName.Of(row[ends.To].Text));
            if (row.Cells.Count <= Math.Max(column, Math.Max(ends.From, ends.To)))
                errors.Add(row.Cells[^1].Error($"the row has {row.Cells.Count} cells, which is too few for the header"));
            else if (from.Length == 0 || to.Length == 0)
                errors.Add(row[from.Length == 0 ? ends.From : ends.To].Error("the name of the region is missing; use letters from a to z"));
            else if (!lines.TryAdd((from, to), row.Line))
                errors.Add(row[0].Error($"the latency from {from} to {to} is already in line {lines[(from, to)]}; keep one of them"));
            else if (!row[column].IsMissing)
                pairs.Add((from, to, row));
        }
        List<MeasuredLink> links = [.. pairs.SelectMany(pair => MeasuredLatencies.Both(pair.From, pair.To,
            scale.Read(pair.Row[column], pair.Row[unit].Text), isSymmetric: !lines.ContainsKey((pair.To, pair.From))))];
        return new MeasuredLatencies(links, scale.Finish(table, table.NameOf(column), errors));
    }
}
