using Aurigraph.Measurement;
using Aurigraph.Reports.Summary;

namespace Aurigraph.Reports.Tables;

/// <summary>The CSV files of a run. Files without rows still have a header, and statistics without samples are empty cells.</summary>
public static class CsvTables
{
    private static readonly string[] TimelineColumns =
        ["second", "offeredTps", "admittedTps", "committedTps", "rejectedTps", "finalityP50Ms", "finalityP95Ms", "finalityP99Ms",
         "inFlight", "seconds", "notFinal"];

    private static readonly string[] NodeColumns =
        ["id", "role", "container", "up", "cpuUtilisation", "memoryPeak", "mempool", "bodies", "log", "stateCache", "writeBuffer",
         "network", "runtime", "egressBytes", "ingressBytes", "appliedIndex", "stateHash", "lagP95Ms", "lagMaxMs", "lagP95IsAtLeast",
         "lagMaxIsAtLeast"];

    private static readonly string[] ResourceColumns =
        ["second", "seconds", "container", "cpu", "cpuQueue", "disk", "diskQueue", "egress", "ingress", "egressBytesPerSecond",
         "ingressBytesPerSecond", "applyLane", "window", "mempool", "bodies", "log", "stateCache", "writeBuffer", "network", "runtime",
         "memoryLimit", "memoryRefusals", "backlog", "final", "admissionMs", "batchingMs", "disseminationMs", "orderingMs", "applyMs",
         "rejectedOverloaded", "rejectedMemory", "rejectedUnreachable", "rejectedInvalid"];

    private static readonly string[] FinalityColumns = ["percentile", "milliseconds", "isAtLeast"];
    private static readonly string[] ElectionColumns = ["startMs", "endMs", "durationMs", "term", "newLeader"];

    /// <summary>The rows of the timeline. Rates are means over the number of seconds in the column <c>seconds</c>. Percentiles include
    /// transactions that never became final; they are lower bounds if they fall among those.</summary>
    public static string Timeline(RunResult result) => Write(TimelineColumns, result.Timeline, row =>
        [row.Second, row.OfferedTps, row.AdmittedTps, row.CommittedTps, row.RejectedTps,
         row.FinalityP50, row.FinalityP95, row.FinalityP99, row.InFlight, row.Seconds,
         row.Unfinished]);

    /// <summary>One row per second and container; a row of a long run covers several seconds.</summary>
    public static string Resources(RunResult result) => Write(
        ResourceColumns,
        [.. result.Resources.SelectMany(s => s.Rows.Select(row => (Series: s, Row: row))).OrderBy(r => r.Row.Second)],
        r => [Short(r.Row.Second), Short(r.Row.Seconds), r.Series.Container, Short(r.Row.Cpu), Short(r.Row.CpuQueue), Short(r.Row.Disk),
         Short(r.Row.DiskQueue), Short(r.Row.Egress), Short(r.Row.Ingress), Math.Round(r.Row.EgressBytesPerSecond),
         Math.Round(r.Row.IngressBytesPerSecond), Short(r.Row.Apply), Short(r.Row.Window), r.Row.Memory.Mempool,
         r.Row.Memory.Bodies, r.Row.Memory.Log, r.Row.Memory.StateCache, r.Row.Memory.WriteBuffer,
         r.Row.Memory.Network, r.Row.Memory.Runtime, r.Series.MemoryLimit, r.Row.MemoryRefusals,
         r.Row.Backlog, r.Row.Final, Short(r.Row.Phases?.Admission), Short(r.Row.Phases?.Batching),
         Short(r.Row.Phases?.Dissemination), Short(r.Row.Phases?.Ordering), Short(r.Row.Phases?.Apply),
         r.Row.Rejections.Overloaded, r.Row.Rejections.Memory, r.Row.Rejections.Unreachable,
         r.Row.Rejections.Invalid]);

    /// <summary>One row per node.</summary>
    public static string Nodes(RunResult result) => Write(NodeColumns, result.Nodes, node =>
        [node.Id.ToString(), SummaryDocument.RoleName(node.Id.Role), node.Container, node.Up, node.CpuUtilisation,
         node.MemoryPeak, node.Memory.Mempool, node.Memory.Bodies, node.Memory.Log,
         node.Memory.StateCache, node.Memory.WriteBuffer, node.Memory.Network, node.Memory.Runtime,
         node.EgressBytes, node.IngressBytes, node.AppliedIndex, node.StateHash,
         node.LagMs.P95, node.LagMs.Max, node.LagMs.P95IsAtLeast, node.LagMs.MaxIsAtLeast]);

    /// <summary>Finality by percentile.</summary>
    public static string Finality(RunResult result) => Write(FinalityColumns, result.FinalityCurve, point => [point.Percentile,
        point.Milliseconds, point.IsAtLeast]);

    /// <summary>One row per interval without a leader that a quorum follows. An interval that lasted until the end of the run has no new
    /// leader.</summary>
    public static string Elections(RunResult result) => Write(ElectionColumns, result.Elections, election =>
        [election.StartMs, election.EndMs, election.DurationMs, election.Term,
         election.NewLeader.IsNone ? "" : election.NewLeader.ToString()]);

    private static string Write<T>(string[] columns, IReadOnlyList<T> rows, Func<T, object?[]> cells) =>
        Csv.Text(columns, rows.Select(cells));

    // Four decimals are more than any reader of a share, a queue or milliseconds needs, and keep the file small.
    private static double? Short(double? value) => value is { } number ? Math.Round(number, 4) : null;
}
