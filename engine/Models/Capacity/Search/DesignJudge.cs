using System.Globalization;
using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Horizons;
using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.SteadyStates;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Search;

/// <summary>Judges one design: its highest load, the load that recovers from a restart, its limit, its memory and its horizon. A user's
/// scenario, the designs that a study advises and its cases all get their figures here, so that none is judged more leniently.</summary>
/// <param name="runner">Runs the probes.</param>
/// <param name="settings">The service level, the horizon and the method.</param>
/// <param name="design">The design. Its planned load is the highest rate of its stages.</param>
/// <param name="log">Records every probe.</param>
public sealed class DesignJudge(IProbeRunner runner, CapacitySettings settings, ExperimentDefinition design, ProbeLog log)
{
    private const double IdleShare = 0.01;
    private const double IdleRateMin = 2;
    private const double IdleRateMax = 1_000;
    private const double ThoroughResolution = 1.0075;

    /// <summary>A guess: a resource limits a knee that uses at least this share of it.</summary>
    private const double LimitingShareMin = 0.75;

    private readonly Lazy<IReadOnlyList<Ceiling>> _ceilings = new(() => CeilingLadder.Of(design));
    private Task<Probe>? _idle;

    /// <summary>The load at which the search begins, transactions per second; above 0. Null to begin at the lowest ceiling, after a run
    /// almost without load.</summary>
    public double? Expected { get; init; }

    /// <summary>No lower load is searched, transactions per second; null to go down to an almost idle network.</summary>
    public double? LowestOfInterest { get; init; }

    /// <summary>Whether a study advises the design. Any other gets no restart if it misses its planned load beyond doubt.</summary>
    public bool IsAdvised { get; init; }

    /// <summary>Whether the <see cref="Expected"/> load is a close estimate, so that the search only needs to confirm it.</summary>
    public bool Confirms { get; init; }

    /// <summary>The ceilings, lowest first.</summary>
    internal IReadOnlyList<Ceiling> Ceilings => _ceilings.Value;

    /// <summary>The lowest ceiling. Nodes that only follow the log count too, because every node must keep up.</summary>
    internal double Bound => Ceilings is [var lowest, ..] ? lowest.Tps / TracePeak.Factor(design.Workload) : double.PositiveInfinity;

    /// <summary>The knee by formulas: the <see cref="Bound"/>, less the room that bursts need.</summary>
    internal double Calculated => Bound / BurstPeak.Factor(design, new PlanTarget(Bound, settings.Conditions));

    /// <summary>The probes so far, by rising rate.</summary>
    internal IReadOnlyList<Probe> Probes => log.Of(design, settings.FirstSeed(design));

    private Container? Misfit => design.Deployment.Containers.FirstOrDefault(c => c.FixedMemory > c.Memory);

    private double Guess => Expected ?? (double.IsFinite(Bound) ? Calculated : Math.Max(1_000, design.Workload.PeakRate));

    private double Lowest => SteadyLoad.Rounded(Math.Min(Guess / 2, Math.Max(IdleRateMin, Math.Min(Guess * IdleShare, IdleRateMax))));

    /// <summary>Judges the design. The result has no intervals, and its limit comes from the ceilings.</summary>
    /// <exception cref="CapacityException">The clients wait for answers, or even the lowest load fails for a reason other than the service
    /// level.</exception>
    public async Task<ScenarioCapacity> JudgeAsync(CancellationToken cancellation) =>
        await HopelessAsync(cancellation).ConfigureAwait(false)
        ?? await DescribeAsync(await HighestAsync(cancellation).ConfigureAwait(false), cancellation).ConfigureAwait(false);

    /// <summary>Tests the lowest load, once; null if the design has no load to test.</summary>
    internal async Task<Probe?> IdleAsync(CancellationToken cancellation) =>
        design.Workload.Closed is not null || Misfit is not null || Bound == 0
        ? null : await (_idle ??= AskIdleAsync(cancellation)).ConfigureAwait(false);

