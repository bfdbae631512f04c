using Aurigraph.Scenarios.Latencies;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Scenarios.Traces;

namespace Aurigraph.Scenarios.Keys;

/// <summary>Keys that settle how a table is read.</summary>
internal static class TableKeys
{
    private const string Found = "none: the file decides";

    public static readonly Key<char> DecimalMark = new("decimalMark", new ChoiceShape<char>(("point", '.'), ("comma", ',')),
        "Decimal mark of numbers such as `8,100`, in which it could also set off thousands.") { DefaultNote = Found };
    public static readonly Key<string> LatencyColumn = new("column", TextShape.Words,
        "Column of the file that has the latencies.") { DefaultNote = Found };
    public static readonly Key<string> LatencyUnit =
        new("unit", new ChoiceShape<string>(("ns", "ns"), ("us", "us"), ("ms", "ms"), ("s", "s")),
        "Unit of the cells that have none. If the file names none either, it is `ms`.") { DefaultNote = Found };
    public static readonly Key<bool> AreRoundTrips = new("roundTrip", new SwitchShape(),
        "Whether the latencies are round trips. Each direction then takes half.") { DefaultNote = Found };
    public static readonly Key<HistogramForm> Histogram = new("histogram", new ChoiceShape<HistogramForm>(
        ("plain", HistogramForm.Plain), ("cumulative", HistogramForm.Cumulative), ("none", HistogramForm.None)),
        "Whether a count is that of its row, or includes all shorter latencies. With `none`, each row is one sample.")
        { DefaultNote = Found };
    public static readonly Key<string> Counts = new("counts", TextShape.Words,
        "Column of the file that says how often each latency occurred.") { DefaultNote = Found };
    public static readonly Key<bool> Sum = new("sum", new SwitchShape(),
        "Whether the load is the sum of several columns or series, such as one for each node. `column` is then a text that their " +
        "columns have in their names.") { DefaultNote = "`false`" };
    public static readonly Key<string> LoadColumn = new("column", TextShape.Words,
        "Column of the file that has the load.") { DefaultNote = Found };
    public static readonly Key<LoadValues> Values = new("values",
        new ChoiceShape<LoadValues>(("counts", LoadValues.Counts), ("rates", LoadValues.Rates), ("counter", LoadValues.Counter)),
        "What the cells are: counts per interval, rates, or a counter, whose differences are the load.") { DefaultNote = Found };
    public static readonly Key<bool> IsDayFirst = new("dates", new ChoiceShape<bool>(("day-first", true), ("month-first", false)),
        "Order of dates such as `03/02/2031`.") { DefaultNote = Found };

    /// <summary>The keys of a table of latencies.</summary>
    public static readonly IReadOnlyList<Key> OfLatencies = [AreRoundTrips, LatencyColumn, LatencyUnit, DecimalMark];

    /// <summary>The keys of a table of samples.</summary>
    public static readonly IReadOnlyList<Key> OfSamples = [.. OfLatencies, Histogram, Counts];
}
