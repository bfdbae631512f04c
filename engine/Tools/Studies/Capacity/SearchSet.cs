using Aurigraph.Capacity.Draws;
using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.Study;
using Aurigraph.Runs;

namespace Aurigraph.Studies.Capacity;

/// <summary>The searches of a capacity study, one per scenario, all with the same service level.</summary>
/// <param name="Order">The study request, including its service level.</param>
/// <param name="ServiceLevelReason">Why this service level was chosen; empty if the user stated it or it is the default.</param>
/// <param name="Searches">Searches in the order of the scenarios.</param>
/// <param name="Log">Log of their probes.</param>
internal sealed record SearchSet(StudyRequest Order, string ServiceLevelReason, IReadOnlyList<ScenarioSearch> Searches, ProbeLog Log)
{
    /// <summary>Determines the service level. If none was stated, each scenario first runs once almost without load, because all scenarios
    /// must be able to meet the level.</summary>
    public static async Task<SearchSet> BeginAsync(StudyRequest order, IReadOnlyList<LoadedScenario> scenarios, IProbeRunner runner,
        CancellationToken cancellation)
    {
        var dimensions = new SharedDimensions(scenarios.Select(s => s.Reading.Draws!));
        DrawStudy[] draws = [.. scenarios.Select(s => new DrawStudy(s.Reading.Draws!, dimensions,
            order.Settings.FirstSeed(scenarios[0].Experiment)))];
        if (order.ServiceLevel is not null)
            return Of(order, "");
        var level = DefaultServiceLevel.Of([.. scenarios.Select(s => s.Experiment)]);
        SearchSet first = Of(With(level), level.Reason);
        Probe?[] idle = await Task.WhenAll(first.Searches.Select(s => s.IdleAsync(cancellation))).ConfigureAwait(false);
        DefaultServiceLevel settled = level.Given(
            [.. scenarios.Zip(idle).Where(s => s.Second is not null).Select(s => (s.First.Experiment.Name, s.Second!.Finality))]);
        return settled == level ? first : Of(With(settled), settled.Reason);

        StudyRequest With(DefaultServiceLevel unstated) =>
            order with { ServiceLevel = unstated.Text, Settings = order.Settings with { Conditions = unstated.Conditions } };

        SearchSet Of(StudyRequest settledOrder, string reason)
        {
            var log = new ProbeLog();
            return new SearchSet(settledOrder, reason,
                [.. scenarios.Zip(draws, (s, d) => new ScenarioSearch(runner, settledOrder.Settings, s.Experiment, log, d))], log);
        }
    }
}
