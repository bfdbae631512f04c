using System.Globalization;
using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Draws;
using Aurigraph.Capacity.Horizons;
using Aurigraph.Capacity.SteadyStates;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Search;

/// <summary>Determines the capacity of one scenario: its knee, the intervals and the bottleneck. Independent simulations are started
/// together; the runner decides how many run in parallel.</summary>
public sealed class ScenarioSearch
{
    /// <summary>No search goes higher, transactions per second.</summary>
    internal const double RateMax = 20e6;

    private const double IdleShare = 0.01;
    private const double IdleRateMin = 2;
    private const double IdleRateMax = 1_000;
    private const double TotalIndexMin = 0.02;

    /// <summary>A guess: short runs may stand for variants if they found the scenario's own knee within this factor.</summary>
    private const double BriefErrorMax = 1.12;

    private readonly IProbeRunner _runner;
    private readonly CapacitySettings _settings;
    private readonly ExperimentDefinition _scenario;
    private readonly ProbeLog _log;
    private readonly DrawStudy? _draws;
    private readonly Lazy<IReadOnlyList<Ceiling>> _ceilings;
    private Task<Probe>? _idle;

    /// <summary>Creates a search without starting it.</summary>
    /// <param name="runner">Runs the probes.</param>
    /// <param name="settings">Service level, number of seeds and method.</param>
    /// <param name="scenario">The scenario with its inputs as stated.</param>
    /// <param name="log">Records every probe.</param>
    /// <param name="draws">The uncertain inputs of the scenario; null when only those of its cost table are known.</param>
    public ScenarioSearch(
        IProbeRunner runner, CapacitySettings settings, ExperimentDefinition scenario, ProbeLog log, DrawStudy? draws = null)
    {
        _draws = draws is { Draws.Inputs.Count: > 0 } ? draws : null;
        (_runner, _settings, _scenario, _log) = (runner, settings, scenario, log);
        _ceilings = new(() => CeilingLadder.Of(scenario));
    }

    /// <summary>The lowest ceiling. Those of nodes that only follow the log count too: every node must keep up.</summary>
    private double Bound =>
        _ceilings.Value is [var lowest, ..] ? lowest.Tps / TracePeak.Factor(_scenario.Workload) : double.PositiveInfinity;

    private Container? Misfit => _scenario.Deployment.Containers.FirstOrDefault(c => c.FixedMemory > c.Memory);

    private double Guess => double.IsFinite(Bound) ? Bound : Math.Max(1_000, _scenario.Workload.PeakRate);

    private double Lowest => SteadyLoad.Rounded(Math.Min(Guess / 2, Math.Max(IdleRateMin, Math.Min(Guess * IdleShare, IdleRateMax))));

    private string NoLoad => Text($"no load above {Lowest:0} transactions per second was sustained");

    /// <summary>Tests the lowest load, at which the system is almost idle. It runs only once, even if called repeatedly.</summary>
    /// <returns>Null when the scenario has no load to test; <see cref="FindAsync"/> reports the reason.</returns>
    public async Task<Probe?> IdleAsync(CancellationToken cancellation) =>
        _scenario.Workload.Closed is not null || Misfit is not null || Bound == 0
        ? null : await (_idle ??= AskIdleAsync(cancellation)).ConfigureAwait(false);

    /// <summary>Determines the capacity of the scenario.</summary>
    /// <exception cref="CapacityException">The clients wait for answers, or even the lowest load fails for a reason other than the service
    /// level.</exception>
    public async Task<ScenarioCapacity> FindAsync(CancellationToken cancellation)
    {
        if (await HopelessAsync(cancellation).ConfigureAwait(false) is { } hopeless)
            return hopeless;
        ShortRuns? pace = await PaceAsync(cancellation).ConfigureAwait(false);
        FirstKnee first = await FirstAsync(pace, cancellation).ConfigureAwait(false);
        Estimate(first.Bracket.Sustained ?? 0);
        return await FromFirstAsync(first, pace, cancellation).ConfigureAwait(false) with { FallbackReason = first.FallbackReason };
    }

    /// <summary>Finds the same knee as <see cref="FindAsync"/>, but nothing around it.</summary>
    /// <returns>Transactions per second; 0 if the scenario does not fit its memory, and null if it sustains no load for another reason.
    /// The remark is empty if there is a knee.</returns>
    /// <exception cref="CapacityException">As in <see cref="FindAsync"/>.</exception>
    public async Task<(double? Tps, string Remark)> KneeAsync(CancellationToken cancellation)
    {
        if (await HopelessAsync(cancellation).ConfigureAwait(false) is { } hopeless)
            return (hopeless.Outcome == CapacityOutcome.DoesNotFit ? 0 : null, hopeless.Remark);
        ShortRuns? pace = await PaceAsync(cancellation).ConfigureAwait(false);
        KneeBracket knee = (await FirstAsync(pace, cancellation).ConfigureAwait(false)).Bracket;
        return (knee.Sustained, knee.Sustained is null ? NoLoad : knee.Refused is null ? "no higher load was tried" : "");
    }

