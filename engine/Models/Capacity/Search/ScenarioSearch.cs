using System.Globalization;
using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Curves;
using Aurigraph.Capacity.Draws;
using Aurigraph.Capacity.Horizons;
using Aurigraph.Capacity.SteadyStates;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Search;

/// <summary>Determines the capacity of one scenario: its knee, the intervals and the bottleneck. Independent simulations are started
/// together; the runner decides how many run in parallel.</summary>
public sealed class ScenarioSearch
{
    private const double FirstResolution = 1.0075;
    private const double SeedResolution = 1.02;
    private const double ChangedResolution = 1.08;

    // The first probe is above the lowest ceiling and its error, because the throughput under overload shows where the knee is.
    private const double FirstOverload = 1.06;

    // Draws differ by more than this, so a finer search would not narrow their interval.
    private const double DrawResolution = 1.12;
    private const double IdleShare = 0.01;
    private const double IdleRateMin = 2;
    private const double IdleRateMax = 1_000;
    private const double EffectMin = 0.03;
    private const int InputsMax = 2;
    private const double GainResolution = 1.04;
    private const double TotalIndexMin = 0.02;
    private const double LowEnd = 0.05;
    private const double RateMax = 20e6;

    private readonly IProbeRunner _runner;
    private readonly CapacitySettings _settings;
    private readonly ExperimentDefinition _scenario;
    private readonly ProbeLog _log;
    private readonly KneeSearch _search;
    private readonly LoadProbe _probe;
    private readonly DrawStudy? _draws;
    private Task<Probe>? _idle;

    /// <summary>The last run that the first search found sustained; each is at a higher rate than the one before.</summary>
    private SteadyRun? _highest;

    /// <summary>The factor from the first knee to the lowest load that is known to fail for more than not settling.</summary>
    private double _unsettledSpan = double.PositiveInfinity;

    /// <summary>Creates a search without starting it.</summary>
    /// <param name="runner">Runs the probes.</param>
    /// <param name="settings">Service level and number of seeds.</param>
    /// <param name="scenario">The scenario with its inputs as stated.</param>
    /// <param name="log">Records every probe.</param>
    /// <param name="draws">The uncertain inputs of the scenario; null when only those of its cost table are known.</param>
    public ScenarioSearch(
        IProbeRunner runner, CapacitySettings settings, ExperimentDefinition scenario, ProbeLog log, DrawStudy? draws = null)
    {
        _draws = draws is { Draws.Inputs.Count: > 0 } ? draws : null;
        (_runner, _settings, _scenario, _log) = (runner, settings, scenario, log);
        _probe = new LoadProbe(runner, settings.Conditions);
        _search = new KneeSearch(new LoadProbe(runner, settings.Conditions) { Sustained = (_, run) => _highest = run }, log);
    }

    /// <summary>Tests the lowest load, at which the system is almost idle. It runs only once, even if called repeatedly.</summary>
    /// <returns>Null when the scenario has no load to test; <see cref="FindAsync"/> reports the reason.</returns>
    public async Task<Probe?> IdleAsync(CancellationToken cancellation) =>
        _scenario.Workload.Closed is not null || Misfit is not null || LowestForm(_scenario) == 0
        ? null : await (_idle ??= AskAsync(Lowest(LowestForm(_scenario)), cancellation)).ConfigureAwait(false);

