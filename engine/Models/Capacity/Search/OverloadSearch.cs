using Aurigraph.Capacity.SteadyStates;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Search;

/// <summary>Measures a knee as the throughput of a mild overload. A good guess takes one <see cref="BriefProbe"/>. If no overload is mild,
/// because throughput collapses or finality fails first, the same probes bracket the knee.</summary>
/// <param name="probe">Tests one rate.</param>
/// <param name="log">Records every probe.</param>
/// <param name="mildMax">An overload is mild if the load exceeds the throughput by at most this factor; above
/// <see cref="Overload"/>.</param>
internal sealed class OverloadSearch(BriefProbe probe, ProbeLog log, double mildMax)
{
    /// <summary>The load to aim at, as a multiple of the expected knee: twice what chance can explain.</summary>
    public const double Overload = 1.06;

    private const double FirstStep = 1.08;
    private const int ProbesMax = 20;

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
        var known = new KneeBracket(null, null);
        (double rate, double step) = (guess * Overload, FirstStep);
        double? throughput = null;
        bool isTight = false;
        for (int i = 0; i < ProbesMax; i++)
        {
            rate = SteadyLoad.Rounded(Math.Clamp(rate, lowest, highest));
            BriefAnswer answer = await probe.AskAsync(scenario, rate, seed, cancellation).ConfigureAwait(false);
            Probe tried = answer.Probe;
            log.Add(scenario, tried);
            known = tried.IsSustained ? known with { Sustained = rate } : known with { Refused = rate };
            if (!tried.IsSustained)
                (throughput, isTight) = (IsMild(tried, known) ? tried.CommittedTps : null, answer.IsTight);
            if (throughput is { } measured && (!isTight || known.Sustained * Overload >= measured))
                return known with { Measured = SteadyLoad.Rounded(measured) };
            if (known.Refused <= known.Sustained * mildMax || known.Sustained >= SteadyLoad.Rounded(highest)
                || known.Refused <= SteadyLoad.Rounded(lowest))
                break;
            rate = throughput / Math.Sqrt(Overload) ?? Next(tried, known, step);
            step *= step;
        }
        return known;
    }

    /// <summary>A throughput below a load that was carried has collapsed.</summary>
    private bool IsMild(Probe tried, KneeBracket known) => tried.Outcome == SteadyOutcome.Overloaded
        && tried.Rate <= tried.CommittedTps * mildMax
        && tried.CommittedTps >= (known.Sustained ?? 0) * (1 - (2 * BriefProbe.ShortfallMin));

    /// <summary>Aims at a mild overload if the last one shows where that is. Otherwise it bisects, or steps away until it can.</summary>
    private static double Next(Probe tried, KneeBracket known, double step)
    {
        double mild = tried.CommittedTps * Overload;
        bool isPromising = mild > (known.Sustained ?? 0) && mild < tried.Rate / (1 + BriefProbe.ShortfallMin);
        if (tried.Outcome == SteadyOutcome.Overloaded && isPromising)
            return mild;
        if (known is { Sustained: { } low, Refused: { } high })
            return Math.Sqrt(low * high);
        return tried.IsSustained ? tried.Rate * step : tried.Rate / step;
    }
}
