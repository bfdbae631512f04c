using Aurigraph.Scenarios.Tables;

namespace Aurigraph.Scenarios.Traces;

/// <summary>Finds the column of a trace that has the load, by its name.</summary>
internal static class LoadColumn
{
    private static readonly string[] RateWords = ["rate", "irate", "tps", "rps", "qps", "per", "s", "sec", "min", "throughput"];

    private static readonly string[] Things =
    [
        "request", "requests", "req", "reqs", "transaction", "transactions", "tx", "txs", "txn", "txns", "ops", "operations", "queries",
        "calls", "hits", "tps", "rps", "qps", "throughput",
    ];

    private static readonly string[] Amounts = ["total", "count", "rate", "load", "sum", "value", "per", "s", "sec", "second"];

    private static readonly string[] OtherThings =
    [
        "error", "errors", "err", "fail", "fails", "failed", "failure", "failures", "ko", "rejected", "dropped", "drop", "drops", "retry",
        "retries", "timeout", "timeouts", "4xx", "5xx", "loss", "user", "users", "vu", "vus", "thread", "threads", "client", "clients",
        "connection", "connections", "sessions", "active", "pending", "queue", "queued", "flight", "concurrent", "latency", "duration",
        "time", "elapsed", "ms", "bytes", "size", "kb", "mb", "cpu", "memory", "percent", "pct", "ratio", "id", "code", "status",
    ];

    /// <summary>Whether a name says that a column has a load.</summary>
    public static bool IsNamed(Heading heading) => Rank(heading) > 0;

    /// <summary>Whether a name says that the numbers of a column tell series apart.</summary>
    public static bool IsKey(Heading heading) => heading.Words is ["table" or "shard" or "partition" or "port"]
        or ([.., "id" or "code" or "status"] and { Count: <= 2 });

    /// <summary>Whether a name says that cells are rates, and not counts.</summary>
    public static bool SaysRate(Heading heading) => WithoutNames(heading).Has(RateWords);

    /// <summary>Finds the column. Warns if others are as likely and have another shape.</summary>
    /// <exception cref="TableException">No column is a load.</exception>
    public static int Find(Table table, TableSource source, TraceTimes times)
    {
        if (source.StatedColumn(table) is { } stated)
            return stated;
        int[] others = [.. Enumerable.Range(0, table.Width).Where(i => !times.Uses(i))];
        int[] numeric = others.Length == 1 ? others : [.. others.Where(table.HasValues)];
        int[] named = [.. numeric.Where(i => IsNamed(table.HeadingOf(i)))];
        if (named.Length == 0)
            return Unnamed(table, source, numeric);
        int best = named.Max(i => Rank(table.HeadingOf(i)));
        int[] likely = [.. named.Where(i => Rank(table.HeadingOf(i)) == best)];
        var values = likely.Take(30).ToDictionary(i => i,
            i => table.Rows.Take(1_000).Select(row => Numeral.Of(row[i].Text)?.Value(table.Separator == ';' ? ',' : '.') ?? 0).ToArray());
        // Load tools write a running total beside the rate.
        likely = values.Keys.Where(i => !Counter.Rises(values[i])).ToArray() is { Length: > 0 } plain ? plain : [.. values.Keys];
        int[] rivals = [.. likely.Where(i => i == likely[0] || !AreProportional(values[likely[0]], values[i]))];
        source.Doubt(rivals.Length > 1, $"the columns {table.List(rivals)} may each be the load, or parts of it; the first is used",
            $"column: {table.NameOf(likely[0])}` or `sum: true");
        return likely[0];
    }

    /// <summary>Finds the columns whose sum is the load: those with a text in their names, or else all that are not named like something
    /// else. A total beside its parts is left out.</summary>
    /// <exception cref="TableException">There is none.</exception>
    public static int[] Parts(Table table, string? shared, TraceTimes times)
    {
        // A node may join late, so its column may begin with any number of empty cells.
        int[] numeric = [.. Enumerable.Range(0, table.Width).Where(i => !times.Uses(i)
            && table.Rows.Select(row => row[i]).Where(cell => !cell.IsMissing).Take(20).Any(TableHead.IsValue))];
        int[] parts = [.. numeric.Where(i => shared is null ? Rank(table.HeadingOf(i)) >= 0
            : table.HeadingOf(i).Text.Contains(shared.Trim(), StringComparison.OrdinalIgnoreCase))];
        if (parts.Length == 0)
        {
            throw new TableException(table.Start.Error(
                $"`sum` finds no column to add among {table.List(Enumerable.Range(0, table.Width))}; "
                + "set `column` to a text that the columns of the load have in their names"));
        }
        int[] own = [.. parts.Where(i => table.HeadingOf(i).Words is not ["total" or "sum" or "all" or "aggregated"])];
        return own.Length > 0 ? own : parts;
    }

    /// <summary>Leaves out what is spelled like a unit in names such as <c>ms-office</c> or <c>s-1</c>.</summary>
    private static Heading WithoutNames(Heading heading) => new(string.Join(' ', heading.Words.Where((word, i) =>
        word is not ("ms" or "s" or "sec" or "min" or "kb" or "mb") || heading.Before(i) == "/" || !UnitWord.BeginsName(heading, i))));

    /// <summary>2 for names such as <c>requests</c> or <c>total</c>, 1 for such as <c>web_count</c>, 0 if a name says nothing, -1 if it
    /// names something else.</summary>
    private static int Rank(Heading heading)
    {
        // A query of Prometheus has labels that are not its name.
        Heading name = WithoutNames(new Heading(heading.Text.Split('{')[0]));
        return name.Has(OtherThings) || name.HasPercentile || IsKey(name) ? -1
            : name.Has(Things) || (name.Has(Amounts[..5]) && name.Words.All(Amounts.Contains)) ? 2 : name.Has(Amounts[..6]) ? 1 : 0;
    }

    private static int Unnamed(Table table, TableSource source, int[] numeric)
    {
        int[] possible =
            [.. numeric.Where(i => Rank(table.HeadingOf(i)) == 0 && (table.Header is null || table.Header[i].Text.Length > 0))];
        if (possible is [var only])
        {
            source.Doubt(numeric.Length > 1, $"no column is named like a load; `{table.NameOf(only)}` is used",
                $"column: {table.NameOf(only)}");
            return only;
        }
        if (table.Width == 2 && numeric is [var other])
        {
            source.Doubt(Rank(table.HeadingOf(other)) < 0,
                $"the column `{table.NameOf(other)}` is not named like a load, but is used as one",
                $"column: {table.NameOf(other)}");
            return other;
        }
        throw new TableException(table.Start.Error(table.Header is null
            ? $"the file has {table.Width} columns and no header; name them in its first line, such as `time,total`"
            : $"none of the columns {table.List(Enumerable.Range(0, table.Width))} is named like a load, such as `total`; choose one with "
                + $"`arrival: {{ trace: {source.Name}, column: {table.NameOf(possible.LastOrDefault(table.Width - 1))} }}`"
                + (possible.Length > 1 ? $", or add them with `arrival: {{ trace: {source.Name}, sum: true }}`" : "")));
    }

    private static bool AreProportional(double[] one, double[] other)
    {
        (double first, double second) = (one.Sum(), other.Sum());
        return first > 0 && second > 0 && one.Zip(other).Sum(v => Math.Abs((v.First / first) - (v.Second / second))) < 0.01;
    }
}
