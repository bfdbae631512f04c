using Aurigraph.Scenarios.Tables;

namespace Aurigraph.Scenarios.Traces;

/// <summary>What the cells of a load trace are.</summary>
internal enum LoadValues
{
    /// <summary>Transactions in the interval of their line.</summary>
    Counts,

    /// <summary>Transactions per second.</summary>
    Rates,

    /// <summary>Transactions since some start.</summary>
    Counter,
}

/// <summary>Tells a running total from a load that grows.</summary>
internal static class Counter
{
    /// <summary>Whether values only rise, apart from restarts at about zero. A load that grows in a few steps does not count.</summary>
    public static bool Rises(IReadOnlyList<double> values)
    {
        double[] rises = [.. values.Zip(values.Skip(1), (a, b) => b - a).Where(step => step > 0).Order()];
        if (values.Count < 4 || rises.Length == 0)
            return false;
        double usual = rises[rises.Length / 2];
        (double First, double Second)[] drops = [.. values.Zip(values.Skip(1)).Where(v => v.Second < v.First)];
        return drops.Length <= Math.Max(1, values.Count / 20) && drops.All(d =>
            d.Second <= Math.Max(2 * usual, d.First / 100) && d.Second < d.First / 4)
            && (rises.Length * 10 >= (values.Count - 1) * 7 || (rises.Length > 1 && IsFarFromZero(values)));
    }

    /// <summary>Decides what the cells are, and warns if a counter is as likely as a load.</summary>
    public static LoadValues Decide(IReadOnlyList<double> values, Heading heading, bool hasRateUnits, TableSource source)
    {
        if (hasRateUnits || LoadColumn.SaysRate(heading))
            return LoadValues.Rates;
        if (heading.Has("increase", "delta") || !Rises(values))
            return LoadValues.Counts;
        if (heading.Has("counter", "cumulative", "accumulated", "running") || heading.Text.Contains("_total",
            StringComparison.OrdinalIgnoreCase))
            return LoadValues.Counter;
        bool isCounter = IsFarFromZero(values);
        source.Doubt(true, $"the load only rises, so it may be a counter; it is used as {(isCounter ? "one" : "counts per interval")}",
            isCounter ? "values: counter` or `values: counts" : "values: counts` or `values: counter");
        return isCounter ? LoadValues.Counter : LoadValues.Counts;
    }

    private static bool IsFarFromZero(IReadOnlyList<double> values) =>
        values[0] > 100 * values.Zip(values.Skip(1), (a, b) => b - a).Where(step => step > 0).Average();
}
