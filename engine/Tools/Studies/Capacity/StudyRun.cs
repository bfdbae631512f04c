using System.Collections.Concurrent;
using Aurigraph.Capacity.Accuracy;
using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Draws;
using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Reports.Capacity;
using Aurigraph.Runs;
using Aurigraph.Runs.Jobs;
using Aurigraph.Runs.Progress;
using Aurigraph.Studies.Capacity.Questions;

namespace Aurigraph.Studies.Capacity;

/// <summary>Runs a capacity study. Knees are shown as soon as they are known: first calculated, then simulated.</summary>
public sealed class StudyRun
{
    private readonly IReadOnlyList<LoadedScenario> _scenarios;
    private readonly IJobRunner _jobs;
    private readonly ProbeCounter _tally;
    private readonly SimulatedProbes _probes;
    private readonly YieldingRunner _yielding;
    private readonly StudyClaims _claims = new();

    // The latest finding for each scenario, which a study keeps if it is cancelled.
    private readonly ConcurrentDictionary<string, ScenarioCapacity> _known = new(StringComparer.Ordinal);

    private StudyRun(IReadOnlyList<LoadedScenario> scenarios, IJobRunner jobs, ProbeCounter tally) =>
        (_scenarios, _jobs, _tally, _probes, _yielding) =
            (scenarios, jobs, tally, new SimulatedProbes(jobs, tally), new YieldingRunner(jobs));

    /// <summary>Runs the study. If it is cancelled, returns a partial one: the scenarios that are done, and the early knees of the
    /// others.</summary>
    /// <param name="order">The request.</param>
    /// <param name="scenarios">The scenarios, each with another name.</param>
    /// <param name="jobs">Runs the probes.</param>
    /// <param name="display">Shows the progress; null for nowhere.</param>
    /// <param name="watched">Lets other processes follow the study; null for none.</param>
    /// <param name="cancellation">Cancels the study.</param>
    /// <exception cref="CapacityException">The capacity of a scenario cannot be determined.</exception>
    /// <exception cref="UnsafeProbeException">A probe violated a safety property.</exception>
    public static CapacityStudy Execute(StudyRequest order, IReadOnlyList<LoadedScenario> scenarios, IJobRunner jobs,
        IProgressDisplay? display, ProgressFile? watched, CancellationToken cancellation)
    {
        ArgumentNullException.ThrowIfNull(order);
        using var tally = new ProbeCounter(display, watched, [.. scenarios.Select(s => s.Experiment.Name)], order.Settings)
        {
            Questions = order.Questions.Count,
        };
        foreach (EarlyKnee knee in scenarios.Select(s => Calculated(s.Experiment)).OfType<EarlyKnee>())
            tally.Estimated(knee);
        // Among several scenarios, the subject of the questions is not known yet.
        foreach (Question question in scenarios.Count == 1 ? order.Questions : [])
        {
            if (question.Of(scenarios[0], out _) is { } changed && Calculated(changed.Experiment) is { Tps: > 0 and double tps })
                tally.Announce("bound", CapacityReport.EarlyCase(new StudyCase(question.Text, tps, null) { IsAsked = true }));
        }
        CapacityStudy study = new StudyRun(scenarios, jobs, tally).RunAsync(order, display, cancellation).GetAwaiter().GetResult();
        if (!study.Partial)
            tally.Ended();
        return CheapestChange.AddTo(study, scenarios) with { Effort = tally.Effort(jobs.Slots) };
    }

    /// <summary>The lowest ceiling; null if nothing limits the rate, or if clients wait for answers and so have none.</summary>
    internal static EarlyKnee? Calculated(ExperimentDefinition scenario) =>
        scenario.Workload.Closed is null && CeilingLadder.Of(scenario) is [var lowest, ..] && double.IsFinite(lowest.Tps)
            ? new EarlyKnee(scenario.Name, lowest.Tps / TracePeak.Factor(scenario.Workload), KneeBasis.Calculated) : null;

    /// <summary>Awaits a search. If it fails, cancels the others, because their results would not be reported.</summary>
    private static async Task<ScenarioCapacity> Stopping(Task<ScenarioCapacity> search, CancellationTokenSource stop)
    {
        try
        {
            return await search.ConfigureAwait(false);
        }
        catch (Exception problem) when (problem is not OperationCanceledException)
        {
            await stop.CancelAsync().ConfigureAwait(false);
            throw;
        }
    }

