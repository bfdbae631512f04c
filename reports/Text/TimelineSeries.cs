using Aurigraph.Experiment;
using Aurigraph.Measurement;

namespace Aurigraph.Reports.Text;

/// <summary>The timeline for charts. If it has more than <see cref="RowsMax"/> rows, several seconds are combined into one row, so that the
/// page of a long run stays small. Rates are then means, and finality is that of the worst second, so that no peak is lost.</summary>
/// <param name="Rows">The rows to draw.</param>
/// <param name="SecondsPerRow">Seconds per row, at least 1.</param>
internal sealed record TimelineSeries(IReadOnlyList<TimelineRow> Rows, int SecondsPerRow)
{
    /// <summary>A page cannot show more rows than this separately.</summary>
    public const int RowsMax = 600;

    /// <summary>Combines rows if necessary.</summary>
    public static TimelineSeries Of(IReadOnlyList<TimelineRow> timeline)
    {
        int seconds = timeline.Count > 1 ? Math.Max(1, (int)timeline[0].Seconds) : 1;
        if (timeline.Count <= RowsMax)
            return new TimelineSeries(timeline, seconds);
        int group = (timeline.Count + RowsMax - 1) / RowsMax;
        return new TimelineSeries(timeline.Chunk(group).Select(Gather).ToList(), group * seconds);
    }

    /// <summary>The end of the run, in seconds of its own time.</summary>
    public static double EndSeconds(RunResult result, ExperimentDefinition experiment, IReadOnlyList<TimelineRow> rows)
    {
        double step = rows.Count > 1 ? rows[1].Second - rows[0].Second : 1;
        double last = rows.Count == 0 ? 0 : rows[^1].Second + rows[^1].Seconds;
        double end = result.Wall.VirtualSeconds is { } ran && ran > 0 ? Math.Max(ran, last - step) : last;
        return end > 0 ? end : Math.Max(1, experiment.LoadTime.Seconds);
    }

    private static TimelineRow Gather(TimelineRow[] rows) => new(
        rows[0].Second,
        Mean(rows, r => r.OfferedTps),
        Mean(rows, r => r.AdmittedTps),
        Mean(rows, r => r.CommittedTps),
        Mean(rows, r => r.RejectedTps),
        rows.Max(r => r.FinalityP50),
        rows.Max(r => r.FinalityP95),
        rows.Max(r => r.FinalityP99),
        rows[^1].InFlight)
    {
        Seconds = rows.Sum(r => r.Seconds),
        Unfinished = rows.Sum(r => r.Unfinished),
    };

    private static double Mean(TimelineRow[] rows, Func<TimelineRow, double> rate) =>
        rows.Sum(r => rate(r) * r.Seconds) / rows.Sum(r => r.Seconds);
}
