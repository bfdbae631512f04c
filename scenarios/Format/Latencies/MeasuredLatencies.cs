using Aurigraph.Scenarios.Keys;
using Aurigraph.Scenarios.Tables;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Latencies;

/// <summary>The one-way latency from one region to another.</summary>
internal readonly record struct MeasuredLink(string From, string To, Duration Latency);

/// <summary>Latencies between regions, from a <see cref="LatencyMatrix"/> or from <see cref="LatencyPairs"/>.</summary>
/// <param name="Links">Each measured direction, in the order of the file.</param>
/// <param name="Reading">What was read.</param>
internal sealed record MeasuredLatencies(IReadOnlyList<MeasuredLink> Links, TableReading Reading)
{
    /// <summary>Reads a table.</summary>
    /// <exception cref="TableException">The text is no table of latencies.</exception>
    public static MeasuredLatencies Read(string text, LatencySource stated)
    {
        var table = Table.Read(text, decimalMark: stated.Source.DecimalMark);
        if (table.Width == 0)
            throw new TableException(table.Start.Error("the file is empty; begin it with `from,to,ms`, or with a row of regions"));
        return LatencyPairs.Ends(table) is { } ends ? LatencyPairs.Read(table, stated, ends) : LatencyMatrix.Read(table, stated);
    }

    /// <summary>Refuses a table with more latencies than a network may have links, before any is read.</summary>
    public static void CheckCount(Table table, int count)
    {
        if (count > NetworkKeys.MaxLinks)
            throw new TableException(table.Start.Error(
                $"the file has {count} latencies; at most {NetworkKeys.MaxLinks} are allowed: keep the regions that the scenario uses"));
    }

    /// <summary>The link, and its reverse if both directions are the same.</summary>
    public static IEnumerable<MeasuredLink> Both(string from, string to, Duration? latency, bool isSymmetric) =>
        latency is not { } known ? []
        : isSymmetric && from != to ? [new(from, to, known), new(to, from, known)] : [new(from, to, known)];
}