    /// <summary>Determines the capacity of the scenario.</summary>
    /// <exception cref="CapacityException">The clients wait for answers, or even the lowest load fails for a reason other than the service
    /// level.</exception>
    public async Task<ScenarioCapacity> FindAsync(CancellationToken cancellation)
    {
        if (_scenario.Workload.Closed is not null)
            throw new CapacityException(_scenario.Name,
                "its clients wait for answers (`workload.arrival: closed`), so there is no rate to search; use an open arrival process "
                    + "such as `poisson`");
        IReadOnlyList<Ceiling> ceilings = CeilingLadder.Of(_scenario);
        if (Misfit is { } misfit)
            return Without(CapacityOutcome.DoesNotFit, ceilings,
                Text($"{misfit.Id} needs {misfit.FixedMemory.Bytes / 1e6:0.#} MB before the first transaction; its limit is ")
                + Text($"{misfit.Memory.Bytes / 1e6:0.#} MB"));
        double bound = LowestForm(_scenario);
        if (bound == 0)
            return Without(CapacityOutcome.DoesNotFit, ceilings, ceilings[0].Formula);
        double lowest = Lowest(bound);
        Probe idle = (await IdleAsync(cancellation).ConfigureAwait(false))!;
        if (!idle.IsSustained)
            return WithoutKnee(idle, ceilings);
        // The first search runs one probe at a time, which leaves a core for the closed forms.
        Task<IReadOnlyList<UncertainInput>?> leading = Task.Run(() => _draws?.Leading(TotalIndexMin), cancellation);
        KneeBracket bracket = await BracketAsync(bound, lowest, cancellation).ConfigureAwait(false);
        if (bracket.Sustained is not { } knee)
            return Without(CapacityOutcome.NotSteady, ceilings, Text($"no load above {lowest:0} transactions per second was sustained"));
        Task<HorizonVerdict> horizon = HorizonProbe.JudgeAsync(_runner, _settings, _scenario, _highest!, cancellation);
        Task<ScenarioCapacity> found = bracket.Refused is not { } refused
            ? Task.FromResult(Without(CapacityOutcome.Unbounded, ceilings,
                Text($"the service level still holds at {knee:0} transactions per second, the highest rate tried")))
            : AroundAsync(knee, refused, bound, ceilings, leading, cancellation);
        await Task.WhenAll(found, horizon).ConfigureAwait(false);
        return await found.ConfigureAwait(false) with { Horizon = await horizon.ConfigureAwait(false) };
    }

    /// <summary>Brackets the knee with the first seed; the first part of <see cref="FindAsync"/>.</summary>
    /// <param name="bound">The lowest ceiling, transactions per second; infinite when there is none.</param>
    /// <param name="lowest">The lowest rate to try, transactions per second.</param>
    /// <param name="cancellation">Cancels the search.</param>
    internal Task<KneeBracket> BracketAsync(double bound, double lowest, CancellationToken cancellation)
    {
        double highest = double.IsFinite(bound) ? Math.Min(RateMax, bound * 4) : RateMax;
        return _search.FindAsync(_scenario, _settings.FirstSeed(_scenario), Start(bound) * FirstOverload, 1.2, FirstResolution, lowest,
            highest, cancellation);
    }

    private Container? Misfit => _scenario.Deployment.Containers.FirstOrDefault(c => c.FixedMemory > c.Memory);

    private double Lowest(double bound) =>
        SteadyLoad.Rounded(Math.Min(Start(bound) / 2, Math.Max(IdleRateMin, Math.Min(Start(bound) * IdleShare, IdleRateMax))));

    private double Start(double bound) => double.IsFinite(bound) ? bound : Math.Max(1_000, _scenario.Workload.PeakRate);

