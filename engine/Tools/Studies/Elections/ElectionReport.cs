using System.Globalization;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Tables;
using Aurigraph.Simulation.Elections;
using Aurigraph.Units;

namespace Aurigraph.Studies.Elections;

/// <summary>Reports an election study.</summary>
public static class ElectionReport
{
    private const int Bars = 16;
    private const int BarWidth = 50;

    /// <summary>The percentiles to show.</summary>
    public static IReadOnlyList<int> Percents { get; } = [10, 25, 50, 75, 90, 99];

    /// <summary>The report of a study. It has no caveats, because the study uses no cost table.</summary>
    public static Report Of(ElectionSettings settings, ElectionDistribution times, TimeoutAdvice advice)
    {
        string verdict = $"Half of the trials had a leader after {Milliseconds(times.Percentile(50).Milliseconds)} ms, "
            + $"and 99 % after {Milliseconds(times.Percentile(99).Milliseconds)} ms.";
        return new Report("election study", verdict, Caveats.None)
        {
            Lead = Conditions(settings).Select(Prose.Beneath),
            Body =
            [
                new Section(Percentiles(times)),
                new Section(new Listing(Histogram(times))),
                new Section(new Prose($"split votes: {Share(times.SplitVoteRate)} of trials needed more than one term")),
                new Section(Candidates(advice), new Prose(Recommended(advice))),
            ],
        };
    }

    /// <summary>The latency of messages in the notation of the option.</summary>
    public static string OneWay(ElectionSettings settings) =>
        settings.OneWayMin == settings.OneWayMax ? settings.OneWayMin.ToString() : $"uniform:{settings.OneWayMin}..{settings.OneWayMax}";

    private static IEnumerable<string> Conditions(ElectionSettings settings)
    {
        yield return settings.FreshTimers
            ? "time to a leader, from the start of all timers until a server becomes leader"
            : "time to a new leader, from the crash until the last survivor has heard it";
        yield return Text($"{settings.Trials} {(settings.Trials == 1 ? "trial" : "trials")}: ") +
            Text($"{settings.Alive} of {settings.Servers} servers alive, ") +
            Text($"timeouts {settings.TimeoutMin}..{settings.TimeoutMax}, one way {OneWay(settings)}, vote write {settings.VoteDisk}, ") +
            $"{(settings.UnequalLogs ? "unequal" : "equal")} logs, pre-vote {(settings.PreVote ? "on" : "off")}, seed {settings.Seed}";
    }

    private static ReportTable Percentiles(ElectionDistribution times)
    {
        List<(string Name, double Milliseconds)> columns =
        [
            ("min", times.Min.Milliseconds),
            .. Percents.Select(p => ($"p{p}", times.Percentile(p).Milliseconds)),
            ("max", times.Max.Milliseconds),
            ("mean", times.MeanMilliseconds),
        ];
        return ReportTable.Of([new("ms"), .. columns.Select(c => new TableColumn(c.Name, ColumnKind.Number))],
            [["", .. columns.Select(c => Milliseconds(c.Milliseconds))]]);
    }

    /// <summary>Bars from the shortest time to the 99th percentile, and one bar for the tail.</summary>
    private static IEnumerable<string> Histogram(ElectionDistribution times)
    {
        Duration step = Step(times.Percentile(99) - times.Min);
        var from = new Duration(times.Min.Nanoseconds / step.Nanoseconds * step.Nanoseconds);
        var rows = new List<(string Name, int Count)>();
        for (; from <= times.Percentile(99); from += step)
            rows.Add(($"{from} to {from + step}", times.CountBetween(from, from + step)));
        int beyond = times.CountBetween(from, times.Max + new Duration(1));
        if (beyond > 0)
            rows.Add(($"{from} and more", beyond));
        int width = rows.Max(r => r.Name.Length);
        int most = rows.Max(r => r.Count);
        foreach ((string? name, int count) in rows)
            yield return $"{name.PadLeft(width)} |{new string('#', (int)Math.Ceiling(count * (double)BarWidth / most))} " +
                Share(count / (double)times.Outcomes.Count);
    }

    /// <summary>A round step of 1, 2 or 5 times a power of ten, chosen so that the number of rows is close to the limit.</summary>
    private static Duration Step(Duration span)
    {
        long step = 1;
        for (int turn = 0; span.Nanoseconds / step >= Bars; turn++)
            step = turn % 3 == 1 ? step / 2 * 5 : step * 2;
        return new Duration(step);
    }

    private static ReportTable Candidates(TimeoutAdvice advice) => ReportTable.Of(
        [new("timeouts tried"), new("split", ColumnKind.Number), new("p50 ms", ColumnKind.Number), new("p99 ms", ColumnKind.Number)],
        advice.Candidates.Select(Row));

    private static string[] Row(TimeoutCandidate candidate)
    {
        string range = $"{candidate.Min}..{candidate.Max}";
        if (candidate.Distribution is not { } times)
            return [range, "none elected", "", ""];
        string p50 = Milliseconds(times.Percentile(50).Milliseconds), p99 = Milliseconds(times.Percentile(99).Milliseconds);
        return [range, Share(times.SplitVoteRate), p50, p99];
    }

    private static string Recommended(TimeoutAdvice advice) => advice.Recommended is { } range
        ? $"recommended: --range {range.Min}..{range.Max}, {TimeoutAdvice.Rule}"
        : "recommended: none; with every range, some trial had no leader even after many elections";

    private static string Milliseconds(double value) => value.ToString("#,0.0", CultureInfo.InvariantCulture);

    private static string Share(double value) => Text($"{value * 100:0.0} %");

    private static string Text(FormattableString text) => FormattableString.Invariant(text);
}
