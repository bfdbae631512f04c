using System.Globalization;
using Aurigraph.Capacity.Accuracy;
using Aurigraph.Capacity.Claims;
using Aurigraph.Capacity.Draws;
using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.Study;
using Aurigraph.Runs;
using Aurigraph.Runs.Jobs;
using Aurigraph.Runs.Progress;
using Aurigraph.Scenarios.Claims;

namespace Aurigraph.Studies.Capacity;

/// <summary>Runs a capacity study.</summary>
public static class StudyRun
{
    private const string ClaimsOfCatalog = "aurigraph-v11";

    /// <summary>Runs the study. If it is cancelled, returns the scenarios that are done, or null if none is.</summary>
    /// <param name="order">The request.</param>
    /// <param name="scenarios">The scenarios, each with another name.</param>
    /// <param name="jobs">Runs the probes.</param>
    /// <param name="display">Shows the progress; null for nowhere.</param>
    /// <param name="cancellation">Cancels the study.</param>
    /// <exception cref="CapacityException">The capacity of a scenario cannot be determined.</exception>
    /// <exception cref="UnsafeProbeException">A probe violated a safety property.</exception>
    public static CapacityStudy? Execute(StudyRequest order, IReadOnlyList<LoadedScenario> scenarios, IJobRunner jobs,
        IProgressDisplay? display, CancellationToken cancellation)
    {
        ArgumentNullException.ThrowIfNull(order);
        ClaimSet claims = ClaimsReader.Read(ClaimsOfCatalog).Claims
            ?? throw new InvalidOperationException($"The claims `{ClaimsOfCatalog}` of the catalog cannot be read.");
        using var tally = new ProbeCounter(display, [.. scenarios.Select(s => s.Experiment.Name)], order.Settings);
        var runner = new SimulatedProbes(jobs, tally);
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        SearchSet? searches = null;
        Task<ScenarioCapacity>[] answers = [];
        try
        {
            searches = SearchSet.BeginAsync(order, scenarios, runner, cancellation).GetAwaiter().GetResult();
            answers = [.. scenarios.Zip(searches.Searches,
                (scenario, search) => Stopping(AnswerAsync(searches, scenario, search, claims, runner, stop.Token), stop))];
            Task.WhenAll(answers).GetAwaiter().GetResult();
        }
        catch (OperationCanceledException) when (cancellation.IsCancellationRequested)
        {
            // Report only the scenarios that are done.
        }
        List<ScenarioCapacity> done = [.. answers.Where(s => s.IsCompletedSuccessfully)
            .Select(s => KneeError.AddTo(s.Result, ErrorLedger.For(s.Result.Experiment)))];
        if (done.Count == 0)
            return null;
        CapacityStudy study = Study(searches!, done, claims, tally.Effort, jobs.Slots, done.Count < answers.Length);
        return study.Partial ? study
            : RecommendedDesign.AddToAsync(study, scenarios, order.Settings.Horizon, jobs, display, cancellation).GetAwaiter().GetResult();
    }

    private static async Task<ScenarioCapacity> AnswerAsync(SearchSet searches, LoadedScenario scenario, ScenarioSearch search,
        ClaimSet claims, IProbeRunner runner, CancellationToken cancellation)
    {
        CapacitySettings settings = searches.Order.Settings;
        ScenarioCapacity found = await search.FindAsync(cancellation).ConfigureAwait(false);
        runner.Entered(scenario.Experiment.Name, SearchStage.Done);
        if (found.Outcome is not (CapacityOutcome.Sustained or CapacityOutcome.DoesNotFit))
            return found;
        ScenarioCapacity planned = found with { CheapestChange = ProposedChange.Of(found, scenario, settings.Conditions) };
        if (found.Knee is null || ClaimedRate(claims, found) is not { } claimed)
            return planned;
        return planned with
        {
            ClaimMode = await ClaimModeSearch.FindAsync(runner, settings, found, claimed, searches.Log, cancellation).ConfigureAwait(false),
        };
    }

    /// <summary>The throughput claimed for this scenario: that of the first such claim in the file; null if there is none.</summary>
    private static double? ClaimedRate(ClaimSet claims, ScenarioCapacity scenario)
    {
        var study = new Dictionary<string, ProjectedScenario>(StringComparer.Ordinal) { [scenario.Name] = Projected(scenario) };
        return claims.Claims.FirstOrDefault(c => c.Claimed > 0 && ClaimJudge.IsOwnThroughput(c)
            && ClaimJudge.Judge(c, study).Any(v => v.IsInStudy))?.Claimed;
    }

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

    private static ProjectedScenario Projected(ScenarioCapacity scenario) =>
        new(scenario.Name, scenario.Experiment, scenario.Knee?.Low, scenario.Knee?.Mid, scenario.Knee?.High,
        scenario.AtSeventyPercent?.Result, scenario.AtKnee?.Result,
        [.. scenario.Ceilings.Where(c => c.BoundsCommits).Select(c => (c.Resource, c.Tps))]);

    private static CapacityStudy Study(SearchSet searches, IReadOnlyList<ScenarioCapacity> done, ClaimSet claims,
        (int Probes, double VirtualSeconds, double Seconds) effort, int slots, bool partial)
    {
        StudyRequest order = searches.Order;
        var study = done.ToDictionary(s => s.Name, Projected, StringComparer.Ordinal);
        // Show claims only if some of them are about these scenarios, not for the user's own designs.
        bool isAboutThem = claims.Claims.Any(c => c.About != Claim.AnyScenario && ClaimJudge.Judge(c, study).Any(v => v.IsInStudy));
        return new CapacityStudy
        {
            Scenarios = done,
            ServiceLevel = order.ServiceLevel!,
            ServiceLevelReason = searches.ServiceLevelReason,
            Conditions = order.Settings.Conditions,
            Seeds = [.. order.Settings.Seeds(done[0].Experiment)],
            Claims = isAboutThem ? ClaimJudge.Judge(claims, study) : [],
            Sources = claims.Sources,
            Contradictions = isAboutThem ? claims.Contradictions : [],
            Effort = new StudyEffort(effort.Probes, effort.VirtualSeconds, effort.Seconds, slots),
            Version = ThisMachine.Version,
            Environment = ThisMachine.Environment,
            ReplayCommand = Replay(order),
            TraceHash = searches.Log.TraceHash,
            Partial = partial,
            RequiresHorizon = order.Settings.Horizon is not null,
            BestDesigns = DesignShare.Of([.. done.Where(s => s.Drawn is not null).Select(s => (s.Name, s.Drawn!))]),
        };
    }

    private static string Replay(StudyRequest order)
    {
        string slo = order.ServiceLevel == DefaultServiceLevel.Standard.Text ? "" : $" --slo \"{order.ServiceLevel}\"";
        string set = string.Concat(order.Overrides.Select(o => $" --set \"{o}\""));
        string horizon = order.Settings.Horizon is not { Seconds: var seconds } ? ""
            : " --horizon " + (seconds % 3_600 == 0 ? FormattableString.Invariant($"{seconds / 3_600}h")
                : FormattableString.Invariant($"{seconds}s"));
        return string.Create(CultureInfo.InvariantCulture, $"aurigraph-sim capacity {string.Join(' ', order.Files)}{slo}{set} " +
            $"--seeds {order.Settings.SeedCount}{(order.Settings.WithCurves ? " --curves" : "")}{horizon}");
    }
}
