using Aurigraph.Capacity.Draws;
using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Reports.Capacity;
using Aurigraph.Runs;
using Aurigraph.Scenarios;
using Aurigraph.Studies.Capacity.Questions;
using Aurigraph.Studies.Planning;
using Aurigraph.Units;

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

    /// <summary>The best settings; null if the scenario sustains its planned load as written, if rare calls limit it, or if no
    /// settings help.</summary>
    /// <param name="found">The capacity of the scenario as written.</param>
    /// <param name="cancellation">Cancels the search.</param>
    public async Task<BestSettings?> SettingsAsync(ScenarioCapacity found, CancellationToken cancellation)
    {
        if (!found.NeedsBetterSettings || found.IsLimitedByCalls
            || await FindAsync(SearchFrom(scenario), scenario, ToBeat(found), cancellation).ConfigureAwait(false) is not { } best)
            return null;
        double? withAll = await Task.Run(() => WithAllValidators(best, cancellation), cancellation).ConfigureAwait(false);
        return await WrittenAsync(best with { WithAllValidatorsTps = withAll }, step: null, cancellation).ConfigureAwait(false);
    }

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
            if (!found.NeedsBetterSettings || planned <= 0 || last?.RecommendedTps >= planned
                || (last?.Judged ?? found).IsLimitedByCalls)
                break;
            var start =
                new Start(last?.Changes ?? [], last is null ? ToBeat(found) : last.Judged?.UndecidedUpTo ?? last.SustainedTps);
            if (await StepAsync(start, buys, cancellation).ConfigureAwait(false) is not { } step)
                continue;
            steps.Add(step);
            announce(step);
            last = step.Design;
        }
        return [.. steps];
    }

    /// <summary>A design that only reaches an undecided load may be no better.</summary>
    private static double ToBeat(ScenarioCapacity found) => found.UndecidedUpTo ?? found.Knee?.Mid ?? 0;

    private static Task<BestSettings?> FindAsync(SettingsSearch search, LoadedScenario from, double knee, CancellationToken cancellation) =>
        search.FindAsync(from.Experiment, from.Reading.ContainerGroups, knee, cancellation);

    private double? WithAllValidators(BestSettings best, CancellationToken cancellation)
    {
        static int Validators(ExperimentDefinition design) => design.Deployment.Nodes(NodeRole.Validator).Count();
        if (Validators(best.Experiment) >= Validators(scenario.Experiment))
            return null;
        IEnumerable<string> kept = LayoutWords.Entries(scenario, c => c.Role == NodeRole.Validator).Select(entry => $"{entry}.nodes");
        SettingsSearch search = SearchFrom(scenario, alsoFixed: [.. kept]);
        return Math.Min(best.SustainedTps, search.Estimate(scenario.Experiment, scenario.Reading.ContainerGroups, cancellation));
    }

    private SettingsSearch SearchFrom(LoadedScenario from, int candidatesMax = 10, bool divides = false, string[]? alsoFixed = null) =>
        new(runner, settings.Conditions, changes => DesignFile.Changed(from, changes)?.Experiment)
        {
            Fixed = [.. settings.Fixed, .. alsoFixed ?? []],
            Horizon = settings.Horizon,
            SearchesWinner = settings.IsThorough,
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
        PlanTarget target = best is { RecommendedTps: > 0, Judged: { RecoveringTps: not null, CaughtUp: { } caughtUp } }
            ? new(best.RecommendedTps, [.. settings.Conditions, caughtUp]) : new(sustained, settings.Conditions);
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
