using Aurigraph.Capacity.SteadyStates;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Search;

/// <summary>Measures a knee as the throughput of a mild overload. A good guess takes one <see cref="BriefProbe"/>. If no overload is mild,
/// because throughput collapses or finality fails first, the same probes bracket the knee.</summary>
/// <param name="probe">Tests one rate.</param>
/// <param name="log">Records every probe.</param>
/// <param name="mild">Which overloads are mild.</param>
internal sealed class OverloadSearch(BriefProbe probe, ProbeLog log, MildOverload mild)
{
    private const double StepMin = 1.08;
    private const double Resolution = 1.09;
    private const int ProbesMax = 20;

    /// <summary>A guess: a throughput has collapsed if it is below this share of a load that was carried.</summary>
    private const double KeptShare = 0.93;

    /// <summary>Where finality is tight, this share of the throughput must be shown to meet its limit.</summary>
    private const double TimelyShare = 0.97;

    /// <summary>Searches from a guess.</summary>
    /// <param name="scenario">The scenario with the costs to use.</param>
    /// <param name="seed">Seed of the runs.</param>
    /// <param name="guess">The expected knee, transactions per second, positive.</param>
    /// <param name="lowest">The lowest rate to try.</param>
    /// <param name="highest">The highest rate to try.</param>
    /// <param name="cancellation">Cancels the search.</param>
    /// <returns>The rates tried on both sides, with <see cref="KneeBracket.Measured"/> if an overload was mild.</returns>
    public async Task<KneeBracket> FindAsync(
        ExperimentDefinition scenario, ulong seed, double guess, double lowest, double highest, CancellationToken cancellation)
    {
        (Probe? carried, BriefAnswer? failed) = (null, null);
        var known = new KneeBracket(null, null);
        (double rate, double step) = (guess * mild.Aim, Math.Max(StepMin, mild.Aim));
        for (int i = 0; i < ProbesMax; i++)
        {
            rate = SteadyLoad.Rounded(Math.Clamp(rate, lowest, highest));
            BriefAnswer answer = await probe.AskAsync(scenario, rate, seed, cancellation).ConfigureAwait(false);
            log.Add(scenario, answer.Probe);
            (carried, failed) = answer.Probe.IsSustained ? (answer.Probe, failed) : (carried, answer);
            known = new KneeBracket(carried?.Rate, failed?.Probe.Rate);
            bool isResolved = known.Refused <= known.Sustained * Resolution;
            double? throughput = Throughput(carried, failed?.Probe, isResolved);
            if (throughput is { } measured && (!failed!.IsTight || known.Sustained >= KeptShare * measured))
                return known with { Measured = SteadyLoad.Rounded(measured) };
            if (isResolved || known.Sustained >= SteadyLoad.Rounded(highest) || known.Refused <= SteadyLoad.Rounded(lowest))
                break;
            rate = throughput * TimelyShare ?? Next(answer.Probe, known, step);
            step *= i > 0 ? step : 1;
        }
        return known;
    }

    /// <summary>The highest throughput on both sides of the knee; null unless the lowest load that failed was a mild overload.</summary>
    private double? Throughput(Probe? carried, Probe? failed, bool isResolved)
    {
        if (failed is not { Outcome: SteadyOutcome.Overloaded } || failed.CommittedTps < KeptShare * carried?.Rate)
            return null;
        bool isMild = isResolved || failed.Rate <= failed.CommittedTps * mild.Max;
        return isMild ? Math.Max(failed.CommittedTps, carried?.CommittedTps ?? 0) : null;
    }

    /// <summary>Aims at a mild overload if the last one shows where that is. Otherwise it bisects, or steps away until it can.</summary>
    private double Next(Probe tried, KneeBracket known, double step)
    {
        double aim = tried.CommittedTps * mild.Aim;
        bool isPromising = aim > (known.Sustained ?? 0) && aim < tried.Rate / (1 + BriefProbe.ShortfallMin);
        if (tried.Outcome == SteadyOutcome.Overloaded && isPromising)
            return aim;
        if (known is { Sustained: { } low, Refused: { } high })
            return Math.Sqrt(low * high);
        return tried.IsSustained ? tried.Rate * step : tried.Rate / step;
    }
}

/// <summary>Loads that count as a mild overload, as multiples of the throughput. A wider range takes fewer runs to hit, but throughput
/// often falls a little as an overload grows. All ranges are guesses, which the tests of drawn knees check.</summary>
/// <param name="Aim">The load to aim at; more above 1 than chance can explain.</param>
/// <param name="Max">The highest mild load.</param>
internal sealed record MildOverload(double Aim, double Max);