    private async Task<ScenarioCapacity> AroundAsync(
        double knee, double refused, double bound, IReadOnlyList<Ceiling> ceilings, Task<IReadOnlyList<UncertainInput>?> leading,
        CancellationToken cancellation)
    {
        _runner.Entered(_scenario.Name, SearchStage.Around);
        IReadOnlyList<Probe> first = _log.Of(_scenario, _settings.FirstSeed(_scenario));
        // No load above the throughput under overload is sustained, unless that throughput has collapsed.
        _unsettledSpan = first.Where(p => p.Rate > knee && p.Outcome != SteadyOutcome.Unsettled)
            .Select(p => p.Outcome == SteadyOutcome.Overloaded && p.CommittedTps * SeedResolution >= knee ? p.CommittedTps : p.Rate)
            .Append(double.PositiveInfinity).Min() / knee;
        // The longest runs start first, so that none of them keeps a single core busy at the end.
        Task<SteadyRun> seventy = FullRunAsync(SteadyLoad.Rounded(knee * 0.7), cancellation);
        Task<SteadyRun> atKnee = FullRunAsync(knee, cancellation);
        Task<KneeBracket[]> seeds =
            Task.WhenAll(OtherSeeds().Select(s => NearAsync(_scenario, s, knee, SeedResolution, cancellation)));
        Task<SimulatedDraw[]> draws = DrawsAsync(knee, bound, cancellation);
        Task<LimitFinding> limit = new LimitProof((relaxed, from) => RelaxedAsync(relaxed, from, bound, cancellation))
            .FindAsync(_scenario, ceilings, knee, first.FirstOrDefault(p => p.Rate == refused));
        Task<DrawnCapacity?> drawn = DrawnAsync(draws, seeds, knee, bound);
        Task<InputEffect[]> inputs = InputsAsync(leading, knee, bound, cancellation);
        Task<Probe[]> shape =
            Task.WhenAll(new[] { 0.25, 0.5, 0.85 }.Select(share => AskAsync(SteadyLoad.Rounded(knee * share), cancellation)));
        Task<CapacityCurve[]> curves = CurvesAsync(knee, bound, cancellation);
        SteadyRun atSeventy = await seventy.ConfigureAwait(false);
        double? gap = await ContainerLoss.GapAsync(_runner, _scenario, atSeventy, SteadyLoad.Rounded(knee * 0.7), cancellation)
            .ConfigureAwait(false);
        RetryOverload? overload = await RetryStorm.AtPlannedRateAsync(_runner, _scenario, cancellation).ConfigureAwait(false);
        await Task.WhenAll(seeds, drawn, limit, inputs, shape, curves, atKnee).ConfigureAwait(false);
        return new ScenarioCapacity
        {
            Experiment = _scenario,
            Outcome = CapacityOutcome.Sustained,
            Remark = "",
            Knee = KneeIntervals.Over(KneeIntervals.Of(new KneeBracket(knee, refused), await seeds.ConfigureAwait(false),
                [.. (await draws.ConfigureAwait(false)).Select(d => d.Knee)]), await drawn.ConfigureAwait(false)),
            Drawn = await drawn.ConfigureAwait(false),
            AtSeventyPercent = new LoadPoint(SteadyLoad.Rounded(knee * 0.7), atSeventy.Result),
            AtKnee = new LoadPoint(knee, (await atKnee.ConfigureAwait(false)).Result),
            Ceilings = ceilings,
            Limit = (await limit.ConfigureAwait(false)).Limit,
            Gains = (await limit.ConfigureAwait(false)).Gains,
            Inputs = await inputs.ConfigureAwait(false),
            ContainerLossGapMs = gap,
            RetryOverload = overload,
            CheapestChange = null,
            ClaimMode = [],
            Probes = _log.Of(_scenario, _settings.FirstSeed(_scenario)),
            Curves = [.. await curves.ConfigureAwait(false)],
        };
    }

    private async Task<CapacityCurve[]> CurvesAsync(double knee, double bound, CancellationToken cancellation) => _settings.WithCurves
        ? await Task.WhenAll(CurveFamily.Of(_scenario).Select(family => CurveAsync(family, knee, bound, cancellation)))
            .ConfigureAwait(false)
        : [];

