using Aurigraph.Capacity.Accuracy;
using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Draws;
using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Runs;
using Aurigraph.Runs.Jobs;
using Aurigraph.Runs.Progress;

namespace Aurigraph.Studies.Capacity;

/// <summary>Runs a capacity study. Knees are shown as soon as they are known: first calculated, then simulated.</summary>
public sealed class StudyRun
{
    private readonly IReadOnlyList<LoadedScenario> _scenarios;
    private readonly IJobRunner _jobs;
    private readonly ProbeCounter _tally;
    private readonly SimulatedProbes _probes;
    private readonly StudyClaims _claims = new();

    private StudyRun(IReadOnlyList<LoadedScenario> scenarios, IJobRunner jobs, ProbeCounter tally) =>
        (_scenarios, _jobs, _tally, _probes) = (scenarios, jobs, tally, new SimulatedProbes(jobs, tally));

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
        using var tally = new ProbeCounter(display, watched, [.. scenarios.Select(s => s.Experiment.Name)], order.Settings);
        foreach (EarlyKnee knee in scenarios.Select(s => Calculated(s.Experiment)).OfType<EarlyKnee>())
            tally.Estimated(knee);
        CapacityStudy study = new StudyRun(scenarios, jobs, tally).RunAsync(order, display, cancellation).GetAwaiter().GetResult();
        return study with { Effort = tally.Effort(jobs.Slots) };
    }

    /// <summary>The lowest ceiling; null if nothing limits the rate, or if clients wait for answers and so have none.</summary>
    private static EarlyKnee? Calculated(ExperimentDefinition scenario) =>
        scenario.Workload.Closed is null && CeilingLadder.Of(scenario) is [var lowest, ..] && double.IsFinite(lowest.Tps)
            ? new EarlyKnee(scenario.Name, lowest.Tps, KneeBasis.Calculated) : null;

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
        Task<ScenarioCapacity>[] answers = [];
        try
        {
            searches = await SearchSet.BeginAsync(order, _scenarios, _probes, cancellation).ConfigureAwait(false);
            var design = new RecommendedDesign(_claims.MostClaimedFirst(_scenarios), searches.Order.Settings, _jobs, _tally, stop.Token);
            await using (design.ConfigureAwait(false))
            {
                answers = [.. _scenarios.Zip(searches.Searches,
                    (scenario, search) => Stopping(AnswerAsync(searches, scenario, search, stop.Token), stop))];
                CapacityStudy study = Study(searches, await Task.WhenAll(answers).ConfigureAwait(false));
                return await design.AddToAsync(study, display, cancellation).ConfigureAwait(false);
            }
        }
        catch (OperationCanceledException) when (cancellation.IsCancellationRequested)
        {
            ScenarioCapacity[] done = await Task.WhenAll(answers.Where(a => a.IsCompletedSuccessfully)).ConfigureAwait(false);
            return Study(searches ?? new SearchSet(order, "", [], new ProbeLog()), done) with { Partial = true };
        }
    }

    private async Task<ScenarioCapacity> AnswerAsync(
        SearchSet searches, LoadedScenario scenario, ScenarioSearch search, CancellationToken cancellation)
    {
        CapacitySettings settings = searches.Order.Settings;
        var change = new HeadStart<PlanTarget, string>(token => GuessTargetAsync(scenario.Experiment, settings, token),
            (target, token) => ProposedChange.FindAsync(scenario, target, token), cancellation);
        await using (change.ConfigureAwait(false))
        {
            ScenarioCapacity found = await search.FindAsync(cancellation).ConfigureAwait(false);
            _probes.Entered(found.Name, SearchStage.Done);
            if (found.Outcome is not (CapacityOutcome.Sustained or CapacityOutcome.DoesNotFit))
                return found;
            if (found.Knee is not null && _claims.RateOf(found) is { } claimed)
            {
                var probes = new SimulatedProbes(_jobs, _tally) { Purpose = ProbePurpose.Claims };
                found = found with
                {
                    ClaimMode = await ClaimModeSearch.FindAsync(probes, settings, found, claimed, searches.Log, cancellation)
                        .ConfigureAwait(false),
                };
            }
            found = found with { Tuned = await TunedAsync(scenario, found, settings, cancellation).ConfigureAwait(false) };
            PlanTarget wanted = ProposedChange.TargetOf(scenario.Experiment, found.Knee?.Mid ?? 0, settings.Conditions);
            return wanted.Tps <= 0 ? found : found with
            {
                CheapestChange = await change.TakeAsync(wanted).ConfigureAwait(false)
                    ?? await ProposedChange.FindAsync(scenario, wanted, cancellation).ConfigureAwait(false),
            };
        }
    }

    private Task<BestSettings?> TunedAsync(
        LoadedScenario scenario, ScenarioCapacity found, CapacitySettings settings, CancellationToken cancellation) =>
        found.Knee is not { Mid: > 0 and double knee } || knee >= scenario.Experiment.Workload.PeakRate
            ? Task.FromResult<BestSettings?>(null)
            : BestSettings.FindAsync(new SimulatedProbes(_jobs, _tally) { Purpose = ProbePurpose.Limit }, scenario.Experiment,
                scenario.Reading.ContainerGroups, new PlanTarget(knee, settings.Conditions), cancellation);

    /// <summary>The target of the proposed change, as soon as the knee is known and the calculation delays no first knee.</summary>
    private async Task<PlanTarget?> GuessTargetAsync(
        ExperimentDefinition scenario, CapacitySettings settings, CancellationToken cancellation)
    {
        await Task.WhenAll(_tally.FirstKnees, _tally.Settled(scenario.Name)).WaitAsync(cancellation).ConfigureAwait(false);
        return _tally.KneeOf(scenario.Name) is { Tps: > 0 } knee ? ProposedChange.TargetOf(scenario, knee.Tps, settings.Conditions) : null;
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
            Seeds = [.. order.Settings.Seeds(done.Count > 0 ? done[0].Experiment : all[0])],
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
            RequiresHorizon = order.Settings.Horizon is not null,
            BestDesigns = DesignShare.Of([.. done.Where(s => s.Drawn is not null).Select(s => (s.Name, s.Drawn!))]),
        });
    }
}