    private async Task<CapacityStudy> RunAsync(StudyRequest order, IProgressDisplay? display, CancellationToken cancellation)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        SearchSet? searches = null;
        try
        {
            searches = await SearchSet.BeginAsync(order, _scenarios, _probes, cancellation).ConfigureAwait(false);
            Task<ScenarioCapacity[]> answers = Task.WhenAll(_scenarios.Zip(searches.Searches,
                (scenario, search) => Stopping(AnswerAsync(searches, scenario, search, stop.Token), stop)));
            await AnnounceVerdictAsync(searches, answers).ConfigureAwait(false);
            CapacityStudy study = Study(searches, await answers.ConfigureAwait(false));
            return await ExplainAsync(study, searches.Order, display, cancellation).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (cancellation.IsCancellationRequested)
        {
            ScenarioCapacity[] done = [.. _scenarios.Select(s => _known.GetValueOrDefault(s.Experiment.Name)).OfType<ScenarioCapacity>()];
            return Study(searches ?? new SearchSet(order, "", [], new ProbeLog()), done) with { Partial = true };
        }
    }

    /// <summary>Whether the planned loads are sustained is known long before the ranges, causes and remedies are.</summary>
    private async Task AnnounceVerdictAsync(SearchSet searches, Task answers)
    {
        await Task.WhenAny(_tally.FirstKnees, answers).ConfigureAwait(false);
        Task knees = _scenarios.All(ClearlyMisses) ? _tally.FirstKnees
            : Task.WhenAll(_scenarios.Select(s => _tally.Settled(s.Experiment.Name)));
        await Task.WhenAny(knees, answers).ConfigureAwait(false);
        if (knees.IsCompleted)
            _tally.Announce("verdict", CapacityReport.EarlyVerdict(Study(searches, [])));
    }

    /// <summary>A first figure is the throughput under an overload. The confirmed knee is lower, or at most a few percent higher.</summary>
    private bool ClearlyMisses(LoadedScenario scenario) =>
        _tally.KneeOf(scenario.Experiment.Name)?.Tps < scenario.Experiment.Workload.PeakRate / 2;

    private async Task<ScenarioCapacity> AnswerAsync(
        SearchSet searches, LoadedScenario scenario, ScenarioSearch search, CancellationToken cancellation)
    {
        CapacitySettings settings = searches.Order.Settings;
        var parts = new SavedParts(_jobs, _tally, settings);
        // This probe may have run already for the service level, so it belongs to no part.
        await search.IdleAsync(cancellation).ConfigureAwait(false);
        (ScenarioCapacity found, IReadOnlyList<Probe> probed) =
            await parts.OfAsync($"knee {search.Points}", scenario, _ => true, KneeAsync).ConfigureAwait(false);
        searches.Log.Restore(scenario.Experiment, probed);
        if (Keep(found).Knee is { } knee)
            _probes.Estimated(new EarlyKnee(found.Name, knee.Mid, KneeBasis.Simulated));
        _probes.Entered(found.Name, found.NeedsBetterSettings ? SearchStage.Settings : SearchStage.Done);
        BestSettings? tuned = await parts
            .OfAsync("settings", scenario, _ => true, () => DesignsFor(scenario, settings).SettingsAsync(found, cancellation))
            .ConfigureAwait(false);
        found = Keep(found with { Tuned = tuned });
        _probes.Entered(found.Name, SearchStage.Done);
        if (found.Knee is null || _claims.RateOf(found) is not { } claimed)
            return found;
        IProbeRunner probes = ProbesFor(ProbePurpose.Claims);
        return Keep(found with
        {
            ClaimMode = await ClaimModeSearch.FindAsync(probes, settings, found, claimed, searches.Log, cancellation).ConfigureAwait(false),
        });

        async Task<(ScenarioCapacity, IReadOnlyList<Probe>)> KneeAsync()
        {
            ScenarioCapacity own = await search.FindAsync(cancellation).ConfigureAwait(false);
            return (own with { Likely = LikelyRangeOf(scenario, own) }, searches.Log.Named(own.Name));
        }
    }

    private static LikelyRange? LikelyRangeOf(LoadedScenario scenario, ScenarioCapacity found) => found.Knee is not { Mid: > 0 } knee
        ? null : LikelyRange.Of(scenario.Experiment, scenario.Reading.Draws!, knee.Mid)
            .Containing(knee.SeedLow, found.UndecidedUpTo ?? knee.SeedHigh);

    private BetterDesigns DesignsFor(LoadedScenario scenario, CapacitySettings settings) =>
        new(scenario, settings, ProbesFor(ProbePurpose.Settings));

    private ScenarioCapacity Keep(ScenarioCapacity found) => _known[found.Name] = found;

    /// <summary>These probes let the search for a first knee go first.</summary>
    private SimulatedProbes ProbesFor(ProbePurpose purpose) => new(_yielding, _tally) { Purpose = purpose };