    /// <summary>The result for a scenario that sustains no load at all; null for any other.</summary>
    private async Task<ScenarioCapacity?> HopelessAsync(CancellationToken cancellation)
    {
        if (_scenario.Workload.Closed is not null)
            throw new CapacityException(_scenario.Name,
                "its clients wait for answers (`workload.arrival: closed`), so there is no rate to search; use an open arrival process "
                    + "such as `poisson`");
        if (Misfit is { } misfit)
            return Without(CapacityOutcome.DoesNotFit,
                Text($"{misfit.Id} needs {misfit.FixedMemory.Bytes / 1e6:0.#} MB before the first transaction; its limit is ")
                + Text($"{misfit.Memory.Bytes / 1e6:0.#} MB"));
        if (Bound == 0)
            return Without(CapacityOutcome.DoesNotFit, _ceilings.Value[0].Formula);
        Probe idle = (await IdleAsync(cancellation).ConfigureAwait(false))!;
        if (idle.IsSustained)
            return null;
        Estimate(0);
        return WithoutKnee(idle) with { FallbackReason = _settings.IsThorough ? null : "it did not sustain even a nearly idle load" };
    }

    private async Task<ShortRuns?> PaceAsync(CancellationToken cancellation) =>
        _settings.IsThorough ? null : ShortRuns.Of(_scenario, (await IdleAsync(cancellation).ConfigureAwait(false))!.Finality.P95 ?? 0);

    /// <summary>Finds the knee with the first seed; the first part of <see cref="FindAsync"/>.</summary>
    /// <param name="pace">How short runs can be; null to bisect.</param>
    /// <param name="cancellation">Cancels the search.</param>
    internal Task<FirstKnee> FirstAsync(ShortRuns? pace, CancellationToken cancellation)
    {
        var search = new FirstKneeSearch(_runner.For(ProbePurpose.Knee), _settings, _scenario, _log, Lowest, Math.Min(RateMax, Bound * 4));
        return pace is null ? search.BisectAsync(Guess, cancellation) : search.MeasureAsync(Guess, _ceilings.Value, pace, cancellation);
    }

    /// <summary>Only a whole probe may say that a scenario carries no load.</summary>
    private async Task<Probe> AskIdleAsync(CancellationToken cancellation)
    {
        (IProbeRunner runner, ulong seed) = (_runner.For(ProbePurpose.Idle), _settings.FirstSeed(_scenario));
        Probe? answer = _settings.IsThorough ? null : await LoadProbe.Glance(runner, _settings.Conditions, ShortRuns.Of(_scenario, 0))
            .AskAsync(_scenario, Lowest, seed, cancellation).ConfigureAwait(false);
        if (answer is not { IsSustained: true })
        {
            answer = await new LoadProbe(runner, _settings.Conditions).AskAsync(_scenario, Lowest, seed, cancellation)
                .ConfigureAwait(false);
        }
        _log.Add(_scenario, answer);
        return answer;
    }

    private async Task<ScenarioCapacity> FromFirstAsync(FirstKnee first, ShortRuns? pace, CancellationToken cancellation)
    {
        if (first.Bracket.Sustained is not { } knee)
            return Without(CapacityOutcome.NotSteady, NoLoad);
        bool isBriefRight = first.Brief <= knee * BriefErrorMax && knee <= first.Brief * BriefErrorMax;
        ShortRuns? trusted = isBriefRight ? pace : null;
        Task<HorizonVerdict> horizon =
            HorizonProbe.JudgeAsync(_runner.For(ProbePurpose.Load), _settings, _scenario, first.Run!, trusted, cancellation);
        Task<ScenarioCapacity> found = first.Bracket.Refused is null
            ? Task.FromResult(Without(CapacityOutcome.Unbounded,
                Text($"the service level still holds at {knee:0} transactions per second, the highest rate tried")))
            : AroundAsync(first, knee, trusted, cancellation);
        await Task.WhenAll(found, horizon).ConfigureAwait(false);
        return await found.ConfigureAwait(false) with { Horizon = await horizon.ConfigureAwait(false) };
    }

