using Aurigraph.Scenarios.Tables;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Traces;

/// <summary>Keeps tables with several series, or with a row for each request, from being read as one load.</summary>
internal static class TraceSeries
{
    private static readonly string[] Labels = ["series", "metric", "name", "label", "instance", "pod", "host", "node", "job"];

    /// <summary>The table itself, or its rows that sum up all series.</summary>
    /// <param name="table">The table.</param>
    /// <param name="isSum">Whether several series are to be added.</param>
    /// <exception cref="TableException">The table is not one load.</exception>
    public static Table One(Table table, bool isSum)
    {
        int[] columns = [.. Enumerable.Range(0, table.Width)];
        if (columns.Any(i => table.HeadingOf(i).Says("response code")) && columns.Any(i => table.HeadingOf(i).Has("elapsed")))
            throw new TableException(table.Start.Error("the file has a row for each request; export the number of requests per second"));
        foreach (int column in LabelColumns(table))
        {
            string[] names = [.. table.Rows.Take(1_000).Select(row => row[column].Text)];
            // A label that changes once, as after a failover, does not make two series.
            if (names.Zip(names.Skip(1)).Count(n => n.First != n.Second) < names.Distinct().Count())
                continue;
            return names.FirstOrDefault(name => name.ToLowerInvariant() is "aggregated" or "total" or "all") is { } sum
                ? table.Where(row => row[column].Text == sum)
                : isSum ? table : throw new TableException(table.Header![column].Error(
                    $"the file has several series, such as {NearestName.List(names.Distinct().Take(3).Select(Yaml.ScalarNode.Shorten))}; "
                    + "add them with `sum: true`, or export the one that is the load"));
        }
        return table;
    }

    /// <summary>The indexes of the rows of each series.</summary>
    public static IEnumerable<int[]> Split(Table table)
    {
        int[] labels = [.. LabelColumns(table)];
        return Enumerable.Range(0, table.Rows.Count)
            .GroupBy(row => string.Join('\n', labels.Select(i => table.Rows[row][i].Text)), StringComparer.Ordinal)
            .Select(rows => rows.ToArray());
    }

    private static IEnumerable<int> LabelColumns(Table table) => Enumerable.Range(0, table.Width).Where(i =>
        table.HeadingOf(i) is { Words.Count: <= 2 } name && name.Has(Labels)
        && !table.Rows.Select(row => row[i]).Where(cell => !cell.IsMissing).Take(1).All(TableHead.IsValue) && !table.HasValues(i));
}
