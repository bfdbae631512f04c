using Aurigraph.Scenarios.Tables;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Traces;

/// <summary>Keeps tables with several series, or with a row for each request, from being read as one load.</summary>
internal static class TraceSeries
{
    private const int KeysMax = 30;

    private static readonly string[] Labels = ["series", "metric", "name", "label", "instance", "pod", "host", "node", "job"];

    /// <summary>The table itself, or its rows that sum up all series.</summary>
    /// <param name="table">The table.</param>
    /// <param name="times">Its times.</param>
    /// <param name="isSum">Whether several series are to be added.</param>
    /// <exception cref="TableException">The table is not one load.</exception>
    public static Table One(Table table, TraceTimes times, bool isSum)
    {
        int[] columns = [.. Enumerable.Range(0, table.Width)];
        if (columns.Any(i => table.HeadingOf(i).Says("response code")) && columns.Any(i => table.HeadingOf(i).Has("elapsed")))
            throw new TableException(table.Start.Error("the file has a row for each request; export the number of requests per second"));
        foreach (int column in LabelColumns(table).Where(column => Alternates(table, column)).Concat(Keys(table, times)))
        {
            string[] names = [.. table.Rows.Select(row => row[column].Text).Distinct().Take(1_000)];
            return names.FirstOrDefault(name => name.ToLowerInvariant() is "aggregated" or "total" or "all") is { } sum
                ? table.Where(row => row[column].Text == sum)
                : isSum ? table : throw new TableException((table.Header ?? table.Rows[0])[column].Error(
                    $"the file has several series, such as {NearestName.List(names.Take(3).Select(Yaml.ScalarNode.Shorten))}, "
                    + $"in the column `{table.NameOf(column)}`; add them with `sum: true`, or export the one that is the load"));
        }
        return table;
    }

    /// <summary>The indexes of the rows of each series.</summary>
    public static IEnumerable<int[]> Split(Table table, TraceTimes times)
    {
        int[] labels = [.. LabelColumns(table)];
        if (!TellApart(table, times, labels))
            labels = [.. labels.Union(Keys(table, times))];
        return Enumerable.Range(0, table.Rows.Count).GroupBy(row => Label(table.Rows[row], labels), StringComparer.Ordinal)
            .Select(rows => rows.ToArray());
    }

    /// <summary>A label that changes once, as after a failover, does not make two series.</summary>
    private static bool Alternates(Table table, int column)
    {
        string[] names = [.. table.Rows.Take(1_000).Select(row => row[column].Text)];
        return names.Zip(names.Skip(1)).Count(n => n.First != n.Second) >= names.Distinct().Count();
    }

    /// <summary>The columns, whatever their names, that tell apart the rows of one time: one if that is enough. None if no time repeats,
    /// or if no columns explain why.</summary>
    private static int[] Keys(Table table, TraceTimes times)
    {
        if (TellApart(table, times, []))
            return [];
        int Variety(int column) => table.Rows.Select(row => row[column].Text).Distinct().Count();
        // A column that differs in most rows is a remark or a hash, and not the name of a series.
        int[] possible = [.. Enumerable.Range(0, table.Width)
            .Where(i => !times.Uses(i) && (LoadColumn.IsKey(table.HeadingOf(i)) || (IsText(table, i) && !table.HasValues(i))))
            .OrderBy(table.HasValues).Take(KeysMax).Where(i => Variety(i) is > 1 and int names && names * 2 <= table.Rows.Count)];
        return possible.Where(i => TellApart(table, times, [i])).Take(1).ToArray() is [_] one ? one
            : TellApart(table, times, possible) ? possible : [];
    }

    private static bool TellApart(Table table, TraceTimes times, int[] labels)
    {
        HashSet<(string, string)> seen = [];
        return table.Rows.All(row => seen.Add((times.Of(row).Text, Label(row, labels))));
    }

    private static string Label(Row row, int[] labels) => string.Join('\n', labels.Select(i => row[i].Text));

    private static bool IsText(Table table, int column) =>
        !table.Rows.Select(row => row[column]).Where(cell => !cell.IsMissing).Take(1).All(TableHead.IsValue);

    private static IEnumerable<int> LabelColumns(Table table) => Enumerable.Range(0, table.Width).Where(i =>
        table.HeadingOf(i) is { Words.Count: <= 2 } name && name.Has(Labels) && IsText(table, i) && !table.HasValues(i));
}