    private async Task<ScenarioCapacity> AroundAsync(FirstKnee first, double knee, ShortRuns? pace, CancellationToken cancellation)
    {
        _runner.Entered(_scenario.Name, SearchStage.Around);
        IReadOnlyList<Probe> tried = _log.Of(_scenario, _settings.FirstSeed(_scenario));
        double unsettledSpan = UnsettledSpan(tried, knee);
        var variants = new ScenarioVariants(purpose => KneesFor(purpose, pace, first, unsettledSpan), _settings, _scenario, _draws,
            knee, Bound, cancellation);
        IProbeRunner loads = _runner.For(ProbePurpose.Load);
        var points = new LoadPoints(loads, _settings, _scenario, _log, pace);
        // The longest runs start first, so that none of them keeps a single core busy at the end.
        Task<(LoadPoint Point, double? GapMs)> seventy = points.AtSeventyPercentAsync(knee, cancellation);
        Task<LoadPoint> atKnee = points.AtKneeAsync(knee, first.Run!, cancellation);
        Task<InputEffect[]> inputs = variants.InputsAsync(Task.Run(() => _draws?.Leading(TotalIndexMin), cancellation));
        Task<KneeBracket[]> seeds = variants.SeedsAsync();
        Task<SimulatedDraw[]> draws = variants.DrawsAsync();
        Task<LimitFinding> limit = variants.LimitAsync(_ceilings.Value, tried.LastOrDefault(p => p.Rate == first.Bracket.Refused));
        Task<DrawnCapacity?> drawn = variants.DrawnAsync(draws, seeds);
        Task shape = points.CurveAsync(knee, cancellation);
        Task<CapacityCurve[]> curves = variants.CurvesAsync();
        Task<RetryOverload?> overload = RetryStorm.AtPlannedRateAsync(loads, _scenario, cancellation);
        await Task.WhenAll(seventy, seeds, drawn, limit, inputs, shape, curves, atKnee, overload).ConfigureAwait(false);
        KneeEstimate simulated = KneeIntervals.Of(first.Bracket, await seeds.ConfigureAwait(false),
            [.. (await draws.ConfigureAwait(false)).Select(d => d.Knee)]);
        return new ScenarioCapacity
        {
            Experiment = _scenario,
            Outcome = CapacityOutcome.Sustained,
            Remark = "",
            Knee = KneeIntervals.Over(simulated, await drawn.ConfigureAwait(false)),
            Drawn = await drawn.ConfigureAwait(false),
            AtSeventyPercent = (await seventy.ConfigureAwait(false)).Point,
            AtKnee = await atKnee.ConfigureAwait(false),
            Ceilings = _ceilings.Value,
            Limit = (await limit.ConfigureAwait(false)).Limit,
            Gains = (await limit.ConfigureAwait(false)).Gains,
            Inputs = await inputs.ConfigureAwait(false),
            ContainerLossGapMs = (await seventy.ConfigureAwait(false)).GapMs,
            RetryOverload = await overload.ConfigureAwait(false),
            CheapestChange = null,
            ClaimMode = [],
            Probes = _log.Of(_scenario, _settings.FirstSeed(_scenario)),
            Curves = [.. await curves.ConfigureAwait(false)],
        };
    }

    /// <summary>The factor from the knee to the lowest load that is known to fail for more than not settling. No load above the
    /// throughput under overload is sustained, unless that throughput has collapsed.</summary>
    private static double UnsettledSpan(IReadOnlyList<Probe> tried, double knee) => tried
        .Where(p => p.Rate > knee && p.Outcome is not (SteadyOutcome.Unsettled or SteadyOutcome.Sustained))
        .Select(p =>
            p.Outcome == SteadyOutcome.Overloaded && p.CommittedTps * ScenarioVariants.SeedResolution >= knee ? p.CommittedTps : p.Rate)
        .Append(double.PositiveInfinity).Min() / knee;

    private IVariantKnees KneesFor(ProbePurpose purpose, ShortRuns? pace, FirstKnee first, double unsettledSpan)
    {
        IProbeRunner runner = _runner.For(purpose);
        var bisected = new BisectedVariants(runner, _settings.Conditions, _log, unsettledSpan);
        if (pace is null || (purpose == ProbePurpose.Seeds && _settings.SearchesEachSeed))
            return bisected;
        return new MeasuredVariants(new BriefProbe(runner, _settings.Conditions, pace), _log, first, bisected);
    }

    private void Estimate(double knee) => _runner.Estimated(new EarlyKnee(_scenario.Name, knee, KneeBasis.Simulated));

    private ScenarioCapacity WithoutKnee(Probe idle) => idle.Outcome switch
    {
        SteadyOutcome.MissesServiceLevel =>
            Without(CapacityOutcome.MissesWhenIdle, Text($"even at {idle.Rate:0.#} transactions per second, {idle.Reason}")),
        SteadyOutcome.Unsettled => Without(CapacityOutcome.NotSteady,
            Text($"even at {idle.Rate:0.#} transactions per second there is no steady state: {idle.Reason}")),
        _ => throw new CapacityException(_scenario.Name,
            Text($"the lowest load tried, {idle.Rate:0.#} transactions per second, already fails: {idle.Reason}. ")
                + "There is no knee to search for; run the scenario by itself to see why"),
    };

    private ScenarioCapacity Without(CapacityOutcome outcome, string remark) => new()
    {
        Experiment = _scenario,
        Outcome = outcome,
        Remark = remark,
        Knee = null,
        AtSeventyPercent = null,
        AtKnee = null,
        Ceilings = _ceilings.Value,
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
