using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Curves;
using Aurigraph.Capacity.Draws;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Search;

/// <summary>Finds how the knee of a scenario moves with other seeds, inputs, resources and sizes. Closed forms guess each knee.</summary>
/// <param name="runner">Runs the probes.</param>
/// <param name="settings">Seeds and curves.</param>
/// <param name="scenario">The scenario with its inputs as stated.</param>
/// <param name="draws">Its uncertain inputs; null if it has none.</param>
/// <param name="first">Its knee; it has one.</param>
/// <param name="refused">The probe at the lowest rate above the knee that was not sustained.</param>
/// <param name="bound">Its lowest ceiling; infinite when there is none.</param>
/// <param name="log">Records every probe.</param>
/// <param name="cancellation">Cancels all searches.</param>
internal sealed class ScenarioVariants(
    IProbeRunner runner, CapacitySettings settings, ExperimentDefinition scenario, DrawStudy? draws, FoundKnee first, Probe? refused,
    double bound, ProbeLog log, CancellationToken cancellation)
{
    private const double SeedResolution = 1.02;
    private const double GainResolution = 1.04;
    private const double ChangedResolution = 1.08;

    // Draws differ by more than this, so a finer search would not narrow their interval.
    private const double DrawResolution = 1.12;
    private const double TotalIndexMin = 0.02;
    private const int InputsMax = 2;
    private const double LowEnd = 0.05;

    /// <summary>A knee above this share of a ceiling leaves no room for another cause than that resource.</summary>
    private const double FullShare = 0.9;

    private readonly ulong _seed = settings.FirstSeed(scenario);
    private readonly double _knee = first.Bracket.Sustained!.Value;

    /// <summary>A knee that is only known as a range would hide the effect of any change.</summary>
    private bool IsRange => first.Undecided is not null;

    /// <summary>Whether the lowest ceiling explains the knee, at the mean load or in its bursts. Near that ceiling, a missed service level
    /// is only the first sign of an overload.</summary>
    private bool FollowsCeiling =>
        IsNear(bound) || IsNear(bound / BurstPeak.Factor(scenario, new Planning.PlanTarget(_knee, settings.Conditions)));

    /// <summary>Whether formulas give the effects of inputs. Chance then matters little too, so there is only one seed.</summary>
    private bool CalculatesInputs => IsRange || settings.IsBeyondDoubt(scenario, _knee) || (FollowsCeiling && !settings.SimulatesVariants);

    /// <summary>The seeds with which the knee is simulated.</summary>
    public IReadOnlyList<ulong> Seeds => CalculatesInputs && !settings.SearchesEachSeed ? [_seed] : [.. settings.Seeds(scenario)];

    /// <summary>The knees with all seeds but the first.</summary>
    public Task<KneeBracket[]> SeedsAsync() =>
        Task.WhenAll(Seeds.Skip(1).Select(seed => KneeAsync(ProbePurpose.Seeds, scenario, seed, SeedResolution)));

    /// <summary>Proves the bottleneck. Returns null if the knee is a range, or if it follows a ceiling that no other is close to. A
    /// thorough study proves that one too.</summary>
    /// <param name="ceilings">The ceilings of the scenario, lowest first.</param>
    public async Task<LimitFinding?> LimitAsync(IReadOnlyList<Ceiling> ceilings) =>
        IsRange || (!settings.IsThorough && FollowsCeiling && LimitCandidates.Combined(ceilings).Count == 0) ? null
        : await new LimitProof(relaxed => KneeAsync(ProbePurpose.Limit, relaxed, _seed, GainResolution))
            .FindAsync(scenario, ceilings, _knee, refused).ConfigureAwait(false);

    /// <summary>The further curves, if the settings ask for them.</summary>
    public async Task<CapacityCurve[]> CurvesAsync() =>
        settings.WithCurves ? await Task.WhenAll(CurveFamily.Of(scenario).Select(CurveAsync)).ConfigureAwait(false) : [];

    /// <summary>Computes the interval over all draws from closed forms. Simulated draws and the knee with the inputs as stated give the
    /// ratio between simulation and closed form.</summary>
    public async Task<DrawnCapacity?> DrawnAsync(Task<KneeBracket[]> seeds)
    {
        if (draws is null)
            return null;
        SimulatedDraw[] done = await DrawsAsync(draws).ConfigureAwait(false);
        List<double> ratios = [.. done.Where(d => d.ClosedForm < ScenarioSearch.RateMax).Select(d => d.Knee.Middle / d.ClosedForm)];
        if (!(bound > 0 && bound < ScenarioSearch.RateMax))
            return await Task.Run(() => draws.Find(ratios), cancellation).ConfigureAwait(false);
        ratios.Add(_knee / bound);
        double[] byChance = [_knee / bound, .. (await seeds.ConfigureAwait(false)).Select(s => s.Middle / bound)];
        return await Task.Run(() => draws.Find(ratios, byChance), cancellation).ConfigureAwait(false);
    }

    /// <summary>Selects the inputs that can matter with closed forms, then simulates how much they do.</summary>
    public async Task<InputEffect[]> InputsAsync()
    {
        // Formulas know nothing of what ends a range.
        if (draws is null || IsRange)
            return [];
        IReadOnlyList<UncertainInput> leading = await Task.Run(() => draws.Leading(TotalIndexMin), cancellation).ConfigureAwait(false);
        IEnumerable<Task<InputEffect?>> searches = leading.Take(InputsMax).Select(EffectAsync);
        InputEffect?[] effects = await Task.WhenAll(searches).ConfigureAwait(false);
        return [.. effects.OfType<InputEffect>().OrderByDescending(e => Math.Abs(e.KneeWhenCheap - e.KneeWhenDear))];
    }

    private static string CostName(string path) => path.Split('.') is ["costs", var name, ..] ? name : "";

    private bool IsNear(double tps) => _knee >= FullShare * tps && _knee * FullShare <= tps;

    private async Task<CapacityCurve> CurveAsync(CurveFamily family)
    {
        CurvePoint[] points = await Task.WhenAll(family.Variants.Select(async variant =>
        {
            bool fits = variant.Scenario.Deployment.Containers.All(c => c.FixedMemory <= c.Memory);
            KneeBracket? found =
                fits ? await KneeAsync(ProbePurpose.Curves, variant.Scenario, _seed, ChangedResolution).ConfigureAwait(false) : null;
            return new CurvePoint(variant.X, found is { Sustained: not null } ? found.Middle : null);
        })).ConfigureAwait(false);
        return new CapacityCurve
        {
            Name = family.Name,
            InputLabel = family.InputLabel,
            OutputLabel = "sustained TPS",
            Points = points,
            Fit = family.Name switch
            {
                "validators" => ServerFit.Of(points),
                "cores" => ScalabilityFit.Of(points, "cores"),
                _ => null,
            },
        };
    }

    /// <summary>Simulates as many draws as there are seeds, each with its own.</summary>
    private async Task<SimulatedDraw[]> DrawsAsync(DrawStudy study)
    {
        if (CalculatesInputs)
            return [];
        IEnumerable<(ulong Seed, ExperimentDefinition? Experiment, double Form)> simulated = settings.Seeds(scenario)
            .Select((seed, draw) => (Seed: seed, Experiment: study.Experiment(draw), Form: study.ClosedForm(draw)));
        return await Task.WhenAll(simulated.Where(d => d.Experiment is not null && d.Form > 0).Select(async d =>
            new SimulatedDraw(d.Form, await KneeAsync(ProbePurpose.Draws, d.Experiment!, d.Seed, DrawResolution).ConfigureAwait(false))))
            .ConfigureAwait(false);
    }

    /// <summary>Finds the knee at both ends of an input's range, with the other inputs as stated. Null if one sustains nothing.</summary>
    private async Task<InputEffect?> EffectAsync(UncertainInput input)
    {
        ExperimentDefinition?[] ends = [.. new[] { LowEnd, 1 - LowEnd }.Select(share =>
            draws!.Draws.At([.. draws.Draws.Inputs.Select(i => i.Path == input.Path ? share : (double?)null)]).Experiment)];
        if (ends.Any(e => e is null || LowestCeiling.Of(e).Tps == 0))
            return null;
        double[] knees = await Task.WhenAll(ends.Select(async end => CalculatesInputs ? SteadyLoad.Rounded(_knee * Ratio(end!))
            : (await KneeAsync(ProbePurpose.Inputs, end!, _seed, DrawResolution).ConfigureAwait(false)).Middle)).ConfigureAwait(false);
        Array.Sort(knees);
        double uncertainty = scenario.Costs.Uncertainties.GetValueOrDefault(CostName(input.Path));
        return new InputEffect(input.Path, input.Nominal, uncertainty, knees[0], knees[1])
        {
            Span = input.Span,
            Owner = input.Owner,
            IsSimulated = !CalculatesInputs,
        };
    }

    /// <summary>A measured knee is put as far below its throughput as the scenario's own, so that the two can be compared.</summary>
    private async Task<KneeBracket> KneeAsync(ProbePurpose purpose, ExperimentDefinition variant, ulong seed, double resolution)
    {
        bool isAskedFor = purpose == ProbePurpose.Seeds && (settings.SearchesEachSeed || settings.IsThorough);
        var probe = new Trial(runner.For(purpose), settings.Conditions) { Care = isAskedFor ? settings.Care : first.CareNearby };
        double guess = _knee * Ratio(variant);
        var search = new KneeSearch(probe, log, resolution)
        {
            IsThorough = settings.IsThorough,
            Lowest = Math.Max(1, guess / 100),
            Highest = Math.Max(10, guess * 20),
        };
        KneeBracket found = (await search.FindAsync(variant, seed, guess, cancellation).ConfigureAwait(false)).Bracket;
        if (isAskedFor || found.Measured * _knee / first.Bracket.Middle is not { } comparable)
            return found;
        double knee = SteadyLoad.Rounded(comparable);
        return new KneeBracket(knee, SteadyLoad.Rounded(knee * KneeSearch.UsualResolution)) { Measured = knee };
    }

    /// <summary>The lowest ceiling of a variant relative to that of the scenario; 1 if either has none.</summary>
    private double Ratio(ExperimentDefinition variant)
    {
        double then = LowestCeiling.Of(variant).Tps;
        return double.IsFinite(then) && double.IsFinite(bound) && then > 0 ? then / bound : 1;
    }
}

/// <summary>A simulated draw.</summary>
/// <param name="ClosedForm">Its lowest ceiling, transactions per second.</param>
/// <param name="Knee">The bracket of its knee.</param>
internal sealed record SimulatedDraw(double ClosedForm, KneeBracket Knee);
