using Aurigraph.Measurement;
using Aurigraph.Reports.Tables;
using Aurigraph.Reports.Text;
using Aurigraph.Units;

namespace Aurigraph.Reports.Page;

/// <summary>The hosts of a live run on a cluster, with their clocks.</summary>
internal static class ClusterTable
{
    private const double High = 0.8;

    /// <summary>The section; empty for other runs.</summary>
    public static string Html(RunResult result)
    {
        if (result.Cluster.Count == 0)
            return "";
        (ClusterHost Host, HostFigures Used)[] hosts = [.. result.Cluster.Join(result.Hosts, c => c.Id, h => h.Id, (c, h) => (c, h))];
        string finding = ClusterText.Line(result);
        return "<section>\n" + TableHtml.Render(new ReportTable("cluster", $"{char.ToUpperInvariant(finding[0])}{finding[1..]}",
            "Mean CPU use in the window, load driver included; monotonic clocks, compared with that of the coordinator",
            [
                new("Host", ColumnKind.Head), new("Address"), new("Processor"),
                new("CPU, cores") { Bars = [.. hosts.Select(h => (h.Used.CpuUtilisation, h.Used.CpuUtilisation > High))] },
                new("Clock offset", ColumnKind.Number), new("Drift", ColumnKind.Number), new("Error at most", ColumnKind.Number),
            ],
            [
                .. hosts.Select(h => new[]
                {
                    h.Host.LostAtMs is null ? h.Host.Id : $"{h.Host.Id}, lost", h.Host.Address, h.Host.Cpu,
                    $"{NumberFormat.Percent(h.Used.CpuUtilisation)} of {h.Used.Cores}",
                    FormattableString.Invariant($"{h.Host.ClockOffsetMs / 1e3:+#,0.000;−#,0.000;0.000} s"),
                    FormattableString.Invariant($"{h.Host.ClockDriftPpm:+0.0;−0.0;0.0} ppm"),
                    NumberFormat.Milliseconds(h.Host.ClockBoundMs),
                }),
            ])
        {
            Note = "Finality is read from one clock, and the audit reads none. Phases, lags and elections compare two hosts, so they may "
                + "be off by the sum of their errors.",
        }) + "</section>\n";
    }
}
