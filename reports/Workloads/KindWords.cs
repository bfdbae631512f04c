using Aurigraph.Measurement;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Tables;
using Aurigraph.Reports.Text;
using Aurigraph.Units;

namespace Aurigraph.Reports.Workloads;

/// <summary>Describes the kinds of transactions of a run, for the terminal and the page. There is at least one kind.</summary>
internal static class KindWords
{
    private const int InLineMax = 3;

    private static readonly string[] Percentiles = ["p50", "p95", "p99"];

    /// <summary>One line with the most frequent kinds or, in detail, a line for each kind.</summary>
    public static IEnumerable<Fact> Facts(IReadOnlyList<KindFigures> kinds, bool hasDetails)
    {
        if (hasDetails)
            return kinds.Select(kind => new Fact("kind", Describe(kind, Percentiles)));
        IEnumerable<string> frequent = kinds.OrderByDescending(kind => kind.Share).Take(InLineMax).Select(kind => Describe(kind, ["p95"]));
        string rest = kinds.Count > InLineMax ? $"; {kinds.Count - InLineMax} more with --details" : "";
        return [new Fact("kinds", string.Join("; ", frequent) + rest)];
    }

    /// <summary>The table of the page.</summary>
    public static ReportTable Table(IReadOnlyList<KindFigures> kinds) => new(
        "kinds", $"The load has {NumberFormat.Plural(kinds.Count, "kind")} of transaction",
        "Share of the offered load, committed TPS and finality of each kind",
        [
            new("Kind", ColumnKind.Head), new("Share", ColumnKind.Number), new("TPS", ColumnKind.Strong),
            .. Percentiles.Select(name => new TableColumn(name, ColumnKind.Number)),
        ],
        [.. kinds.Select(Row)])
    {
        Note = kinds.Any(kind => kind.Finality.Unfinished > 0)
            ? "Some transactions were not final when the run ended. Each kind is assumed to have its share of them." : "",
    };

    private static string[] Row(KindFigures kind) =>
    [
        kind.Name, NumberFormat.Percent(kind.Share), NumberFormat.Short(kind.CommittedTps),
        .. Percentiles.Select(name => Bound.Cell(kind.Finality, name)),
    ];

    private static string Describe(KindFigures kind, string[] percentiles) => $"{kind.Name} {NumberFormat.Short(kind.CommittedTps)} TPS"
        + (kind.Finality.Count == 0 ? "" : string.Concat(percentiles.Select(name => $", {name} {Bound.Of(kind.Finality, name)}")));
}
