using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.SteadyStates;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Search;

/// <summary>
/// Finds the bottleneck at a knee by experiment. Utilisation does not show it: a disk with group commit is always busy, and if two
/// resources are both full, more of only one helps little. Therefore each candidate is enlarged in turn, and those that move the knee are
/// the bottleneck. If none does, candidates are enlarged together.
/// </summary>
/// <param name="kneeOf">Finds the knee of a changed scenario to within a few percent.</param>
internal sealed class LimitProof(Func<ExperimentDefinition, Task<KneeBracket>> kneeOf)
{
    private const double RelaxationFactor = 1.25;

    /// <summary>An enlarged resource moves the knee if the knee rises by at least this share of the added amount. Smaller changes are below
    /// the resolution of the search.</summary>
    private const double GainMin = 0.24;

    /// <summary>Resources that gain at least this share of the largest gain also count as bottleneck: consecutive stages on one lane share
    /// the gain.</summary>
    private const double GainShareMin = 0.5;

    /// <summary>Finds the bottleneck.</summary>
    /// <param name="scenario">The scenario.</param>
    /// <param name="ceilings">The ceilings of the scenario, lowest first.</param>
    /// <param name="knee">The knee of the scenario.</param>
    /// <param name="refused">The probe at the lowest rate above the knee that was not sustained.</param>
    public async Task<LimitFinding> FindAsync(ExperimentDefinition scenario, IReadOnlyList<Ceiling> ceilings, double knee, Probe? refused)
    {
        IReadOnlyList<Ceiling> singly = LimitCandidates.Individual(ceilings);
        List<RelaxedGain> given = [.. await Task.WhenAll(singly.Select(c => GiveAsync(scenario, [c], knee))).ConfigureAwait(false)];
        if (given.All(g => g.Elasticity < GainMin))
            given.AddRange(await TogetherAsync(scenario, LimitCandidates.Combined(ceilings), knee).ConfigureAwait(false));
        return new LimitFinding([.. given.Select(g => g.Gain).OrderByDescending(g => g.Gain)], Limit(given, knee, refused));
    }

    /// <summary>Enlarges all candidates close to the lowest ceiling. If that helps and there are more than two, tests whether the lowest
    /// two are sufficient.</summary>
    private async Task<IReadOnlyList<RelaxedGain>> TogetherAsync(ExperimentDefinition scenario, IReadOnlyList<Ceiling> near, double knee)
    {
        if (near.Count < 2)
            return [];
        RelaxedGain all = await GiveAsync(scenario, near, knee).ConfigureAwait(false);
        if (near.Count == 2 || all.Elasticity < GainMin)
            return [all];
        RelaxedGain pair = await GiveAsync(scenario, [.. near.Take(2)], knee).ConfigureAwait(false);
        return pair.Elasticity >= GainMin ? [pair] : [all];
    }

    private async Task<RelaxedGain> GiveAsync(ExperimentDefinition scenario, IReadOnlyList<Ceiling> ceilings, double knee)
    {
        ExperimentDefinition relaxed = LimitCandidates.Relaxed(scenario, ceilings, RelaxationFactor);
        double factor = ceilings.Min(c => Relaxation.Achieved(scenario, c.Resource, RelaxationFactor));
        double then = (await kneeOf(relaxed).ConfigureAwait(false)).Middle;
        return new RelaxedGain(ceilings, new RelaxationGain([.. ceilings.Select(c => c.Resource)], factor, then, (then / knee) - 1));
    }

    /// <summary>If queueing instead of a full resource breaks the service level, more of a resource helps much less than was added. The
    /// limit is then the service level.</summary>
    private static KneeLimit Limit(IReadOnlyList<RelaxedGain> given, double knee, Probe? refused)
    {
        string ended = refused is null ? "" : refused.Reason;
        double most = given.Select(g => g.Elasticity).DefaultIfEmpty(0).Max();
        bool misses = refused?.Outcome == SteadyOutcome.MissesServiceLevel;
        if (most < (misses ? GainShareMin : GainMin))
            return new KneeLimit(misses ? LimitKind.ServiceLevel : LimitKind.Unproven, [], ended);
        IEnumerable<Ceiling> binding = given.Where(g => g.Elasticity >= Math.Max(GainMin, most * GainShareMin))
            .OrderByDescending(g => g.Elasticity).SelectMany(g => g.Ceilings);
        return new KneeLimit(LimitKind.Resource, [.. binding.DistinctBy(c => c.Resource).Select(c => LimitingResource.Of(c, knee))], ended);
    }

    /// <summary>Enlarged resources and the resulting gain.</summary>
    private sealed record RelaxedGain(IReadOnlyList<Ceiling> Ceilings, RelaxationGain Gain)
    {
        /// <summary>Relative rise of the knee divided by the relative growth of the resource: 1 when a quarter more gains a
        /// quarter.</summary>
        public double Elasticity => Gain.Gain / (Gain.Factor - 1);
    }
}

/// <summary>The result of the search for the bottleneck.</summary>
/// <param name="Gains">The gain of each candidate, largest first.</param>
/// <param name="Limit">The bottleneck.</param>
internal sealed record LimitFinding(IReadOnlyList<RelaxationGain> Gains, KneeLimit Limit);
