using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Reports.Text;
using Aurigraph.Units;

namespace Aurigraph.Reports.TimeCharts;

/// <summary>Describes what happened to transactions over the time of a run.</summary>
internal static class TransactionPanels
{
    /// <summary>The title of the panel of the backlog.</summary>
    public const string Backlog = "Backlog: transactions admitted and not yet final";

    /// <summary>Returns the chart: throughput, finality, and the backlog if there was one.</summary>
    public static TimeChart Of(RunResult result, ExperimentDefinition experiment)
    {
        var series = TimelineSeries.Of(result.Timeline);
        IReadOnlyList<TimelineRow> rows = series.Rows;
        double[] times = [.. rows.Select(r => r.Second + (r.Seconds / 2))];
        // On a linear axis, less than a tenth of the load would look like nothing.
        bool isTiny = result.Throughput is { CommittedTps: > 0 } t && t.CommittedTps < t.OfferedTps / 10;
        double?[] Rates(Func<TimelineRow, double> of) => isTiny ? Positive(rows, r => of(r)) : Values(rows, of);
        List<TimePanel> panels =
        [
            new("Transactions per second", TimeUnit.Number, times,
            [
                new("committed", LineLook.Main, Rates(r => r.CommittedTps)),
                new("admitted", LineLook.Second, Rates(r => r.AdmittedTps)),
                new("offered", LineLook.Base, Rates(r => r.OfferedTps)),
            ])
            {
                IsLogarithmic = isTiny,
                Note = NothingAdmitted(rows),
            },
            new("Finality by time of submission", TimeUnit.Milliseconds, times,
            [
                new("p50", LineLook.Main, Positive(rows, r => r.FinalityP50)),
                new("p95", LineLook.Second, Positive(rows, r => r.FinalityP95)),
                new("p99", LineLook.Base, Positive(rows, r => r.FinalityP99)),
            ])
            {
                IsLogarithmic = true,
                Limits = Limits(rows, experiment),
                Note = NeverFinal(rows),
            },
            new(Backlog, TimeUnit.Number, times,
                [new("all nodes", LineLook.Main, Values(rows, r => r.InFlight))]),
        ];
        return new TimeChart(
            TimelineSeries.EndSeconds(result, experiment, rows),
            [.. panels.Where(p => p.HasShape && p.Max > 0)],
            RunMarks.Of(result, experiment, rows));
    }

    // Limits far from the measured values are left out, because they would flatten the lines. The table of thresholds shows them.
    private static (string, double)[] Limits(IReadOnlyList<TimelineRow> rows, ExperimentDefinition experiment)
    {
        double[] values = [.. rows.SelectMany(r => new[] { r.FinalityP50, r.FinalityP99 }).Where(v => v is > 0).Select(v => v!.Value)];
        return values.Length == 0 ? []
            : [.. FinalityLimits.Of(experiment)
                .Where(l => l.Milliseconds <= values.Max() * 4 && l.Milliseconds >= values.Min() / 4).Take(2)];
    }

    private static string NothingAdmitted(IReadOnlyList<TimelineRow> rows)
    {
        TimelineRow[] without = [.. rows.Where(r => r is { OfferedTps: > 0, AdmittedTps: 0 })];
        return without.Length == 0 ? ""
            : $"Nothing was admitted for {NumberFormat.Span(without.Sum(r => r.Seconds))}, "
                + $"first at {NumberFormat.Seconds(without[0].Second)}.";
    }

    private static string NeverFinal(IReadOnlyList<TimelineRow> rows)
    {
        TimelineRow[] without = [.. rows.Where(r => r.FinalityP50 is null && r.Unfinished > 0)];
        return without.Length == 0 ? ""
            : $"None of the transactions submitted in {NumberFormat.Span(without.Sum(r => r.Seconds))} became final, the first of them at "
                + $"{NumberFormat.Seconds(without[0].Second)}.";
    }

    private static double?[] Values(IReadOnlyList<TimelineRow> rows, Func<TimelineRow, double> of) => [.. rows.Select(r => (double?)of(r))];

    private static double?[] Positive(IReadOnlyList<TimelineRow> rows, Func<TimelineRow, double?> of) =>
        [.. rows.Select(r => of(r) is > 0 and var value ? value : (double?)null)];
}
