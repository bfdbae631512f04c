using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.SteadyStates;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Search;

/// <summary>Finds the knee of a scenario with its inputs as stated and the first seed. It measures the throughput of a mild overload and
/// confirms a load just below it. In any doubt, it bisects instead. Either way, the knee is a load that a <see cref="LoadProbe"/> found
/// sustained, and a slightly higher one is known to fail.</summary>
/// <param name="runner">Runs the probes.</param>
/// <param name="settings">The service level and the method.</param>
/// <param name="scenario">The scenario.</param>
/// <param name="log">Records every probe.</param>
/// <param name="lowest">The lowest rate to try, transactions per second.</param>
/// <param name="highest">The highest rate to try.</param>
internal sealed class FirstKneeSearch(
    IProbeRunner runner, CapacitySettings settings, ExperimentDefinition scenario, ProbeLog log, double lowest, double highest)
{
    /// <summary>The factor within which a knee is found unless the search is thorough. Seeds differ by about this much.</summary>
    public const double Resolution = 1.03;

    private const double ThoroughResolution = 1.0075;

    /// <summary>A load that is at most this factor above a measured knee must be known to fail.</summary>
    private const double BracketMax = 1.12;

    /// <summary>A guess: random arrivals overflow a mempool now and then if its ceiling is within this factor of the throughput.</summary>
    private const double OverflowFactor = 1.5;

    /// <summary>Overflows come in clusters, and may refuse 0.1 % of a load. A window with fewer transactions can miss them all.</summary>
    private const double OverflowTransactions = 50_000;

    private const string Collapses = "its throughput collapses under overload";

    private static readonly MildOverload Mild = new(1.06, 1.1);

    /// <summary>The loads to confirm, as shares of the lowest throughput seen. At the throughput itself, a queue never settles.</summary>
    private static readonly double[] ConfirmedShares = [0.99, 0.985, 0.97];

    private readonly ulong _seed = settings.FirstSeed(scenario);

    /// <summary>The last run that was sustained; each is at a higher rate than the one before.</summary>
    private SteadyRun? _sustained;

    /// <summary>Bisects from the lowest ceiling.</summary>
    /// <param name="guess">That ceiling, transactions per second.</param>
    /// <param name="cancellation">Cancels the search.</param>
    public async Task<FirstKnee> BisectAsync(double guess, CancellationToken cancellation)
    {
        // The first probe is above the ceiling and its error, because the throughput under overload shows where the knee is.
        KneeBracket bracket = await new KneeSearch(Probe(stopsEarly: false), log)
            .FindAsync(scenario, _seed, guess * Mild.Aim, 1.2, ThoroughResolution, lowest, highest, cancellation)
            .ConfigureAwait(false);
        return new FirstKnee(bracket, _sustained);
    }

    /// <summary>Measures the knee, or bisects it and says why.</summary>
    /// <param name="guess">The lowest ceiling, transactions per second.</param>
    /// <param name="ceilings">All ceilings, lowest first.</param>
    /// <param name="pace">How short runs can be.</param>
    /// <param name="cancellation">Cancels the search.</param>
    public async Task<FirstKnee> MeasureAsync(double guess, IReadOnlyList<Ceiling> ceilings, ShortRuns pace, CancellationToken cancellation)
    {
        if (Unmeasurable(ceilings, pace) is { } obstacle)
            return await BisectWithLongRunsAsync(guess, obstacle, cancellation).ConfigureAwait(false);
        KneeBracket brief = await new OverloadSearch(new BriefProbe(runner, settings.Conditions, pace), log, Mild)
            .FindAsync(scenario, _seed, guess, lowest, highest, cancellation).ConfigureAwait(false);
        if (SlowLimits.Below(ceilings, brief.Middle) is { } slow)
            return await BisectWithLongRunsAsync(guess, TooSlow(slow), cancellation).ConfigureAwait(false);
        if (ceilings.Any(c => c.Resource == Resources.Mempool && c.Tps < OverflowFactor * brief.Middle))
            return await BisectOverflowsAsync(brief, cancellation).ConfigureAwait(false);
        if (brief.Middle > 0)
            runner.Estimated(new EarlyKnee(scenario.Name, brief.Middle, KneeBasis.Simulated));
        FirstKnee found = brief.Measured is { } throughput
            ? await ConfirmAsync(throughput, brief.Refused!.Value, pace, cancellation).ConfigureAwait(false)
            : await FallBackAsync(brief.Sustained ?? lowest, brief.Refused, NoMildOverload(brief), cancellation).ConfigureAwait(false);
        KneeBracket bracket = found.FallbackReason is null ? found.Bracket with { Measured = brief.Measured } : found.Bracket;
        return found with { Bracket = bracket, Brief = brief.Middle };
    }

    private static string TooSlow(Ceiling slow) => $"only long runs show its limit, {slow.Resource}";

    private string? Unmeasurable(IReadOnlyList<Ceiling> ceilings, ShortRuns pace)
    {
        if (scenario.Workload is not { Burst: null, Trace: null })
            return "its load is uneven";
        if (scenario.Workload.Retry is not null)
            return "the retries of its clients add to an overload";
        if (scenario.Pauses is not null || scenario.Storage.CheckpointInterval is not null)
            return "a short run can miss its pauses or whole checkpoints";
        if (pace.IsCut)
            return "its finality takes seconds";
        return SlowLimits.Below(ceilings) is { } slow ? TooSlow(slow) : null;
    }

    private string NoMildOverload(KneeBracket brief)
    {
        if (brief.Sustained is null)
            return "no short run passed";
        if (brief.Refused is null)
            return "no load overloaded it";
        bool isLate = log.Of(scenario, _seed).Any(p => p.Rate == brief.Refused && p.Outcome == SteadyOutcome.MissesServiceLevel);
        return isLate ? "it misses the service level before it is overloaded" : Collapses;
    }

    private async Task<FirstKnee> ConfirmAsync(double throughput, double refused, ShortRuns pace, CancellationToken cancellation)
    {
        LoadProbe probe = LoadProbe.Short(runner, settings.Conditions, pace) with { Sustained = Keep };
        string failure = "";
        foreach (double share in ConfirmedShares)
        {
            double rate = SteadyLoad.Rounded(share * throughput);
            Probe answer = await probe.AskAsync(scenario, rate, _seed, cancellation).ConfigureAwait(false);
            log.Add(scenario, answer);
            if (answer.IsSustained)
                return await BoundAsync(rate, refused, pace, cancellation).ConfigureAwait(false);
            (refused, failure) = (rate, answer.Reason);
            throughput = Math.Clamp(answer.CommittedTps, rate / Resolution, rate);
        }
        return await FallBackAsync(refused / Resolution, refused, $"a load just below its highest throughput failed ({failure})",
            cancellation).ConfigureAwait(false);
    }

    /// <summary>A throughput that has collapsed a little is confirmed too. So a load close above it must fail.</summary>
    private async Task<FirstKnee> BoundAsync(double sustained, double refused, ShortRuns pace, CancellationToken cancellation)
    {
        if (refused <= sustained * BracketMax)
            return new FirstKnee(new KneeBracket(sustained, refused), _sustained);
        Probe above = (await new BriefProbe(runner, settings.Conditions, pace)
            .AskAsync(scenario, SteadyLoad.Rounded(sustained * Mild.Max), _seed, cancellation).ConfigureAwait(false)).Probe;
        log.Add(scenario, above);
        return above.IsSustained ? await FallBackAsync(above.Rate, refused, Collapses, cancellation).ConfigureAwait(false)
            : new FirstKnee(new KneeBracket(sustained, above.Rate), _sustained);
    }

    /// <summary>Finality differs between the halves of a window with one whole checkpoint, so such a run need not settle.</summary>
    private Task<FirstKnee> BisectWithLongRunsAsync(double guess, string reason, CancellationToken cancellation)
    {
        LoadProbe probe = !scenario.Storage.WritesWholeCheckpoints ? Probe(stopsEarly: true)
            : LoadProbe.Covering(runner, settings.Conditions, Planning.DesignTrial.FirstWindow(scenario, guess)) with { Sustained = Keep };
        return FallBackAsync(probe, guess, refused: null, reason, cancellation);
    }

    private async Task<FirstKnee> BisectOverflowsAsync(KneeBracket brief, CancellationToken cancellation)
    {
        LoadProbe patient = Probe(stopsEarly: true) with { TransactionsMin = OverflowTransactions };
        FirstKnee found = await FallBackAsync(patient, brief.Middle / Resolution, brief.Refused,
            "only long runs show how often its mempool overflows", cancellation).ConfigureAwait(false);
        return found with { Brief = brief.Middle };
    }

    private Task<FirstKnee> FallBackAsync(double guess, double? refused, string reason, CancellationToken cancellation) =>
        FallBackAsync(Probe(stopsEarly: true), guess, refused, reason, cancellation);

    private async Task<FirstKnee> FallBackAsync(
        LoadProbe probe, double guess, double? refused, string reason, CancellationToken cancellation)
    {
        var search = new KneeSearch(probe, log) { Refused = refused };
        KneeBracket bracket = await search.FindAsync(scenario, _seed, guess, Resolution, Resolution, lowest, highest, cancellation)
            .ConfigureAwait(false);
        return new FirstKnee(bracket, _sustained) { FallbackReason = reason };
    }

    private LoadProbe Probe(bool stopsEarly) => new(runner, settings.Conditions) { StopsEarly = stopsEarly, Sustained = Keep };

    private void Keep(SteadyRun run) => _sustained = run;
}

/// <summary>The knee of a scenario with its inputs as stated and the first seed.</summary>
/// <param name="Bracket">The knee, and the lowest load that failed.</param>
/// <param name="Run">The run that sustained the knee; null if no load was sustained.</param>
internal sealed record FirstKnee(KneeBracket Bracket, SteadyRun? Run)
{
    /// <summary>The knee by short runs alone, transactions per second; 0 if they found none or were not tried.</summary>
    public double Brief { get; init; }

    /// <summary>How short the further runs of the scenario may be; null if short runs did not find this knee.</summary>
    public ShortRuns? TrustedPace { get; init; }

    /// <summary>Why it was bisected although it should have been measured, as a clause; otherwise null.</summary>
    public string? FallbackReason { get; init; }
}
