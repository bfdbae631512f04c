using Aurigraph.Capacity.Planning;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Reports;
using Aurigraph.Runs;
using Aurigraph.Runs.Progress;
using Aurigraph.Simulation;
using Aurigraph.Units;
using Aurigraph.Worlds;

namespace Aurigraph.Studies.Planning;

/// <summary>Simulates a plan at its target rate. The calculation ignores queues, so a plan that just fits may fail. In that case, the plan
/// is made again with more headroom, until one succeeds or no larger headroom is left to try.</summary>
public sealed class PlanVerification(PlanStudy plans, PlanTarget target, IProgressDisplay? display, CancellationToken cancellation)
{
    private static readonly double[] Headrooms = [0, 0.1, 0.25];
    private static readonly Duration Warmup = Duration.FromSeconds(2);
    private static readonly Duration Window = Duration.FromSeconds(4);

    /// <summary>Returns all tried plans with their runs. If a plan is confirmed, it is the last one. Empty if there is nothing to
    /// run.</summary>
    /// <exception cref="OperationCanceledException">The run was cancelled.</exception>
    public IReadOnlyList<VerifiedPlan> Run(Plan closedForm)
    {
        List<VerifiedPlan> tried = [];
        foreach (double headroom in Headrooms)
        {
            Plan plan = headroom == 0 ? closedForm : plans.Find(headroom);
            if (plan.Outcome == PlanOutcome.Forbidden)
                break;
            if (tried.Count > 0 && plan.Changes.SequenceEqual(tried[^1].Plan.Changes))
                continue;
            RunResult result = Simulate(plan.Experiment);
            tried.Add(new VerifiedPlan(plan, headroom, result,
                result.Safety.Violations.Count == 0 && result.Thresholds.All(t => t.Passed)));
            if (tried[^1].IsConfirmed)
                break;
        }
        return tried;
    }

    private RunResult Simulate(ExperimentDefinition planned)
    {
        Duration load = Warmup + Window;
        var rate = new Rate(target.Tps);
        var carried = new Threshold(
            $"committedTps >= {LoadShares.CarriedByPlan} x target", "committedTps", ">=", target.Tps * LoadShares.CarriedByPlan);
        ExperimentDefinition steady = planned with
        {
            Warmup = Warmup,
            Duration = Window,
            Drain = Duration.FromSeconds(1),
            Faults = [],
            SafetyChecks = false,
            Workload = planned.Workload with { Stages = [new LoadStage(Duration.Zero, load, rate, rate)] },
            Thresholds = [carried, .. target.Conditions],
        };
        using var progress = new ProgressLine(display, steady);
        RunResult result = SimulationRun.Execute(steady, new RunIdentity(ThisMachine.Version, ThisMachine.Environment), progress.Show,
            cancellation).Result;
        cancellation.ThrowIfCancellationRequested();
        return ResultCompletion.Complete(result, steady);
    }
}

/// <summary>A plan with the run that tested it.</summary>
/// <param name="Plan">The plan.</param>
/// <param name="Headroom">Smallest distance of its ceilings above the target, relative to it.</param>
/// <param name="Result">Result of the run at the target rate.</param>
/// <param name="IsConfirmed">Whether the target was reached.</param>
public sealed record VerifiedPlan(Plan Plan, double Headroom, RunResult Result, bool IsConfirmed);
