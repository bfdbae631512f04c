using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Reports.Text;

namespace Aurigraph.Reports.TimeCharts;

/// <summary>Describes what the containers used over the time of a run. Each line shows the fullest container of a role in each interval, so
/// a chart stays readable with any number of containers; resources.csv has all of them.</summary>
internal static class ResourcePanels
{
    /// <summary>The title of the panel of the memory limits.</summary>
    public const string Memory = "Memory";

    /// <summary>The title of the panel of the lag.</summary>
    public const string Lag = "Lag of the slowest running node";

    // A panel in which nothing rises above this would look empty.
    private const double ShareMin = 0.05;
    private const double QueueMin = 1;

    /// <summary>Shorter phases are left out: they would only stretch the logarithmic axis.</summary>
    private const double PhaseMinMs = 0.01;

    /// <summary>Returns the chart. Panels without anything to show are left out.</summary>
    public static TimeChart Of(RunResult result, ExperimentDefinition experiment)
    {
        IReadOnlyList<ResourceSeries> all = [.. result.Resources.Select(s => s with { Rows = Thin(s.Rows) })];
        IReadOnlyList<TimePanel> panels = all.Count == 0 || all[0].Rows.Count == 0 ? []
            : [.. Panels(all).Where(p => p.HasShape && p.Max > 0)];
        var timeline = TimelineSeries.Of(result.Timeline);
        return new TimeChart(
            TimelineSeries.EndSeconds(result, experiment, timeline.Rows), panels, RunMarks.Of(result, experiment, timeline.Rows));
    }

    /// <summary>The panel of the memory that each role uses, as a share of its limit, however small; empty if none was recorded.</summary>
    public static IEnumerable<TimePanel> MemoryShares(RunResult result)
    {
        ResourceSeries[] all = [.. result.Resources.Select(s => s with { Rows = Thin(s.Rows) })];
        if (all is not [{ Rows.Count: > 1 }, ..])
            return [];
        Func<ResourceSeries, ResourceRow, double> share = Shares.Single(s => s.Title == Memory).Of;
        double[] times = [.. all[0].Rows.Select(r => r.Second + (r.Seconds / 2))];
        return [ByRole("Memory, as a share of the limit", TimeUnit.Share, times, all, (series, row) => share(series, row), 0)];
    }

    /// <summary>Names of the shares that never reached 5 % and therefore have no panel.</summary>
    public static IReadOnlyList<string> Idle(RunResult result) => result.Resources.Count == 0 ? []
        : [.. Shares.Where(s => !result.Resources.Any(r => r.Rows.Any(row => s.Of(r, row) >= ShareMin))).Select(s => s.Title)];

    private static readonly (string Title, Func<ResourceSeries, ResourceRow, double> Of)[] Shares =
    [
        ("CPU", (_, row) => row.Cpu),
        ("Disk", (_, row) => row.Disk),
        ("NIC out", (_, row) => row.Egress),
        ("NIC in", (_, row) => row.Ingress),
        (Memory, (series, row) => series.MemoryLimit > 0 ? (double)row.Memory.Total / series.MemoryLimit : 0),
    ];

    private static IEnumerable<TimePanel> Panels(IReadOnlyList<ResourceSeries> all)
    {
        double[] times = [.. all[0].Rows.Select(r => r.Second + (r.Seconds / 2))];
        foreach ((string title, Func<ResourceSeries, ResourceRow, double> of) in Shares)
            yield return ByRole(title, TimeUnit.Share, times, all, (series, row) => of(series, row), ShareMin);
        yield return Accounts(times, all);
        yield return ByRole(Lag, TimeUnit.Milliseconds, times, all, (_, row) => row.LagMs, 0);
        yield return Phases(times, all);
        yield return ByRole("Work that waits for a core", TimeUnit.Number, times, all, (_, row) => row.CpuQueue, QueueMin);
        yield return ByRole("Operations that wait for the disk", TimeUnit.Number, times, all, (_, row) => row.DiskQueue, QueueMin);
        yield return ByRole("Apply lane", TimeUnit.Share, times, all, (_, row) => row.Apply, ShareMin);
        yield return ByRole("Window of bytes not yet final", TimeUnit.Share, times, all, (_, row) => row.Window, ShareMin);
        yield return Rejections(times, all);
    }

