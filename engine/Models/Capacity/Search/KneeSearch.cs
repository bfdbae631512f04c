using Aurigraph.Capacity.SteadyStates;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Search;

/// <summary>Finds the highest sustained rate of a scenario: first one rate that is sustained and one that is not, then bisection between
/// them. An overloaded network commits about as much as it can sustain, so the rates around that throughput are tried first.</summary>
/// <param name="probe">Tests one rate.</param>
/// <param name="log">Records every probe.</param>
public sealed class KneeSearch(LoadProbe probe, ProbeLog log)
{
    private const int ProbesMax = 40;
    private const double RoundedOff = 0.002;

    /// <summary>Throughput misleads if it collapses under overload, or if the service level fails long before. So it chooses only a few
    /// probes.</summary>
    private const int AimedMax = 3;

    /// <summary>A throughput below this share of the load may have collapsed. A milder overload then tells more.</summary>
    private const double CommittedShareMin = 0.75;

    /// <summary>A rate that is already known not to be sustained, transactions per second; null if there is none.</summary>
    public double? Refused { get; init; }

    /// <summary>Moves away from a guess until the knee is bracketed, then bisects on a logarithmic scale.</summary>
    /// <param name="scenario">The scenario with the costs to use.</param>
    /// <param name="seed">Seed of the runs.</param>
    /// <param name="guess">The first rate to try, transactions per second, positive.</param>
    /// <param name="step">Factor of the first two steps away from the guess, above 1. It is squared for each further step.</param>
    /// <param name="resolution">The search ends when the two rates differ by at most this factor, above 1.</param>
    /// <param name="lowest">The lowest rate to try. If it is not sustained, there is no knee.</param>
    /// <param name="highest">The highest rate to try.</param>
    /// <param name="cancellation">Cancels the search.</param>
    public async Task<KneeBracket> FindAsync(ExperimentDefinition scenario, ulong seed, double guess, double step, double resolution,
        double lowest, double highest, CancellationToken cancellation)
    {
        double? sustained = null;
        double? refused = Refused;
        double? throughput = null;
        (int aimed, int steps) = (0, 0);
        double rate = Math.Clamp(guess, lowest, highest);
        for (int i = 0; i < ProbesMax; i++)
        {
            rate = SteadyLoad.Rounded(rate);
            Probe answer = await probe.AskAsync(scenario, rate, seed, cancellation).ConfigureAwait(false);
            log.Add(scenario, answer);
            if (answer.IsSustained)
                sustained = rate;
            else
                refused = rate;
            if (answer.Outcome == SteadyOutcome.Overloaded)
                throughput = answer.CommittedTps >= CommittedShareMin * rate ? answer.CommittedTps : null;
            if (refused <= sustained * resolution * (1 + RoundedOff) || sustained >= SteadyLoad.Rounded(highest)
                || refused <= SteadyLoad.Rounded(lowest))
                break;
            if (aimed < AimedMax && Aim(new KneeBracket(sustained, refused), throughput, resolution) is { } aim)
            {
                (rate, step) = (aim, Math.Min(step, Math.Pow(resolution, 4)));
                aimed++;
            }
            else if (sustained is { } low && refused is { } high)
            {
                rate = Math.Sqrt(low * high);
            }
            else
            {
                // Under heavy overload, go at least half of the way down to what was committed.
                double half = answer is { Outcome: SteadyOutcome.Overloaded, CommittedTps: > 0 }
                    ? Math.Sqrt(rate / answer.CommittedTps) : 1;
                rate = answer.IsSustained ? rate * step : rate / Math.Max(step, half);
                step *= ++steps > 1 ? step : 1;
            }
            rate = Math.Clamp(rate, lowest, highest);
        }
        return new KneeBracket(sustained, refused);
    }

    /// <summary>The next rate if the knee is at the throughput under overload: just below it, and then one resolution higher.</summary>
    /// <returns>Null if that throughput is unknown or has proved too low, or if one bisection ends the search.</returns>
    private static double? Aim(KneeBracket known, double? throughput, double resolution)
    {
        if (throughput is not { } knee || known.Refused is not { } refused
            || refused <= known.Sustained * resolution * resolution || known.Sustained > knee * resolution * resolution)
            return null;
        return Math.Max(Math.Min(knee / Math.Sqrt(resolution), refused / resolution), (known.Sustained ?? 0) * resolution);
    }
}

/// <summary>The two rates between which a knee lies.</summary>
/// <param name="Sustained">The highest sustained rate; null when no rate was sustained.</param>
/// <param name="Refused">The lowest rate that was not sustained; null when all were.</param>
public sealed record KneeBracket(double? Sustained, double? Refused)
{
    /// <summary>The throughput of a mild overload, transactions per second; null if the knee was only bracketed.</summary>
    public double? Measured { get; init; }

    /// <summary>The best estimate: what was measured, or else the geometric mean of both rates, or the sustained one if only that is
    /// known; 0 when nothing was sustained.</summary>
    public double Middle =>
        Measured ?? SteadyLoad.Rounded(this is { Sustained: { } low, Refused: { } high } ? Math.Sqrt(low * high) : Sustained ?? 0);
}
