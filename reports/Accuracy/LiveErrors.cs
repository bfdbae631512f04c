using System.Text.Json.Nodes;
using Aurigraph.Capacity.Accuracy;
using Aurigraph.Measurement.Accuracy;
using Aurigraph.Reports.Tables;
using Aurigraph.Units;

namespace Aurigraph.Reports.Accuracy;

/// <summary>Shows the errors of the drawn designs of a ledger by metric, beside the difference between two live runs and the coverage of
/// intervals.</summary>
internal sealed class LiveErrors(AccuracyResult result)
{
    private readonly IReadOnlyList<MetricError> _metrics = MetricError.Of(result.Rows);

    // A row without a corrected projection counts as -100 %, like one without a blind projection.
    private readonly IReadOnlyList<MetricError> _corrected = result.Rows.All(r => r.Row.Corrected is null) ? []
        : MetricError.Of([.. result.Rows.Select(r => new PredictedRow(r.Row, r.Row.Corrected))]);

    public bool IsEmpty => _metrics.Count == 0;

    public ReportTable Table => new("live-errors", "Errors of projections without a pilot",
        "Two runs: mean difference between two live runs of a design. Inside: measurements in their 90 % interval, and its median span",
        [new("metric", ColumnKind.Head), new("rows", ColumnKind.Number), new("mean absolute", ColumnKind.Strong),
         new("bias", ColumnKind.Number), new("worst", ColumnKind.Number), new("two runs", ColumnKind.Number),
         new("inside shipped", ColumnKind.Number), new("inside leave-one-out", ColumnKind.Number)],
        [.. _metrics.Select(m => new[]
        {
            m.Metric.Words, NumberFormat.Count(m.Errors.Count), AccuracyWords.Plain(m.MeanAbsolute), AccuracyWords.Signed(m.Bias),
            AccuracyWords.Signed(m.Worst),
            Differences(m) is [_, ..] pairs ? $"{AccuracyWords.Plain(pairs.Average())} ({pairs.Length})" : NumberFormat.Nothing,
            Cell(Shipped(m)), Cell(m.LeavingOneOut()),
        })])
    { Note = string.Join(' ', Notes) };

    /// <summary>The coverage of all metrics together, and what does not count; one sentence each.</summary>
    public IEnumerable<string> Notes
    {
        get
        {
            if (_corrected.Count > 0)
                yield return $"Mean errors at the measured speed, as recorded: {string.Join(", ", _corrected.Select(Brief))}.";
            foreach (IGrouping<string, PredictedRow> limit in Overloads.GroupBy(r => r.Row.Limit!, StringComparer.Ordinal))
                yield return $"Mean error of throughput that is limited by {limit.Key}: {BothErrors([.. limit])}.";
            yield return Coverage("The shipped 90 % intervals", _metrics.Select(Shipped), "this program has none for these metrics");
            yield return Coverage("Leave-one-out intervals of this validation set", _metrics.Select(m => m.LeavingOneOut()),
                $"a metric needs {ErrorFactors.RatiosMin + 1} rows");
            foreach (IGrouping<string, PredictedRow> protocol in result.Rows.Where(r => r.Row.Protocol is not null)
                .GroupBy(r => r.Row.Protocol!, StringComparer.Ordinal).OrderBy(rows => rows.Key, StringComparer.Ordinal))
                yield return $"Mean errors over {protocol.Key}: {string.Join(", ", MetricError.Of([.. protocol]).Select(Brief))}.";
            MeasuredRow[] overloads =
                [.. result.Rows.Select(r => r.Row).Where(r => r.IsDrawn && r.Metric == LedgerMetric.Throughput.Path)];
            if (overloads.Length > 0)
                yield return $"The finality of {NumberFormat.Plural(overloads.Length, "design")} with an overload is left out: it is "
                    + "the length of a queue.";
            if (overloads.Where(r => r.Use == RowUse.Compared).Select(r => r.Id).ToList() is [_, ..] carried)
                yield return $"Not counted, because all that was offered was committed: {string.Join(", ", carried)}.";
        }
    }

    private IEnumerable<PredictedRow> Overloads => result.Rows.Where(r => r.Row is { Limit: not null, Use: RowUse.HeldOut }
        && string.Equals(r.Row.Metric, LedgerMetric.Throughput.Path, StringComparison.Ordinal));

    public JsonArray Json() => [.. _metrics.Select(m => new JsonObject
    {
        ["metric"] = m.Metric.Path,
        ["rows"] = m.Errors.Count,
        ["meanAbsolute"] = m.MeanAbsolute,
        ["bias"] = m.Bias,
        ["worst"] = m.Worst,
        ["meanAbsoluteAtMeasuredSpeed"] = _corrected.FirstOrDefault(corrected => corrected.Metric == m.Metric)?.MeanAbsolute,
        ["repeated"] = Differences(m).Length,
        ["betweenRuns"] = Differences(m) is [_, ..] pairs ? pairs.Average() : null,
        ["shipped"] = Json(Shipped(m)),
        ["leaveOneOut"] = Json(m.LeavingOneOut()),
    })];

    private static string BothErrors(PredictedRow[] rows)
    {
        static string Mean(IEnumerable<PredictedRow> some) => AccuracyWords.Plain(some.Average(r => Math.Abs(r.Error)));
        string blind = $"{Mean(rows)} in {NumberFormat.Plural(rows.Length, "design")}";
        return rows.All(r => r.Row.Corrected is null) ? blind
            : $"{blind}, and {Mean(rows.Select(r => new PredictedRow(r.Row, r.Row.Corrected)))} at the measured speed";
    }

    private static string Brief(MetricError error) =>
        $"{error.Metric.Key} {AccuracyWords.Plain(error.MeanAbsolute)} ({error.Errors.Count})";

    private static JsonObject? Json(IntervalCoverage? coverage) => coverage is null ? null
        : new JsonObject { ["inside"] = coverage.Inside, ["rows"] = coverage.Rows, ["medianSpan"] = coverage.MedianSpan };

    private static string Cell(IntervalCoverage? coverage) => coverage is null ? NumberFormat.Nothing
        : FormattableString.Invariant($"{coverage.Inside} of {coverage.Rows}, x{coverage.MedianSpan:0.00}");

    private static string Coverage(string intervals, IEnumerable<IntervalCoverage?> parts, string otherwise) =>
        IntervalCoverage.Together(parts) is not { } all ? $"{intervals}: {otherwise}."
        : $"{intervals} hold {NumberFormat.Percent((double)all.Inside / all.Rows)} of {NumberFormat.Plural(all.Rows, "measurement")}; "
            + FormattableString.Invariant($"the median one spans a factor of {all.MedianSpan:0.00}.");

    private IntervalCoverage? Shipped(MetricError error) => error.Within(result.Shipped.ErrorOf(error.Metric));

    /// <summary>For each design that ran twice, the difference relative to the mean of both runs.</summary>
    private double[] Differences(MetricError error) =>
    [
        .. result.Rows.Select(r => r.Row).Where(r => r is { Use: RowUse.HeldOut, Repeated: not null } && r.Metric == error.Metric.Path)
            .Select(r => Math.Abs(r.Repeated!.Value - r.Measured) / ((r.Repeated.Value + r.Measured) / 2)),
    ];
}
