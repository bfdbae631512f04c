using Aurigraph.Capacity.Ceilings;
using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Search;

/// <summary>Measures the knee of each variant under a mild overload, and corrects it as much as the scenario's own needed.</summary>
/// <param name="probe">Tests one rate.</param>
/// <param name="log">Records every probe.</param>
/// <param name="first">The knee of the scenario, as confirmed and as short runs found it.</param>
/// <param name="inDoubt">Finds the knees that short runs cannot.</param>
internal sealed class MeasuredVariants(BriefProbe probe, ProbeLog log, FirstKnee first, IVariantKnees inDoubt) : IVariantKnees
{
    /// <summary>A gain that is closer than this to the one that makes a bottleneck may be on either side of it.</summary>
    private const double GainError = 0.015;

    private const double UnchangedShare = 0.01;

    /// <summary>For a variant that closed forms expect to have the same knee. Small differences count here.</summary>
    private static readonly MildOverload Unchanged = new(1.08, 1.15);

    /// <summary>For others, where closed forms can be a tenth off.</summary>
    private static readonly MildOverload Changed = new(1.12, 1.25);

    private readonly double _knee = first.Bracket.Sustained!.Value;

    private double Scale => _knee / first.Brief;

    /// <inheritdoc/>
    public async Task<KneeBracket> NearAsync(
        ExperimentDefinition variant, ulong seed, double guess, double resolution, CancellationToken cancellation)
    {
        (KneeBracket? found, double near) = await MeasureAsync(variant, seed, guess, cancellation).ConfigureAwait(false);
        return found ?? await inDoubt.NearAsync(variant, seed, near, resolution, cancellation).ConfigureAwait(false);
    }

    /// <inheritdoc/>
    public async Task<KneeBracket> RelaxedAsync(
        ExperimentDefinition relaxed, ulong seed, double knee, double guess, CancellationToken cancellation)
    {
        (KneeBracket? found, double near) = await MeasureAsync(relaxed, seed, guess, cancellation).ConfigureAwait(false);
        return found is not null && Decides(found, knee) ? found
            : await inDoubt.RelaxedAsync(relaxed, seed, knee, near, cancellation).ConfigureAwait(false);
    }

    /// <summary>Whether it is clear on which side of the gain that makes a bottleneck a new knee lies.</summary>
    private static bool Decides(KneeBracket found, double knee)
    {
        double decisive = knee * (1 + LimitProof.DecisiveGain);
        return found.Measured is { } measured ? Math.Abs(measured - decisive) > GainError * knee
            : found.Sustained > decisive || found.Refused < decisive;
    }

    /// <summary>Returns the knee, or null if a resource that short runs do not show may limit it; and the best guess so far.</summary>
    private async Task<(KneeBracket? Found, double Guess)> MeasureAsync(
        ExperimentDefinition variant, ulong seed, double guess, CancellationToken cancellation)
    {
        IReadOnlyList<Ceiling> ceilings = CeilingLadder.Of(variant);
        if (SlowLimits.Below(ceilings) is not null)
            return (null, guess);
        var search = new OverloadSearch(probe, log, Math.Abs((guess / _knee) - 1) < UnchangedShare ? Unchanged : Changed);
        KneeBracket brief = await search.FindAsync(variant, seed, guess / Scale, Math.Max(1, guess / 100), Math.Max(guess * 20, 10),
            cancellation).ConfigureAwait(false);
        KneeBracket found = Scaled(brief.Measured) is { } knee
            ? new KneeBracket(knee, SteadyLoad.Rounded(knee * FirstKneeSearch.Resolution)) { Measured = knee }
            : new KneeBracket(Scaled(brief.Sustained), Scaled(brief.Refused));
        return (SlowLimits.Below(ceilings, found.Middle) is null ? found : null, found.Middle > 0 ? found.Middle : guess);
    }

    private double? Scaled(double? rate) => rate is { } known ? SteadyLoad.Rounded(known * Scale) : null;
}
