using Aurigraph.Capacity.Accuracy;
using Aurigraph.Measurement.Accuracy;
using Aurigraph.Studies.Accuracy;
using static System.FormattableString;

namespace Aurigraph.CommandLine.Tests.Documentation;

/// <summary>README and the manual take their errors from the live runs that also give reports their intervals.</summary>
[Collection(nameof(ReferencePage))]
public sealed class QuotedErrorsTests
{
    private static readonly IReadOnlyList<PredictedRow> Rows = RowsOf("live");
    private static readonly ReferencePage Validation = new("scenarios/validation/README.md");

    [Fact]
    public void The_readme_has_the_errors_of_the_validation_set()
    {
        MetricError throughput = ErrorOf(LedgerMetric.Throughput, Rows);

        new ReferencePage("README.md").HasPart("errors",
        [
            Invariant($"In {Rows.DistinctBy(r => r.Row.Scenario).Count()} small designs that were predicted first and then run with real ")
                + $"processes, memory was off by {Mean(LedgerMetric.Memory, Rows)} on average, the CPU time of a",
            $"transaction by {Mean(LedgerMetric.CpuPerTransaction, Rows)}, and the highest throughput by "
                + $"{Percent(throughput.MeanAbsolute)}. **The predicted throughput ranged from "
                + $"{Percent(-throughput.Errors.Min())} too low to {Percent(throughput.Errors.Max())} too high.**",
        ]);
    }

    [Fact]
    public void The_manual_has_them_for_each_kind_of_design() => new ReferencePage("docs/trust/accuracy.md").HasPart("errors",
    [
        "| figure | designs | mean error | bias | worst error | mean error at the measured speed |",
        "| --- | ---: | ---: | ---: | ---: | ---: |",
        Line(LedgerMetric.Throughput, "", _ => true),
        Line(LedgerMetric.Throughput, ", limited by cores", row => row.Limit is "cores"),
        Line(LedgerMetric.Throughput, ", limited by a disk or NIC", row => row.Limit is "a disk or NIC"),
        Line(LedgerMetric.P50, ", below 60 % use", row => row.Busiest < 0.6),
        Line(LedgerMetric.P95, ", below 60 % use", row => row.Busiest < 0.6),
        Line(LedgerMetric.P50, ", from 60 % use", row => row.Busiest >= 0.6),
        Line(LedgerMetric.P95, ", from 60 % use", row => row.Busiest >= 0.6),
        Line(LedgerMetric.CpuPerTransaction, "", _ => true),
        Line(LedgerMetric.Memory, "", _ => true),
    ]);

    [Fact]
    public void The_manual_says_how_often_an_interval_contains_a_design_that_it_has_not_seen() =>
        Validation.HasPart("intervals",
        [
            "| figure | designs inside the 90 % interval | span of the interval |",
            "| --- | ---: | ---: |",
            .. from error in MetricError.Of(Rows)
               let coverage = error.LeavingOneOut()!
               select Invariant($"| {error.Metric.Words} | {coverage.Inside} of {coverage.Rows} | {coverage.MedianSpan:0.0} times |"),
        ]);

    [Fact]
    public void The_manual_tests_finality_and_its_intervals_on_further_busy_designs() =>
        Validation.HasPart("busy",
        [
            "| set | figure | bias | worst error | within a factor of 1.5 | the same at the measured speed | inside the 90 % interval |",
            "| --- | --- | ---: | ---: | ---: | ---: | ---: |",
            .. from set in (string[])["busy", "busy-2"]
               from metric in (LedgerMetric[])[LedgerMetric.P50, LedgerMetric.P95]
               select BusyLine(set, metric),
        ]);

    [Fact]
    public void The_readme_has_the_confirmed_figures_beside_the_options()
    {
        var readme = new ReferencePage("README.md");
        string[] table = [.. readme.Lines.SkipWhile(l => l != "<!-- begin options -->").Skip(1).TakeWhile(l => l.StartsWith('|'))];

        readme.HasPart("options", FindingsTests.ReadmeOptions(table));
    }

    [Fact]
    public void The_manual_has_the_errors_on_emulated_hardware() =>
        Validation.HasPart("emulated", ConfirmedDesigns.Table());

    [Fact]
    public void The_manual_has_the_errors_of_mixes() => Validation.HasPart("mixes",
    [
        "| figure | designs | mean error | bias | worst error | mean error at the measured speed | designs inside the 90 % interval |",
        "| --- | ---: | ---: | ---: | ---: | ---: | ---: |",
        .. from error in MetricError.Of(RowsOf("mixes"))
           select Invariant($"{Line(error.Metric, "", RowsOf("mixes"))} {error.Within(ErrorOf(error.Metric, Rows))!.Inside} |"),
    ]);

    [Fact]
    public void The_manual_has_the_errors_of_records() => Validation.HasPart("records",
    [
        "| figure | designs | mean error | bias | worst error |",
        "| --- | ---: | ---: | ---: | ---: |",
        .. from error in MetricError.Of(RowsOf("records"))
           select Invariant($"| {error.Metric.Words} | {error.Errors.Count} | {Percent(error.MeanAbsolute)} | {Signed(error.Bias)} | ")
               + $"{Signed(error.Worst)} |",
    ]);

    private static IReadOnlyList<PredictedRow> RowsOf(string set) =>
        new LedgerFolder(RepositoryFolder.PathOf($"scenarios/validation/{set}")).Rows();

    private static string BusyLine(string set, LedgerMetric metric)
    {
        static bool IsClose(double? ratio) => ratio is >= 1 / 1.5 and <= 1.5;
        MetricError error = ErrorOf(metric, RowsOf(set));
        MeasuredRow[] rows = [.. RowsOf(set).Select(r => r.Row).Where(row => row.Metric == metric.Path)];
        int blind = rows.Count(row => IsClose(row.Projected / row.Measured));
        int corrected = rows.Count(row => IsClose(row.Corrected / row.Measured));
        return Invariant($"| `{set}` | {metric.Words} | {Signed(error.Bias)} | {Signed(error.Worst)} | {blind} of {rows.Length} | ")
            + Invariant($"{corrected} of {rows.Length} | {error.Within(ErrorOf(metric, Rows))!.Inside} of {rows.Length} |");
    }

    private static string Line(LedgerMetric metric, string kind, Func<MeasuredRow, bool> counts) =>
        Line(metric, kind, [.. Rows.Where(r => counts(r.Row))]);

    private static string Line(LedgerMetric metric, string kind, IReadOnlyList<PredictedRow> rows)
    {
        MetricError blind = ErrorOf(metric, rows);
        return Invariant($"| {metric.Words}{kind} | {blind.Errors.Count} | {Percent(blind.MeanAbsolute)} | {Signed(blind.Bias)} | ")
            + $"{Signed(blind.Worst)} | {Mean(metric, [.. rows.Select(r => new PredictedRow(r.Row, r.Row.Corrected))])} |";
    }

    private static MetricError ErrorOf(LedgerMetric metric, IReadOnlyList<PredictedRow> rows) =>
        MetricError.Of(rows).Single(error => error.Metric == metric);

    private static string Mean(LedgerMetric metric, IReadOnlyList<PredictedRow> rows) => Percent(ErrorOf(metric, rows).MeanAbsolute);

    private static string Percent(double share) => Invariant($"{share * 100:0} %");

    private static string Signed(double share) => Invariant($"{share * 100:+0;-0;0} %");
}
