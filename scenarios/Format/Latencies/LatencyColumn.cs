using Aurigraph.Scenarios.Tables;

namespace Aurigraph.Scenarios.Latencies;

/// <summary>Finds the column of a table that has the latencies, by its name.</summary>
internal static class LatencyColumn
{
    private static readonly string[] Averages = ["avg", "average", "mean"];
    private static readonly string[] Medians = ["median", "med", "p50", "50th"];
    private static readonly string[] Extremes = ["min", "minimum", "max", "maximum", "best", "worst", "wrst", "last"];
    private static readonly string[] Latencies = ["latency", "lat", "rtt", "ping", "delay", "trip", "roundtrip", "way", "oneway", "owd"];

    private static readonly string[] OtherThings =
    [
        "loss", "lost", "jitter", "stddev", "stdev", "mdev", "std", "dev", "deviation", "variance", "variation", "spread", "packets",
        "sent", "received", "count", "samples", "bandwidth", "throughput", "mbps", "gbps", "mbit", "gbit", "bytes", "size", "hops", "ttl",
        "distance", "km", "seq", "sequence", "id", "index", "percent", "pct", "timestamp", "date", "epoch", "interval", "timeout", "port",
    ];

    /// <summary>Finds the column among some. Warns if another is as likely, or if it has extremes.</summary>
    /// <exception cref="TableException">None has latencies.</exception>
    public static int Find(Table table, TableSource source, int[] columns)
    {
        if (source.StatedColumn(table) is { } stated)
            return stated;
        int[] numeric = columns.Length == 1 ? columns : [.. columns.Where(table.HasValues)];
        Dictionary<int, int> ranks = numeric.ToDictionary(i => i, i => Rank(table.HeadingOf(i)));
        int best = ranks.Values.DefaultIfEmpty(-1).Max();
        int[] likely = [.. numeric.Where(i => ranks[i] == best)];
        if (best < 0 || (best == 0 && likely.Length > 1))
        {
            throw new TableException(table.Start.Error(columns.Length == 0 ? "the list has no column of latencies; add one: `from,to,ms`"
                : table.Header is null ? $"the file has {table.Width} columns and no header; name them, or state `decimalMark: comma`"
                : $"none of the columns {table.List(columns)} is named like a latency, such as `avg_ms`; choose one with `column`"));
        }
        // The same latency in both forms leaves nothing open.
        if (likely.Where(i => LatencyScale.SaysOneWay(table.HeadingOf(i))).ToArray() is [var oneWay])
            return oneWay;
        string key = $"column: {table.NameOf(likely[0])}";
        source.Doubt(likely.Length > 1, $"the columns {table.List(likely)} may each be the latency; the first is used", key);
        source.Doubt(likely.Length == 1 && best == 1, $"the column {table.List(likely)} is no mean or median, but is used as the latency",
            key);
        return likely[0];
    }

    /// <summary>A mean ranks above a median, that above any other latency, and that above extremes. 0 if a name says nothing, -1 if it
    /// names something else.</summary>
    private static int Rank(Heading name)
    {
        if (name.Has(OtherThings))
            return -1;
        bool isLatency = name.Has(Latencies) || name.Says("response time") || LatencyScale.UnitOf(name) is not null;
        bool isSure = isLatency || name.Words.Count == 1 || name.Has("time");
        return name.Has(Averages) ? isSure ? 6 : 2 : name.Has(Medians) ? isSure ? 5 : 2
            : name.Has(Extremes) || name.HasPercentile ? 1 : !isLatency ? 0 : name.Has("time", "elapsed") && !name.Has(Latencies) ? 3 : 4;
    }
}
