using Aurigraph.Scenarios.Tables;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Traces;

/// <summary>Keeps tables with several series, or with a row for each request, from being read as one load.</summary>
internal static class TraceSeries
{
    private static readonly string[] Labels = ["series", "metric", "name", "label", "instance", "pod", "host", "node", "job"];

    /// <summary>The table itself, or its rows that sum up all series.</summary>
    /// <exception cref="TableException">The table is not one series.</exception>
    public static Table One(Table table)
    {
        int[] columns = [.. Enumerable.Range(0, table.Width)];
        if (columns.Any(i => table.HeadingOf(i).Says("response code")) && columns.Any(i => table.HeadingOf(i).Has("elapsed")))
            throw new TableException(table.Start.Error("the file has a row for each request; export the number of requests per second"));
        foreach (int column in columns.Where(i => table.HeadingOf(i).Has(Labels) && table.HeadingOf(i).Words.Count <= 2))
        {
            string[] names = [.. table.Rows.Take(1_000).Select(row => row[column].Text)];
            // A label that changes once, as after a failover, does not make two series.
            if (table.HasValues(column) || names.Zip(names.Skip(1)).Count(n => n.First != n.Second) < names.Distinct().Count())
                continue;
            return names.FirstOrDefault(name => name.ToLowerInvariant() is "aggregated" or "total" or "all") is { } sum
                ? table.Where(row => row[column].Text == sum)
                : throw new TableException(table.Header![column].Error(
                    $"the file has several series, such as {NearestName.List(names.Distinct().Take(3).Select(Yaml.ScalarNode.Shorten))}; "
                    + "export their sum, or the one that is the load"));
        }
        return table;
    }
}
