using Aurigraph.Capacity.SteadyStates;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using MathNet.Numerics.Statistics;

namespace Aurigraph.Capacity.Search;

/// <summary>Finds the knee of a design: the highest load that it sustains. Every simulated capacity of a study comes from this search.
/// <para>A <see cref="Trial"/> simulates one load until <see cref="SteadyState"/> can say whether it is sustained. The search keeps
/// the highest load that has passed and the lowest that has failed. The knee is the load that passed.</para>
/// <para>The throughput of an overloaded network is usually about what it can sustain, and an overload shows within seconds. So the search
/// begins a little above its guess. If that load fails, it tries one just below the throughput that it saw, and ends if that one passes.
/// A heavy overload is first repeated as a mild one, because throughput may have collapsed under it. The throughput itself is returned as
/// <see cref="KneeBracket.Measured"/>, because it shows small differences between two designs better than their knees do.</para>
/// <para>If a failure shows no throughput, or the throughput has proved misleading, the search steps away until one load has passed and
/// one has failed. It then bisects between them on a logarithmic scale, until they are close.</para>
/// <para>A load that another search has found is confirmed instead: the search begins with it, and then tries an overload. If that load
/// is within the resolution of the <see cref="Ceiling"/>, two probes suffice. Loads between them would take longest to decide.</para>
/// <para>Some loads have <see cref="RareCalls"/>: transactions that seldom occur, but delay all others for a long time. A probe near the
/// knee meets too few of them to decide, and the further a load is from the knee, the sooner it is decided. So the search does not close
/// in on undecided loads. It looks for a load below them that passes and a load above them that fails, almost a factor of two apart, and
/// gives that range. The knee is still the highest load that passed.</para>
/// <para>A rate that is not known yet is null, and every comparison with it is false.</para></summary>
/// <param name="probe">Tests one rate.</param>
/// <param name="log">Records every probe.</param>
/// <param name="resolution">The factor within which the knee is found; above 1.</param>
public sealed class KneeSearch(Trial probe, ProbeLog log, double resolution)
{
    /// <summary>The resolution of a knee that a study states, unless it is thorough. Seeds differ by about this much.</summary>
    public const double UsualResolution = 1.03;

    /// <summary>The resolution for designs that a study proposes. The error of the model is larger.</summary>
    public const double DesignResolution = 1.05;

    /// <summary>The factor between the two ends of a range around undecided loads.</summary>
    private const double RangeWidth = 1.9;

    /// <summary>The part of a range that lies below those loads, on a logarithmic scale. A pass needs more evidence than a
    /// failure.</summary>
    private const double RangeShareBelow = 0.6;

    /// <summary>Each undecided probe is long, so a range with this many undecided loads in it is not narrowed any more.</summary>
    private const int UndecidedMax = 12;

    /// <summary>A search that has not ended by then gives the wider bracket that it has.</summary>
    private const int ProbesMax = 40;

    /// <summary>The most probes that follow a throughput. One that misleads would otherwise creep towards the knee.</summary>
    private const int AimedMax = 4;

    /// <summary>Rates are rounded to four digits, so two that differ by the resolution may seem this factor further apart.</summary>
    private const double RoundedOff = 1.002;

    /// <summary>The factor from a throughput to an overload that shows quickly. Up to its square, an overload counts as mild.</summary>
    private readonly double _overload = Math.Clamp(resolution * resolution, 1.06, 1.12);

    /// <summary>Whether a load within the resolution must fail. Otherwise the search may end after a mild overload.</summary>
    public bool IsThorough { get; init; }

    /// <summary>The lowest rate to try, transactions per second. If it is not sustained, there is no knee.</summary>
    public double Lowest { get; init; } = 1;

    /// <summary>The highest rate to try, transactions per second.</summary>
    public double Highest { get; init; } = ScenarioSearch.RateMax;

    /// <summary>Whether the guess has passed in another search, so that this one begins with it.</summary>
    public bool Confirms { get; init; }

    /// <summary>The lowest ceiling, transactions per second; null if only probes may end the search. A load above it is always tried, so
    /// a ceiling that is far too low does not limit the knee.</summary>
    public double? Ceiling { get; init; }