    /// <summary>The first step: the result for a design that sustains no load at all, and null for any other.</summary>
    internal async Task<ScenarioCapacity?> HopelessAsync(CancellationToken cancellation)
    {
        if (design.Workload.Closed is not null)
            throw new CapacityException(design.Name,
                "its clients wait for answers (`workload.arrival: closed`), so there is no rate to search; use an open arrival process "
                    + "such as `poisson`");
        if (Misfit is { } misfit)
            return Without(CapacityOutcome.DoesNotFit,
                Text($"{misfit.Id} needs {misfit.FixedMemory.Bytes / 1e6:0.#} MB before the first transaction; its limit is ")
                + Text($"{misfit.Memory.Bytes / 1e6:0.#} MB"));
        if (Bound == 0)
            return Without(CapacityOutcome.DoesNotFit, Ceilings[0].Formula);
        if (Expected is not null || await IdleAsync(cancellation).ConfigureAwait(false) is not { } idle
            || idle.Outcome is SteadyOutcome.Sustained or SteadyOutcome.Undecided)
            return null;
        Estimate(0);
        return WithoutKnee(idle) with { FallbackReason = settings.IsThorough ? null : "it did not sustain even a nearly idle load" };
    }

    /// <summary>The second step: the knee.</summary>
    internal async Task<FoundKnee> HighestAsync(CancellationToken cancellation)
    {
        var probe = new Trial(runner.For(ProbePurpose.Knee), settings.Conditions) { Care = settings.Care };
        double resolution = settings.IsThorough ? ThoroughResolution : Confirms ? KneeSearch.DesignResolution : KneeSearch.UsualResolution;
        var search = new KneeSearch(probe, log, resolution)
        {
            IsThorough = settings.IsThorough,
            Confirms = Confirms,
            Ceiling = Confirms ? Bound : null,
            Lowest = Math.Max(Lowest, LowestOfInterest ?? 0),
            Highest = Math.Min(ScenarioSearch.RateMax, Bound * TracePeak.Factor(design.Workload) * 4),
        };
        FoundKnee first = await search.FindAsync(design, settings.FirstSeed(design), Guess, cancellation).ConfigureAwait(false);
        Estimate(first.Bracket.Sustained ?? 0);
        return first;
    }

    /// <summary>The third step: everything but the knee.</summary>
    internal async Task<ScenarioCapacity> DescribeAsync(FoundKnee first, CancellationToken cancellation)
    {
        if (first.Bracket.Sustained is not { } knee)
        {
            return Without(CapacityOutcome.NotSteady, Text($"no load above {Lowest:0} transactions per second was sustained"))
                with { FallbackReason = first.FallbackReason };
        }
        Task<ScenarioCapacity> found = first.Bracket.Refused is null
            ? Task.FromResult(Without(CapacityOutcome.Unbounded,
                Text($"the service level still holds at {knee:0} transactions per second, the highest rate tried")))
            : AtKneeAsync(first, knee, cancellation);
        Task<(HorizonVerdict, CapacityCurve?)> horizon =
            HorizonProbe.JudgeAsync(runner.For(ProbePurpose.Load), settings, design, first, cancellation);
        await Task.WhenAll(found, horizon).ConfigureAwait(false);
        (HorizonVerdict verdict, CapacityCurve? byAge) = await horizon.ConfigureAwait(false);
        return await found.ConfigureAwait(false)
            with { Horizon = verdict, Curves = byAge is null ? [] : [byAge], FallbackReason = first.FallbackReason };
    }

    /// <summary>The probe at the lowest load above a knee that failed; null if another search made it.</summary>
    internal Probe? Refused(FoundKnee first) => Probes.LastOrDefault(probe => probe.Rate == first.Bracket.Refused);

    private static string Text(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);

    /// <summary>A rough probe may not say that a design carries no load.</summary>
    private async Task<Probe> AskIdleAsync(CancellationToken cancellation)
    {
        var probe = new Trial(runner.For(ProbePurpose.Idle), settings.Conditions);
        ulong seed = settings.FirstSeed(design);
        Probe answer = await (probe with { Care = ProbeCare.Rough }).AskAsync(design, Lowest, seed, cancellation).ConfigureAwait(false);
        if (!answer.IsSustained)
            answer = await probe.AskAsync(design, Lowest, seed, cancellation).ConfigureAwait(false);
        log.Add(design, answer);
        return answer;
    }

