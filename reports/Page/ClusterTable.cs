using Aurigraph.Measurement;
using Aurigraph.Reports.Tables;
using Aurigraph.Reports.Text;
using Aurigraph.Units;

namespace Aurigraph.Reports.Page;

/// <summary>The hosts of a live run on a cluster, and their clocks.</summary>
internal static class ClusterTable
{
    /// <summary>The tables; none for other runs.</summary>
    public static IReadOnlyList<ReportTable> Of(RunResult result) => result.Cluster.Count == 0 ? [] : [Hosts(result), Clocks(result)];

    private static ReportTable Hosts(RunResult result) => new("hosts",
        ClusterText.Losses(result) is { Length: > 0 } losses ? losses.TrimEnd(' ', '.')
            : $"The run had {Counted.Of(result.Cluster.Count, "host")}",
        "Mean CPU use in the window, load driver included; latency one way to the farthest host, before the run",
        [
            new("Host", ColumnKind.Head), new("Address"), new("Containers"), new("Processor"), new("CPU, cores", ColumnKind.Number),
            new("Latency", ColumnKind.Number),
        ],
        [
            .. result.Cluster.Join(result.Hosts, c => c.Id, h => h.Id, (host, used) => new[]
            {
                host.Id, host.Address, string.Join(", ", result.Containers.Where(c => (c.Host ?? host.Id) == host.Id).Select(c => c.Id)),
                host.Cpu, host.LostAtMs is null ? $"{NumberFormat.Percent(used.CpuUtilisation)} of {used.Cores}" : "lost",
                NumberFormat.Milliseconds(host.LatencyMs),
            }),
        ]);

    private static ReportTable Clocks(RunResult result) => new("clocks",
        result.Cluster.Count == 1 ? "All times are from one clock"
            : $"A time between two hosts is off by at most {ClusterText.Bound(result)}",
        "How far the clocks of each host are ahead of the coordinator's; the run uses the monotonic ones, and takes out offset and drift",
        [
            new("Host", ColumnKind.Head), new("Time of day", ColumnKind.Number), new("Monotonic clock", ColumnKind.Number),
            new("Drift", ColumnKind.Number), new("Error left, at most", ColumnKind.Number),
        ],
        [
            .. result.Cluster.Select(host => new[]
            {
                host.Id, Offset(host.TimeOfDayOffsetMs), Offset(host.ClockOffsetMs),
                FormattableString.Invariant($"{host.ClockDriftPpm:+0.0;−0.0;0.0} ppm"), NumberFormat.Milliseconds(host.ClockBoundMs),
            }),
        ])
    {
        Note = "Finality is read from one clock, and the audit reads none. Phases, lags and elections compare two hosts, so they may be "
            + "off by the sum of their errors.",
    };

    private static string Offset(double milliseconds) => Math.Abs(milliseconds) < 1_000
        ? FormattableString.Invariant($"{milliseconds:+0.00;−0.00;0.00} ms")
        : FormattableString.Invariant($"{milliseconds / 1e3:+#,0.000;−#,0.000} s");
}
