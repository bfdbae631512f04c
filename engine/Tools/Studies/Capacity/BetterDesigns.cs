using Aurigraph.Capacity.Draws;
using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Reports.Capacity;
using Aurigraph.Runs;
using Aurigraph.Scenarios;
using Aurigraph.Studies.Planning;

namespace Aurigraph.Studies.Capacity;

/// <summary>Finds the designs that lead from a scenario towards its planned load, and writes them as scenarios: the best settings, a new
/// division of cores and memory, and one purchase.</summary>
/// <param name="scenario">The scenario.</param>
/// <param name="settings">The service level and the fixed keys.</param>
/// <param name="runner">Runs the simulations.</param>
internal sealed class BetterDesigns(LoadedScenario scenario, CapacitySettings settings, IProbeRunner runner)
{
    /// <summary>A step starts from settings that have won a contest already, so it tries fewer candidates.</summary>
    private const int CandidatesOfStep = 3;

    /// <summary>The best settings; null if the scenario sustains its planned load as written, or no settings help.</summary>
    /// <param name="found">The capacity of the scenario as written.</param>
    /// <param name="cancellation">Cancels the search.</param>
    public async Task<BestSettings?> SettingsAsync(ScenarioCapacity found, CancellationToken cancellation) =>
        found.NeedsBetterSettings && await FindAsync(SearchFrom(scenario), scenario, found.Knee?.Mid ?? 0, cancellation)
            .ConfigureAwait(false) is { } best ? await WrittenAsync(best, step: null, cancellation).ConfigureAwait(false) : null;

    /// <summary>The steps after the best settings that gain something. They end where the planned load is reached.</summary>
    /// <param name="found">The capacity of the scenario, with its best settings.</param>
    /// <param name="announce">Receives each step as soon as it is known.</param>
    /// <param name="cancellation">Cancels the search.</param>
    public async Task<StepToTarget[]> StepsAsync(ScenarioCapacity found, Action<StepToTarget> announce, CancellationToken cancellation)
    {
        double planned = scenario.Experiment.Workload.PeakRate;
        List<StepToTarget> steps = [];
        BestSettings? last = found.Tuned;
        foreach (bool buys in (bool[])[false, true])
        {
            if (!found.NeedsBetterSettings || planned <= 0 || last?.RecommendedTps >= planned)
                break;
            var start = new Start(last?.Changes ?? [], last?.SustainedTps ?? found.Knee?.Mid ?? 0);
            if (await StepAsync(start, buys, cancellation).ConfigureAwait(false) is not { } step)
                continue;
            steps.Add(step);
            announce(step);
            last = step.Design;
        }
        return [.. steps];
    }

    private static Task<BestSettings?> FindAsync(SettingsSearch search, LoadedScenario from, double knee, CancellationToken cancellation) =>
        search.FindAsync(from.Experiment, from.Reading.ContainerGroups, knee, cancellation);

    private SettingsSearch SearchFrom(LoadedScenario from, int candidatesMax = 10, bool divides = false) =>
        new(runner, settings.Conditions, changes => DesignFile.Changed(from, changes)?.Experiment)
        {
            Fixed = settings.Fixed,
            Horizon = settings.Horizon,
            CandidatesMax = candidatesMax,
            Divides = divides,
        };

    private async Task<StepToTarget?> StepAsync(Start start, bool buys, CancellationToken cancellation)
    {
        if (DesignFile.Changed(scenario, start.Changes) is not { } before)
            return null;
        Purchase? purchase = buys ? await Task.Run(() => MostHelpful(before, cancellation), cancellation).ConfigureAwait(false)
            : new Purchase(StepKind.Division, [], before);
        if (purchase is null)
            return null;
        SettingsSearch search = SearchFrom(purchase.Scenario, CandidatesOfStep, divides: true);
        if (await FindAsync(search, purchase.Scenario, start.Tps, cancellation).ConfigureAwait(false) is not { } better)
            return null;
        BestSettings design = better.ComparedWith(scenario.Experiment)
            with { Changes = PlanChange.Joined([.. start.Changes, .. purchase.Changes, .. better.Changes]) };
        return new StepToTarget(purchase.Kind, await WrittenAsync(design, purchase.Kind, cancellation).ConfigureAwait(false));
    }

    /// <summary>Formulas judge each purchase with the settings that suit it best. More memory, for example, helps only through
    /// those.</summary>
    private Purchase? MostHelpful(LoadedScenario design, CancellationToken cancellation) =>
        Purchase.AllFor(design, settings.Fixed).MaxBy(purchase =>
            SearchFrom(purchase.Scenario).Estimate(purchase.Scenario.Experiment, purchase.Scenario.Reading.ContainerGroups, cancellation));

    /// <summary>Adds the scenario of a design at the load that can be recommended, and its likely range.</summary>
    private async Task<BestSettings> WrittenAsync(BestSettings best, StepKind? step, CancellationToken cancellation)
    {
        double planned = scenario.Experiment.Workload.PeakRate;
        double sustained = planned > 0 ? Math.Min(planned, best.SustainedTps) : best.SustainedTps;
        PlanTarget target = best.Judged is { RecoveringTps: > 0 and double recovering, CaughtUp: { } caughtUp }
            ? new(recovering, [.. settings.Conditions, caughtUp]) : new(sustained, settings.Conditions);
        ScenarioReading written = DesignFile.Read(scenario, best, target, CapacityReport.SuffixOf(step));
        ExperimentDefinition design = written.Experiment ?? throw new CapacityException(scenario.Experiment.Name,
            $"a better design is no valid scenario: {written.Errors[0].Path}: {written.Errors[0].Message}. Keep that key with --fix");
        LikelyRange likely = await Task.Run(() => LikelyRange.Of(design, written.Draws!, best.SustainedTps), cancellation)
            .ConfigureAwait(false);
        return best with
        {
            Likely = likely,
            Judged = best.Judged is { } judged ? judged with { Likely = likely } : null,
            ScenarioText = DesignFile.TextOfStudy(scenario, written),
        };
    }

    /// <summary>The design from which a step starts: its changes of the scenario, and its highest load in transactions per
    /// second.</summary>
    private sealed record Start(IReadOnlyList<PlanChange> Changes, double Tps);
}