    /// <summary>Searches near a guess.</summary>
    /// <param name="design">The design with the costs to use.</param>
    /// <param name="seed">Seed of the runs.</param>
    /// <param name="guess">The expected knee, transactions per second, positive.</param>
    /// <param name="cancellation">Cancels the search.</param>
    public async Task<FoundKnee> FindAsync(ExperimentDefinition design, ulong seed, double guess, CancellationToken cancellation)
    {
        (SteadyRun? passedRun, double? passed, Probe? failed) = (null, null, null);
        List<Probe> undecided = [];
        (double rate, double step, int aimed) = (Confirms ? guess : guess * _overload, _overload, 0);
        for (int probes = 0; probes < ProbesMax; probes++)
        {
            rate = SteadyLoad.Rounded(Math.Clamp(rate, Lowest, Math.Max(Lowest, Highest)));
            // Undecided loads may reach the lowest or the highest rate, and the same probe would give the same answer.
            if (Has(undecided, rate))
                break;
            (Probe answer, SteadyRun run) = await probe.RunAsync(design, rate, seed, cancellation).ConfigureAwait(false);
            log.Add(design, answer);
            if (answer.Outcome == SteadyOutcome.Undecided)
                undecided = [.. undecided.Append(answer).OrderBy(one => one.Rate)];
            else if (answer.IsSustained)
                (passed, passedRun, undecided) = (rate, run, undecided.FindAll(higher => higher.Rate > rate));
            else
                (failed, undecided) = (answer, undecided.FindAll(lower => lower.Rate < rate));

            if (IsDone(passed, undecided, failed))
                break;
            if (undecided.Count > 0)
                rate = EndOfRange(passed, undecided, failed?.Rate);
            else if (aimed < AimedMax && Aim(passed, failed) is { } aim)
                (rate, aimed) = (aim, aimed + 1);
            else if (passed is not null && failed is not null)
                rate = Math.Sqrt(passed.Value * failed.Rate);
            else
                (rate, step) = (passed is null ? failed!.Rate / step : passed.Value * step, step * step);
        }
        var bracket = new KneeBracket(passed, failed?.Rate) { Measured = undecided.Count == 0 ? Measured(passed, failed) : null };
        string reason = undecided is [var first, ..] ? first.Reason : WhyBisected(passed, failed);
        return new FoundKnee(bracket)
        {
            Run = passedRun,
            Undecided = undecided.FirstOrDefault(),
            FallbackReason = bracket.Measured is null && !IsThorough ? reason : null,
        };
    }

    private static string WhyBisected(double? passed, Probe? failed) => (passed, failed?.Outcome) switch
    {
        (null, _) => "no load passed",
        (_, null) => "no load overloaded it",
        (_, SteadyOutcome.MissesServiceLevel) => "it misses the service level before it is overloaded",
        (_, SteadyOutcome.Filling) => "something fills up before it is overloaded",
        (_, SteadyOutcome.Unsettled) => "its backlog does not settle near the knee",
        _ => "its throughput collapses under overload",
    };

    /// <summary>The next rate for a range around some undecided loads. Their geometric mean is the best guess at the knee.</summary>
    private static double EndOfRange(double? passed, List<Probe> undecided, double? failed)
    {
        double low = undecided.Select(one => one.Rate).GeometricMean() / Math.Pow(RangeWidth, RangeShareBelow);
        // If one end is known, a load at the full width from it would complete the range.
        double? belowFailure = failed / RangeWidth, abovePass = passed * RangeWidth;
        if (passed is null || passed * RoundedOff < low)
            return belowFailure > low && belowFailure * RoundedOff < undecided[0].Rate ? belowFailure.Value : low;
        if (!Has(undecided, abovePass!.Value))
            return abovePass.Value;
        // The range must move up: first its high end, then its low end. If that stays undecided too, the high end comes down again.
        double highest = undecided[^1].Rate, high = highest * Math.Pow(RangeWidth, 1 - RangeShareBelow);
        if (failed is null || failed > high * RoundedOff)
            return high;
        return Has(undecided, belowFailure!.Value) ? Math.Sqrt(highest * failed.Value) : belowFailure.Value;
    }

    private static bool Has(List<Probe> probes, double rate) => probes.Exists(one => one.Rate == SteadyLoad.Rounded(rate));

    private bool IsDone(double? passed, List<Probe> undecided, Probe? failed)
    {
        if (passed >= SteadyLoad.Rounded(Highest) || failed?.Rate <= SteadyLoad.Rounded(Lowest))
            return true;
        double? width = failed?.Rate / passed / RoundedOff;
        return undecided.Count == 0 ? width <= resolution || Measured(passed, failed) is not null
            : width <= RangeWidth || (width is not null && undecided.Count >= UndecidedMax);
    }

    /// <summary>The throughput of a mild overload, or else a ceiling below it, if a load within the resolution of that has passed;
    /// otherwise null.</summary>
    private double? Measured(double? passed, Probe? failed)
    {
        double? limit = Throughput(passed, failed) ?? (passed <= Ceiling && Ceiling < failed?.Rate ? Ceiling : null);
        return !IsThorough && limit is { } throughput && IsMild(failed!, throughput) && passed * resolution >= throughput
            ? SteadyLoad.Rounded(Math.Max(throughput, passed!.Value)) : null;
    }

    /// <summary>The next rate that the throughput under overload suggests; null if it suggests none.</summary>
    private double? Aim(double? passed, Probe? failed)
    {
        if (Throughput(passed, failed) is not { } throughput)
            return null;
        // At the throughput itself, a queue never settles, so the aim is a third of the resolution below it. A throughput that has
        // collapsed to almost nothing says little, so one step divides the load by four at most.
        // Only a thorough search goes on after a load near the throughput has passed, because it also needs one that fails.
        double aim = !IsMild(failed!, throughput) ? Math.Max(throughput * _overload, failed!.Rate / 4)
            : passed * resolution >= throughput ? passed!.Value * resolution : throughput / Math.Cbrt(resolution);
        return aim > (passed ?? 0) && aim < failed!.Rate ? aim : null;
    }

    /// <summary>The throughput under the lowest load that failed; null if it is unknown, or a clearly higher load has passed.</summary>
    private double? Throughput(double? passed, Probe? failed) =>
        failed is { KeptUpTps: { } keptUp } && !(passed > keptUp * resolution) ? Math.Min(keptUp, failed.Rate) : null;

    private bool IsMild(Probe overload, double throughput) => overload.Rate <= throughput * _overload * _overload;
}