    private async Task<CapacityCurve> CurveAsync(CurveFamily family, double knee, double bound, CancellationToken cancellation)
    {
        CurvePoint[] points = await Task.WhenAll(family.Variants.Select(async variant =>
        {
            bool fits = variant.Scenario.Deployment.Containers.All(c => c.FixedMemory <= c.Memory);
            KneeBracket? found = fits ? await NearAsync(variant.Scenario, _settings.FirstSeed(_scenario),
                knee * Ratio(variant.Scenario, bound), ChangedResolution, cancellation).ConfigureAwait(false) : null;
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

    private async Task<SimulatedDraw[]> DrawsAsync(double knee, double bound, CancellationToken cancellation)
    {
        if (_draws is null)
            return await CostDrawsAsync(knee, bound, cancellation).ConfigureAwait(false);
        IEnumerable<(ulong Seed, ExperimentDefinition? Experiment, double Form)> simulated = _settings.Seeds(_scenario)
            .Select((seed, draw) => (Seed: seed, Experiment: _draws.Experiment(draw), Form: _draws.ClosedForm(draw)));
        return await Task.WhenAll(simulated.Where(d => d.Experiment is not null && d.Form > 0).Select(async d =>
            new SimulatedDraw(d.Form, await NearAsync(d.Experiment!,
                d.Seed, knee * Ratio(d.Experiment!, bound), DrawResolution, cancellation).ConfigureAwait(false))))
                .ConfigureAwait(false);
    }

    /// <summary>Computes the interval over all draws from closed forms. Simulated draws and the knee with the inputs as stated give the
    /// ratio between simulation and closed form.</summary>
    private async Task<DrawnCapacity?> DrawnAsync(Task<SimulatedDraw[]> simulated, Task<KneeBracket[]> seeds, double knee, double bound)
    {
        if (_draws is null)
            return null;
        SimulatedDraw[] done = await simulated.ConfigureAwait(false);
        List<double> ratios = [.. done.Where(d => d.ClosedForm < RateMax).Select(d => d.Knee.Middle / d.ClosedForm)];
        if (!(bound > 0 && bound < RateMax))
            return await Task.Run(() => _draws.Find(ratios)).ConfigureAwait(false);
        ratios.Add(knee / bound);
        double[] byChance = [knee / bound, .. (await seeds.ConfigureAwait(false)).Select(s => s.Middle / bound)];
        return await Task.Run(() => _draws.Find(ratios, byChance)).ConfigureAwait(false);
    }

    private async Task<SimulatedDraw[]> CostDrawsAsync(double knee, double bound, CancellationToken cancellation)
    {
        if (_scenario.Costs.Uncertainties.Values.All(u => u == 0))
            return [];
        ulong[] seeds = [.. _settings.Seeds(_scenario)];
        IReadOnlyList<CostTable> tables = CostDraw.Hypercube(_scenario.Costs, seeds.Length, _settings.FirstSeed(_scenario));
        return await Task.WhenAll(tables.Select(async (table, i) =>
        {
            ExperimentDefinition drawn = _scenario with { Costs = table };
            return new SimulatedDraw(LowestForm(drawn),
                await NearAsync(drawn, seeds[i], knee * Ratio(drawn, bound), DrawResolution, cancellation).ConfigureAwait(false));
        })).ConfigureAwait(false);
    }

    /// <summary>Selects the inputs that can matter with closed forms, then simulates how much they do.</summary>
    private async Task<InputEffect[]> InputsAsync(
        Task<IReadOnlyList<UncertainInput>?> leading, double knee, double bound, CancellationToken cancellation)
    {
        if (await leading.ConfigureAwait(false) is { } inputs)
            return await LeadingInputsAsync(inputs, knee, bound, cancellation).ConfigureAwait(false);
        var candidates = _scenario.Costs.Uncertainties
            .Where(u => u.Value > 0)
            .Select(u =>
                (u.Key, u.Value, Dear: Ratio(Scaled(u.Key, 1 + u.Value), bound), Cheap: Ratio(Scaled(u.Key, 1 / (1 + u.Value)), bound)))
            .Where(c => c.Cheap - c.Dear > EffectMin)
            .OrderByDescending(c => c.Cheap - c.Dear).ThenBy(c => c.Key, StringComparer.Ordinal)
            .Take(InputsMax).ToList();
        InputEffect[] effects = await Task.WhenAll(candidates.Select(async c =>
        {
            Task<KneeBracket> dear =
                NearAsync(Scaled(c.Key, 1 + c.Value), _settings.FirstSeed(_scenario), knee * c.Dear, ChangedResolution, cancellation);
            Task<KneeBracket> cheap = NearAsync(Scaled(c.Key, 1 / (1 + c.Value)), _settings.FirstSeed(_scenario), knee * c.Cheap,
                ChangedResolution, cancellation);
            return new InputEffect(c.Key, _scenario.Costs.Text(c.Key), c.Value,
                (await dear.ConfigureAwait(false)).Middle, (await cheap.ConfigureAwait(false)).Middle);
        })).ConfigureAwait(false);
        return [.. effects.OrderByDescending(e => Math.Abs(e.KneeWhenCheap - e.KneeWhenDear))];
    }

    /// <summary>Takes the inputs that matter most according to closed forms, and simulates both ends of their range with all other inputs
    /// as stated.</summary>
    private async Task<InputEffect[]> LeadingInputsAsync(
        IReadOnlyList<UncertainInput> inputs, double knee, double bound, CancellationToken cancellation)
    {
        InputEffect?[] effects = await Task.WhenAll(inputs.Take(InputsMax).Select(async leading =>
        {
            ExperimentDefinition?[] ends = [.. new[] { LowEnd, 1 - LowEnd }.Select(share =>
                _draws!.Draws.At([.. _draws.Draws.Inputs.Select(i => i.Path == leading.Path ? share : (double?)null)]).Experiment)];
            if (ends.Any(e => e is null || LowestForm(e) == 0))
                return null;
            KneeBracket[] found = await Task.WhenAll(ends.Select(e =>
                NearAsync(e!, _settings.FirstSeed(_scenario), knee * Ratio(e!, bound), DrawResolution, cancellation)))
                .ConfigureAwait(false);
            double[] knees = [.. found.Select(f => f.Middle).Order()];
            return new InputEffect(leading.Path, leading.Nominal, _scenario.Costs.Uncertainties.GetValueOrDefault(
                CostName(leading.Path)), knees[0], knees[1]) { Span = leading.Span, Owner = leading.Owner };
        })).ConfigureAwait(false);
        return [.. effects.OfType<InputEffect>().OrderByDescending(e => Math.Abs(e.KneeWhenCheap - e.KneeWhenDear))];
    }

    private static string CostName(string path) => path.Split('.') is ["costs", var name, ..] ? name : "";

    private ExperimentDefinition Scaled(string input, double factor) => _scenario with { Costs = _scenario.Costs.Scaled(input, factor) };

    private IEnumerable<ulong> OtherSeeds() => _settings.Seeds(_scenario).Skip(1);

    /// <summary>Searches near a guess. If the guess is good, two probes are enough, one on each side of it.</summary>
    private Task<KneeBracket> NearAsync(
        ExperimentDefinition scenario, ulong seed, double guess, double resolution, CancellationToken cancellation) =>
        new KneeSearch(RoughProbe(resolution), _log).FindAsync(scenario, seed, guess / Math.Sqrt(resolution), resolution, resolution,
            Math.Max(1, guess / 100), Math.Max(guess * 20, 10), cancellation);

    /// <summary>Finds the knee with more of a resource. If closed forms expect no gain, one probe can confirm that: it fails just above the
    /// old knee, and still commits about as much as before.</summary>
    private async Task<KneeBracket> RelaxedAsync(ExperimentDefinition relaxed, double knee, double bound, CancellationToken cancellation)
    {
        (double half, double guess) = (Math.Sqrt(GainResolution), knee * Ratio(relaxed, bound));
        ulong seed = _settings.FirstSeed(_scenario);
        if (guess < knee * half)
        {
            Probe above = await RoughProbe(GainResolution).AskAsync(relaxed, SteadyLoad.Rounded(knee * half), seed, cancellation)
                .ConfigureAwait(false);
            _log.Add(relaxed, above);
            if (above.IsSustained)
                guess = knee * GainResolution;
            else if (above.CommittedTps >= knee / half)
                return new KneeBracket(SteadyLoad.Rounded(knee / half), above.Rate);
        }
        return await NearAsync(relaxed, seed, guess, GainResolution, cancellation).ConfigureAwait(false);
    }

    /// <summary>A probe for the searches after the first. Waiting for a run to settle is expensive, so it does that only if the first
    /// search shows that this can move a knee by more than the resolution.</summary>
    private LoadProbe RoughProbe(double resolution) =>
        new(_runner, _settings.Conditions) { StopsEarly = true, Slack = _unsettledSpan <= resolution ? (resolution - 1) / 2 : 0 };

    private async Task<Probe> AskAsync(double rate, CancellationToken cancellation)
    {
        Probe answer = await _probe.AskAsync(_scenario, rate, _settings.FirstSeed(_scenario), cancellation).ConfigureAwait(false);
        _log.Add(_scenario, answer);
        return answer;
    }

    /// <summary>A run with the warm-up and duration of the scenario.</summary>
    private Task<SteadyRun> FullRunAsync(double rate, CancellationToken cancellation) =>
        new SteadyRunner(_runner).RunAsync(_scenario, rate, _settings.FirstSeed(_scenario), _scenario.Warmup, _scenario.Duration,
            _settings.Conditions, cancellation);

    /// <summary>Ceilings of nodes that only follow the log count too: every node must keep up.</summary>
    private static double LowestForm(ExperimentDefinition scenario) =>
        CeilingLadder.Of(scenario) is [var lowest, ..] ? lowest.Tps : double.PositiveInfinity;

    private static double Ratio(ExperimentDefinition changed, double bound)
    {
        double then = LowestForm(changed);
        return double.IsFinite(then) && double.IsFinite(bound) && then > 0 ? then / bound : 1;
    }

    private ScenarioCapacity WithoutKnee(Probe idle, IReadOnlyList<Ceiling> ceilings) => idle.Outcome switch
    {
        SteadyOutcome.MissesServiceLevel =>
            Without(CapacityOutcome.MissesWhenIdle, ceilings, Text($"even at {idle.Rate:0.#} transactions per second, {idle.Reason}")),
        SteadyOutcome.Unsettled => Without(CapacityOutcome.NotSteady, ceilings,
            Text($"even at {idle.Rate:0.#} transactions per second there is no steady state: {idle.Reason}")),
        _ => throw new CapacityException(_scenario.Name,
            Text($"the lowest load tried, {idle.Rate:0.#} transactions per second, already fails: {idle.Reason}. ")
                + "There is no knee to search for; run the scenario by itself to see why"),
    };

    private ScenarioCapacity Without(CapacityOutcome outcome, IReadOnlyList<Ceiling> ceilings, string remark) => new()
    {
        Experiment = _scenario,
        Outcome = outcome,
        Remark = remark,
        Knee = null,
        AtSeventyPercent = null,
        AtKnee = null,
        Ceilings = ceilings,
        Limit = null,
        Gains = [],
        Inputs = [],
        ContainerLossGapMs = null,
        CheapestChange = null,
        ClaimMode = [],
        Probes = _log.Of(_scenario, _settings.FirstSeed(_scenario)),
        Curves = [],
        Drawn = _draws?.Find([]),
    };

    private static string Text(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);
}

/// <summary>A simulated draw.</summary>
/// <param name="ClosedForm">Its lowest ceiling, transactions per second.</param>
/// <param name="Knee">The bracket of its knee.</param>
internal sealed record SimulatedDraw(double ClosedForm, KneeBracket Knee);