    private async Task<ScenarioCapacity> AtKneeAsync(FoundKnee first, double knee, CancellationToken cancellation)
    {
        IProbeRunner loads = runner.For(ProbePurpose.Load);
        var points = new LoadPoints(loads, settings, design, log, first);
        // The longest runs start first, so that none of them keeps a single core busy at the end.
        Task<double?> recovering = RecoveringAsync(loads, knee, first.Run!, cancellation);
        Task<(LoadPoint Point, double? GapMs)> seventy = points.AtSeventyPercentAsync(cancellation);
        Task<LoadPoint> atKnee = points.AtKneeAsync(cancellation);
        Task<RetryOverload?> overload = RetryStorm.AtPlannedRateAsync(loads, design, cancellation);
        Task light = IsAdvised ? points.LightAsync(cancellation) : Task.CompletedTask;
        await Task.WhenAll(recovering, seventy, atKnee, overload, light).ConfigureAwait(false);
        (LoadPoint usual, double? gapMs) = await seventy.ConfigureAwait(false);
        return Without(CapacityOutcome.Sustained, RangeOf(first)) with
        {
            UndecidedUpTo = first.Undecided is null ? null : first.Bracket.Refused,
            Knee = new KneeEstimate(knee, knee, knee, knee, knee),
            RecoveringTps = await recovering.ConfigureAwait(false),
            AtSeventyPercent = usual,
            AtKnee = await atKnee.ConfigureAwait(false),
            Limit = LimitAt(knee, first),
            ContainerLossGapMs = gapMs,
            RetryOverload = await overload.ConfigureAwait(false),
        };
    }

    private async Task<double?> RecoveringAsync(IProbeRunner loads, double knee, SteadyRun atKnee, CancellationToken cancellation)
    {
        if (!RestartTrial.Suits(design) || (!IsAdvised && settings.IsBeyondDoubt(design, knee)))
            return null;
        double planned = design.Workload.PeakRate;
        return await new RestartTrial(loads, settings.Conditions, design, knee, atKnee)
            .LoadAsync(planned > 0 && planned <= knee ? planned : BestSettings.WithMargin(knee), cancellation)
            .ConfigureAwait(false);
    }

    private static string RangeOf(FoundKnee first) => first is { Undecided: { } doubt, Bracket: { Sustained: { } low, Refused: { } high } }
        ? $"loads between {NumberFormat.Count(low)} and {NumberFormat.Count(high)} TPS are undecided, because {doubt.Reason}" : "";

    private KneeLimit LimitAt(double knee, FoundKnee first)
    {
        Probe? refused = Refused(first);
        string ended = refused?.Reason ?? "";
        bool isOfService = first.Undecided is not null || refused?.Outcome == SteadyOutcome.MissesServiceLevel;
        return (first.Undecided is null ? knee : first.Bracket.Refused) >= LimitingShareMin * Calculated
            && LimitCandidates.Individual(Ceilings) is [var lowest, ..]
            ? new KneeLimit(LimitKind.Resource, [LimitingResource.Of(lowest, knee * TracePeak.Factor(design.Workload))], ended)
            : new KneeLimit(isOfService ? LimitKind.ServiceLevel : LimitKind.Unproven, [], ended);
    }

    private void Estimate(double knee) => runner.Estimated(new EarlyKnee(design.Name, knee, KneeBasis.Simulated));

    private ScenarioCapacity WithoutKnee(Probe idle) => idle.Outcome switch
    {
        SteadyOutcome.MissesServiceLevel => Without(CapacityOutcome.MissesWhenIdle,
            Text($"even at {idle.Rate:0.#} transactions per second, {idle.Reason}")
            + (FarLeaders.Of(design) is null ? "" : " with the leader in the slowest region")),
        SteadyOutcome.Unsettled => Without(CapacityOutcome.NotSteady,
            Text($"even at {idle.Rate:0.#} transactions per second there is no steady state: {idle.Reason}")),
        _ => throw new CapacityException(design.Name,
            Text($"the lowest load tried, {idle.Rate:0.#} transactions per second, already fails: {idle.Reason}. ")
                + "There is no knee to search for; run the scenario by itself to see why"),
    };

    private ScenarioCapacity Without(CapacityOutcome outcome, string remark) => new()
    {
        Experiment = design,
        Outcome = outcome,
        Remark = remark,
        Knee = null,
        AtSeventyPercent = null,
        AtKnee = null,
        Ceilings = Ceilings,
        Limit = null,
        Gains = [],
        Inputs = [],
        ContainerLossGapMs = null,
        CheapestChange = null,
        ClaimMode = [],
        Probes = Probes,
        Curves = [],
    };
}
