using System.Globalization;
using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Reports.Text;
using Aurigraph.Runs;
using Aurigraph.Studies.Planning;
using Aurigraph.Units;

namespace Aurigraph.Studies.Capacity;

/// <summary>Proposes the cheapest change for a higher load, calculated without simulation. The target is the planned rate. If the
/// scenario already sustains that, the target is twice the knee, to show what growth would cost.</summary>
internal static class ProposedChange
{
    /// <summary>Margin above the target, because simulations find a little less than the calculation.</summary>
    private const double Headroom = 0.05;

    /// <summary>The target of the change; its rate is 0 if the scenario has neither a knee nor a planned load.</summary>
    /// <param name="scenario">The scenario.</param>
    /// <param name="knee">Its knee, transactions per second; 0 if it has none.</param>
    /// <param name="conditions">The service level.</param>
    public static PlanTarget TargetOf(ExperimentDefinition scenario, double knee, IReadOnlyList<Threshold> conditions) =>
        new(scenario.Workload.PeakRate > knee ? scenario.Workload.PeakRate : 2 * knee, conditions);

    /// <summary>Describes the change in a few sentences, with the guess that matters most. The calculation can take seconds, so it gets
    /// a thread of its own: probes need those of the pool to start one another.</summary>
    /// <exception cref="OperationCanceledException">It was cancelled.</exception>
    public static Task<string> FindAsync(LoadedScenario scenario, PlanTarget target, CancellationToken cancellation) =>
        Task.Factory.StartNew(() => Of(scenario, target, cancellation), cancellation, TaskCreationOptions.LongRunning,
            TaskScheduler.Default);

    private static string Of(LoadedScenario scenario, PlanTarget target, CancellationToken cancellation)
    {
        Plan plan;
        try
        {
            plan = new PlanStudy(scenario, target, PlanRules.Default with { Deadline = cancellation }).Find(Headroom);
        }
        catch (CapacityException problem)
        {
            return $"none was found. {problem.Message}.";
        }
        // After its deadline, a search returns what it has.
        cancellation.ThrowIfCancellationRequested();
        double planned = scenario.Experiment.Workload.PeakRate;
        string to = target.Tps <= planned
            ? $"To the planned {NumberFormat.Short(target.Tps)} TPS: "
            : $"The planned load is sustained. To grow further, to {NumberFormat.Short(target.Tps)} TPS (twice the knee): ";
        return to + plan.Outcome switch
        {
            PlanOutcome.AlreadyMet => "by calculation, nothing has to change. The simulation disagrees, " +
                "so the limit is the service level and not a resource.",
            PlanOutcome.Reached => string.Create(CultureInfo.InvariantCulture,
                $"{string.Join(", ", plan.Changes)}; {plan.PricePlanned - plan.PriceNow:+#,0;-#,0;0} EUR a month " +
                $"(calculated, with guessed prices).{Resting(plan)}"),
            _ => Obstructed(plan),
        };
    }

    private static string Resting(Plan plan)
    {
        if (plan.RestsOn is not [var most, ..])
            return "";
        string guesses = plan.RestsOn.Count == 1 ? "one guess" : $"{NumberFormat.WordInside(plan.RestsOn.Count)} guesses, most";
        return $" This depends on {guesses}{(plan.RestsOn.Count == 1 ? "," : " on")} {most.Input.Path}, " +
            $"assumed to be {most.Input.Nominal}: {End(most.One)}, {End(most.Other)}.";
    }

    private static string End(PlanGain end) => NumberFormat.Short(end.Now) == NumberFormat.Short(end.Planned)
        ? $"at {end.Value} the ceiling stays at {NumberFormat.Short(end.Now)}"
        : $"at {end.Value} the ceiling goes from {NumberFormat.Short(end.Now)} to {NumberFormat.Short(end.Planned)}";

    /// <summary>Describes what prevents the target. It is forbidden only if no draw of the uncertain inputs reaches it.</summary>
    private static string Obstructed(Plan plan)
    {
        PlanObstacle obstacle = plan.Obstacle!;
        if (plan.Chances is { IsForbidden: false } some)
        {
            string first = some.Decides is { } input ? $"; measure {input.Path} first" : "";
            return $"not possible with the inputs as stated ({obstacle.Law}: {obstacle.Formula}), " +
                $"but possible in {some.Reached} of {some.Draws} draws of the uncertain inputs{first}.";
        }
        string tried = plan.Chances is { } never ? $" for all tried inputs (0 of {never.Draws} draws reach it)" : "";
        string condition = obstacle.Condition is { } lacking ? $" It would take {lacking}." : "";
        return $"forbidden by {obstacle.Law}{tried}: {obstacle.Formula}.{condition}";
    }
}
