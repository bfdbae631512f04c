using System.Globalization;
using Aurigraph.Reports.Text;
using Aurigraph.Simulation.Elections;
using Aurigraph.Units;

namespace Aurigraph.Studies.Elections;

/// <summary>Formats an election study for a terminal.</summary>
public static class ElectionText
{
    private const int Bars = 16;
    private const int BarWidth = 50;

    /// <summary>The percentiles to show.</summary>
    public static IReadOnlyList<int> Percents { get; } = [10, 25, 50, 75, 90, 99];

    /// <summary>Returns all lines.</summary>
    public static IEnumerable<string> Lines(ElectionSettings settings, ElectionDistribution times, TimeoutAdvice advice) =>
    [
        .. Heading(settings),
        "",
        .. Percentiles(times),
        "",
        .. Histogram(times),
        "",
        $"split votes: {Share(times.SplitVoteRate)} of trials needed more than one term",
        "",
        .. Advice(advice),
    ];

    /// <summary>The latency of messages in the notation of the option.</summary>
    public static string OneWay(ElectionSettings settings) =>
        settings.OneWayMin == settings.OneWayMax ? settings.OneWayMin.ToString() : $"uniform:{settings.OneWayMin}..{settings.OneWayMax}";

    private static IEnumerable<string> Heading(ElectionSettings settings)
    {
        yield return settings.FreshTimers
            ? "time to a leader, from the start of all timers until a server becomes leader"
            : "time to a new leader, from the crash until the last survivor has heard it";
        yield return Text($"{settings.Trials} {(settings.Trials == 1 ? "trial" : "trials")}: ") +
            Text($"{settings.Alive} of {settings.Servers} servers alive, ") +
            Text($"timeouts {settings.TimeoutMin}..{settings.TimeoutMax}, one way {OneWay(settings)}, vote write {settings.VoteDisk}, ") +
            $"{(settings.UnequalLogs ? "unequal" : "equal")} logs, pre-vote {(settings.PreVote ? "on" : "off")}, seed {settings.Seed}";
    }

    private static IEnumerable<string> Percentiles(ElectionDistribution times)
    {
        List<(string Name, double Milliseconds)> columns =
        [
            ("min", times.Min.Milliseconds),
            .. Percents.Select(p => ($"p{p}", times.Percentile(p).Milliseconds)),
            ("max", times.Max.Milliseconds),
            ("mean", times.MeanMilliseconds),
        ];
        return TextTable.Lines("l" + new string('r', columns.Count),
            [["ms", .. columns.Select(c => c.Name)], ["", .. columns.Select(c => Milliseconds(c.Milliseconds))]]);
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

    private static IEnumerable<string> Advice(TimeoutAdvice advice)
    {
        List<string[]> rows = [["timeouts tried", "split", "p50 ms", "p99 ms"]];
        foreach (TimeoutCandidate candidate in advice.Candidates)
        {
            rows.Add(candidate.Distribution is { } times
                ? [$"{candidate.Min}..{candidate.Max}", Share(times.SplitVoteRate), Milliseconds(times.Percentile(50).Milliseconds),
                    Milliseconds(times.Percentile(99).Milliseconds)]
                : [$"{candidate.Min}..{candidate.Max}", "none elected", "", ""]);
        }
        return
        [
            .. TextTable.Lines("lrrr", rows),
            advice.Recommended is { } range
                ? $"recommended: --range {range.Min}..{range.Max}, {TimeoutAdvice.Rule}"
                : "recommended: none; with every range, some trial had no leader even after many elections",
        ];
    }

    private static string Milliseconds(double value) => value.ToString("#,0.0", CultureInfo.InvariantCulture);

    private static string Share(double value) => Text($"{value * 100:0.0} %");

    private static string Text(FormattableString text) => FormattableString.Invariant(text);
}