    /// <summary>A line for each role, with the highest value of its containers in each interval.</summary>
    private static TimePanel ByRole(string title, TimeUnit unit, double[] times, IReadOnlyList<ResourceSeries> all,
        Func<ResourceSeries, ResourceRow, double?> of, double min)
    {
        List<TimeSeries> lines = [];
        foreach (IGrouping<string, ResourceSeries> role in all.GroupBy(s => s.Container.Split('-')[0], StringComparer.Ordinal))
        {
            double?[] values = [.. times.Select((_, i) => role.Max(s => of(s, s.Rows[i])))];
            if (values.Max() >= min)
                lines.Add(new TimeSeries(role.Key, LineLook.All[Array.IndexOf(Roles, role.Key) is var at and >= 0 ? at : 0], values));
        }
        return new TimePanel(title, unit, times, lines);
    }

    private static readonly string[] Roles = ["validator", "business", "slim"];

    /// <summary>The memory of the fullest container by account. Accounts that stay below 5 % of its limit are left out.</summary>
    private static TimePanel Accounts(double[] times, IReadOnlyList<ResourceSeries> all)
    {
        ResourceSeries fullest = all.MaxBy(s => s.Rows.Max(r => r.Memory.Total) / (double)Math.Max(1, s.MemoryLimit))!;
        List<TimeSeries> lines = [];
        for (int account = 0; account < MemoryAccounts.Names.Length; account++)
        {
            double?[] values = [.. fullest.Rows.Select(r => (double?)MemoryAccounts.Values(r.Memory)[account])];
            if (values.Max() >= ShareMin * fullest.MemoryLimit)
                lines.Add(new TimeSeries(MemoryAccounts.Names[account], LineLook.All[account], values));
        }
        return new TimePanel($"Memory of {fullest.Container}", TimeUnit.Bytes, times, lines);
    }

    private static TimePanel Phases(double[] times, IReadOnlyList<ResourceSeries> all)
    {
        PhaseMeans?[] means =
        [
            .. times.Select((_, i) => all.Select(s => s.Rows[i]).Aggregate((Final: 0L, Means: (PhaseMeans?)null),
                (sum, row) => (sum.Final + row.Final, PhaseMeans.Join(sum.Means, sum.Final, row.Phases, row.Final))).Means),
        ];
        (string Name, Func<PhaseMeans, double> Of)[] phases =
            [("admission", p => p.Admission), ("batching", p => p.Batching), ("dissemination", p => p.Dissemination),
             ("ordering", p => p.Ordering), ("apply", p => p.Apply)];
        return new TimePanel("Mean time in each phase, of transactions that became final", TimeUnit.Milliseconds, times,
        [
            .. phases.Select((p, i) => new TimeSeries(p.Name, LineLook.All[i],
                [.. means.Select(m => m is null || p.Of(m) < PhaseMinMs ? (double?)null : p.Of(m))])),
        ])
        {
            IsLogarithmic = true,
        };
    }

    private static TimePanel Rejections(double[] times, IReadOnlyList<ResourceSeries> all)
    {
        (string Name, Func<RejectionCounts, long> Of)[] reasons =
            [("overloaded", r => r.Overloaded), ("memory", r => r.Memory), ("unreachable", r => r.Unreachable),
             ("invalid", r => r.Invalid)];
        return new TimePanel("Rejected transactions per second, by reason", TimeUnit.Number, times,
        [
            .. reasons.Select((reason, i) => new TimeSeries(reason.Name, LineLook.All[i],
                [.. times.Select((_, t) => (double?)(all.Sum(s => reason.Of(s.Rows[t].Rejections)) / all[0].Rows[t].Seconds))]))
                .Where(s => s.Values.Max() > 0),
        ]);
    }

    private static IReadOnlyList<ResourceRow> Thin(IReadOnlyList<ResourceRow> rows)
    {
        int group = (rows.Count + TimelineSeries.RowsMax - 1) / TimelineSeries.RowsMax;
        return group <= 1 ? rows : [.. rows.Chunk(group).Select(g => g.Aggregate(ResourceRow.Join))];
    }
}
