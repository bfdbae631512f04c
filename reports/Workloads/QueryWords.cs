using Aurigraph.Measurement;
using Aurigraph.Reports.Tables;
using Aurigraph.Reports.Text;
using Aurigraph.Units;

namespace Aurigraph.Reports.Workloads;

/// <summary>Describes the queries of a run, for the terminal and the page.</summary>
public static class QueryWords
{
    /// <summary>The warning that a run did not keep up with its queries.</summary>
    internal const string WarningCode = "queries.not-answered";

    private static readonly string[] Percentiles = ["p50", "p95", "p99", "max"];

    /// <summary>Rate, latency and staleness in one line.</summary>
    public static string Line(QueryFigures queries)
    {
        ArgumentNullException.ThrowIfNull(queries);
        (Distribution latency, Distribution staleness) = (queries.Latency, queries.Staleness);
        return $"{NumberFormat.Short(queries.AnsweredPerSecond)}/s answered of {NumberFormat.Short(queries.OfferedPerSecond)} offered"
            + (latency.Count > 0 ? $"; latency p50 {Bound.Of(latency, "p50")}, p95 {Bound.Of(latency, "p95")}" : "")
            + (staleness.Count > 0 ? $"; staleness p95 {Bound.Of(staleness, "p95")}" : "")
            + (latency.Count < queries.Due ? $"; {Failures(queries)}" : "");
    }

    /// <summary>"1.2K of the 2.0K queries per second".</summary>
    internal static string Rates(QueryFigures queries) =>
        $"{NumberFormat.Short(queries.AnsweredPerSecond)} of the {NumberFormat.Short(queries.OfferedPerSecond)} queries per second";

    /// <summary>The answered rate as a share of the offered rate; 1 if nothing was offered.</summary>
    internal static double RateShare(QueryFigures queries) =>
        queries.OfferedPerSecond > 0 ? queries.AnsweredPerSecond / queries.OfferedPerSecond : 1;

    /// <summary>"answered only 1.2K (60 %) of the 2.0K queries per second".</summary>
    internal static string Shortfall(QueryFigures queries) =>
        $"answered only {NumberFormat.Short(queries.AnsweredPerSecond)} ({NumberFormat.Percent(RateShare(queries))}) of the "
        + $"{NumberFormat.Short(queries.OfferedPerSecond)} queries per second";

    /// <summary>The warning for queries that were not sustained; null if they were, or if there are none.</summary>
    internal static Warning? Warning(QueryFigures? queries) => queries?.Reaches(LoadShares.Carried) != false ? null
        : new Warning(WarningCode, $"The nodes answered only {Rates(queries)}. Queries fail if their node is overloaded, down, cut off "
            + "or more than a second behind. Add admitting nodes, or lower `workload.queries.perTransaction`.");

    /// <summary>The table of the page.</summary>
    internal static ReportTable Table(QueryFigures queries) => new(
        "queries", $"The nodes answered {Rates(queries)}",
        $"Queries of balances that were due in the window: {NumberFormat.Count(queries.Latency.Count)} answered, {Failures(queries)}",
        [new("Time", ColumnKind.Head), .. Percentiles.Select(name => new TableColumn(name, ColumnKind.Number))],
        [Row("Latency", queries.Latency), Row("Staleness", queries.Staleness)])
    {
        Note = "Latency is the time until the client has the answer. Staleness is how long ago the oldest entry that the answer lacks "
            + "was committed.",
    };

    private static string[] Row(string name, Distribution times) => [name, .. Percentiles.Select(p => Bound.Cell(times, p))];

    private static string Failures(QueryFigures queries) =>
        $"{NumberFormat.Count(queries.Refused)} refused, {NumberFormat.Count(queries.Latency.Unfinished)} unanswered";
}