    /// <summary>Adds the steps, the cases and the recommended design of the subject, and why it differs from the first scenario. If the
    /// subject is the first, the second takes its place in that contrast.</summary>
    private async Task<CapacityStudy> ExplainAsync(
        CapacityStudy study, StudyRequest order, IProgressDisplay? display, CancellationToken cancellation)
    {
        ScenarioCapacity subject = study.Subject!;
        int place = _scenarios.Index().First(s => s.Item.Experiment.Name == subject.Name).Index;
        double planned = subject.Experiment.Workload.PeakRate;
        bool isSolved = study.Scenarios.Any(s => s.Sustains(planned));
        var parts = new SavedParts(_jobs, _tally, order.Settings);
        Task<RecommendedDesign.Found?> design = isSolved || planned <= 0 || !order.Settings.PlansHardware
            ? Task.FromResult<RecommendedDesign.Found?>(null)
            : new RecommendedDesign(order.Settings, _jobs, _tally).FindAsync(_scenarios[place], display, cancellation);
        Task<StepToTarget[]> steps = isSolved ? Task.FromResult<StepToTarget[]>([])
            : parts.OfAsync("steps", _scenarios[place], purpose => purpose == ProbePurpose.Settings, () =>
                DesignsFor(_scenarios[place], order.Settings)
                    .StepsAsync(subject, step => _tally.Announce("step", CapacityReport.EarlyStep(step)), cancellation));
        Task<ScenarioContrast?> contrast = _scenarios.Count < 2 || study.Scenarios[0].Knee is not { Mid: > 0 } knee
            ? Task.FromResult<ScenarioContrast?>(null) : new ContrastStudy(ProbesFor(ProbePurpose.Contrast), order.Settings)
                .FindAsync(_scenarios[0], knee.Mid, _scenarios[Math.Max(1, place)], cancellation);
        Task<StudyCase[]> cases = new CaseStudy(_scenarios[place], subject, order.Settings, ProbesFor(ProbePurpose.Cases))
            .FindAsync(order.Questions, row => _tally.Announce("case", CapacityReport.EarlyCase(row)), cancellation);
        await Task.WhenAll(design, steps, contrast, cases).ConfigureAwait(false);
        if (await design.ConfigureAwait(false) is { } found)
            study = study with { Search = found.Answer, SearchedWith = found.With, SearchedScenario = found.Text };
        study = study with
        {
            Steps = await steps.ConfigureAwait(false),
            Contrast = await contrast.ConfigureAwait(false),
            Cases = await cases.ConfigureAwait(false),
        };
        if (study.AdvisedFor(subject) is not { } advised)
            return study;
        CapacitySettings calculating = order.Settings with { IsThorough = false };
        var ofAdvised = new CaseStudy(_scenarios[place], subject with { Tuned = advised }, calculating, _probes);
        return study with { AdvisedCases = await ofAdvised.FindAsync([], announce: _ => { }, cancellation).ConfigureAwait(false) };
    }

    private CapacityStudy Study(SearchSet searches, IReadOnlyList<ScenarioCapacity> found)
    {
        StudyRequest order = searches.Order;
        List<ScenarioCapacity> done = [.. found.Select(s => KneeError.AddTo(s, ErrorLedger.For(s.Experiment)))];
        List<ExperimentDefinition> all = [.. _scenarios.Select(s => s.Experiment)];
        // A study that is cancelled during its first runs has not chosen its service level yet.
        var unstated = DefaultServiceLevel.Of(all);
        return _claims.AddTo(new CapacityStudy
        {
            Scenarios = done,
            Unfinished =
                [.. all.Where(e => !done.Exists(s => s.Name == e.Name)).Select(e => new UnfinishedScenario(e, _tally.KneeOf(e.Name)))],
            ServiceLevel = order.ServiceLevel ?? unstated.Text,
            ServiceLevelReason = searches.ServiceLevelReason,
            Conditions = order.ServiceLevel is null ? unstated.Conditions : order.Settings.Conditions,
            Seeds = done.MaxBy(s => s.OtherSeeds.Count) is { } most ? [most.Experiment.Seed, .. most.OtherSeeds] : [all[0].Seed],
            IsThorough = order.Settings.IsThorough,
            SearchesEachSeed = order.Settings.SearchesEachSeed,
            Claims = [],
            Contradictions = [],
            Effort = _tally.Effort(_jobs.Slots),
            Version = ThisMachine.Version,
            Environment = ThisMachine.Environment,
            ReplayCommand = order.ReplayCommand,
            TraceHash = searches.Log.TraceHash,
            Partial = false,
            MostClaimed = _claims.MostClaimedFirst(_scenarios)[0].Experiment.Name,
            RequiresHorizon = order.Settings.Horizon is not null,
            BestDesigns = DesignShare.Of([.. done.Where(s => s.Drawn is not null).Select(s => (s.Name, s.Drawn!))]),
        });
    }
}
