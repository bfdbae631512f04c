using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Search;

/// <summary>Bisects the knee of each variant.</summary>
/// <param name="runner">Runs the probes.</param>
/// <param name="serviceLevel">The conditions that a load must meet.</param>
/// <param name="log">Records every probe.</param>
/// <param name="unsettledSpan">The factor from the first knee to the lowest load that is known to fail for more than not
/// settling.</param>
internal sealed class BisectedVariants(IProbeRunner runner, IReadOnlyList<Threshold> serviceLevel, ProbeLog log, double unsettledSpan)
    : IVariantKnees
{
    private const double GainResolution = 1.04;

    /// <inheritdoc/>
    /// <remarks>If the guess is good, two probes are enough, one on each side of it.</remarks>
    public Task<KneeBracket> NearAsync(
        ExperimentDefinition variant, ulong seed, double guess, double resolution, CancellationToken cancellation) =>
        new KneeSearch(RoughProbe(resolution), log).FindAsync(variant, seed, guess / Math.Sqrt(resolution), resolution, resolution,
            Math.Max(1, guess / 100), Math.Max(guess * 20, 10), cancellation);

    /// <inheritdoc/>
    /// <remarks>If closed forms expect no gain, one probe can confirm that: it fails just above the old knee, and still commits about as
    /// much as before.</remarks>
    public async Task<KneeBracket> RelaxedAsync(
        ExperimentDefinition relaxed, ulong seed, double knee, double guess, CancellationToken cancellation)
    {
        double half = Math.Sqrt(GainResolution);
        if (guess < knee * half)
        {
            Probe above = await RoughProbe(GainResolution).AskAsync(relaxed, SteadyLoad.Rounded(knee * half), seed, cancellation)
                .ConfigureAwait(false);
            log.Add(relaxed, above);
            if (above.IsSustained)
                guess = knee * GainResolution;
            else if (above.CommittedTps >= knee / half)
                return new KneeBracket(SteadyLoad.Rounded(knee / half), above.Rate);
        }
        return await NearAsync(relaxed, seed, guess, GainResolution, cancellation).ConfigureAwait(false);
    }

    /// <summary>Waiting for a run to settle is expensive, so a probe does that only if the first search shows that this can move a knee by
    /// more than the resolution.</summary>
    private LoadProbe RoughProbe(double resolution) =>
        new(runner, serviceLevel) { StopsEarly = true, Slack = unsettledSpan <= resolution ? (resolution - 1) / 2 : 0 };
}
