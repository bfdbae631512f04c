using Aurigraph.Experiment;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Rehearsal;
using Aurigraph.Runs;
using Aurigraph.Units;

namespace Aurigraph.Rollout.Rehearsal;

/// <summary>Runs a rehearsal: ten phases, six categories of tests, and growth if requested.</summary>
public sealed class Rehearser(LoadedScenario scenario, IRehearsalTarget target, Action<string> progress, CancellationToken cancellation)
{
    private readonly List<RehearsalStep> _steps = [];
    private readonly RehearsalRuns _runs = new(scenario, target, progress, cancellation);
    private bool _cancelled;

    /// <summary>Runs the rehearsal. If it is cancelled, the remaining steps are marked as skipped.</summary>
    /// <param name="growth">Plan for the growth of the network; null for none.</param>
    public RehearsalResult Run(GrowthPlan? growth)
    {
        Phase("initialise", () => Phases.Initialise(scenario));
        Phase("prepare", () => Phases.Prepare(scenario));
        Phase("upload", () => Phases.Upload(scenario));
        Phase("infrastructure", () => Phases.Infrastructure(scenario.Experiment.Deployment));
        Phase("cluster", () => Phases.Cluster(_runs));
        Phase("health", () => Phases.Health(_runs));
        Phase("smoke", () => Phases.Smoke(_runs));
        Phase("benchmark", () => Phases.Benchmark(_runs));
        Phase("monitoring", () => Phases.Monitoring(_runs));
        int summary = _steps.Count;
        Test("connectivity", () => TestCategories.Connectivity(_runs));
        Test("api", () => TestCategories.Api(_runs));
        Test("transactions", () => TestCategories.Transactions(_runs));
        Test("failover", () => TestCategories.Failover(_runs));
        Test("performance", () => TestCategories.Performance(_runs));
        Test("consistency", () => TestCategories.Consistency(_runs));
        NetworkGrowth? grown = growth is null ? null : Grow(growth);
        _steps.Insert(summary, Summary(grown));
        ExperimentDefinition[] rehearsed = growth is null ? [scenario.Experiment] : [scenario.Experiment, growth.Sizes[^1].Experiment];
        return new RehearsalResult
        {
            Scenario = scenario.Experiment.Name,
            Mode = target.Mode,
            Seed = scenario.Experiment.Seed,
            Version = ThisMachine.Version,
            Environment = ThisMachine.Environment,
            Caveats = Caveats.Joined(rehearsed.Select(e => target.Mode == "live" ? Caveats.OfLive(e) : Caveats.Of(e)))
                .WithClients(rehearsed),
            Partial = _cancelled,
            Steps = _steps,
            Runs = _runs.Done,
            Growth = grown,
        };
    }

    private void Phase(string name, Func<StepFindings> step) => Step(StepKind.Phase, name, step);

    private void Test(string name, Func<StepFindings> step) => Step(StepKind.Test, name, step);

    private void Step(StepKind kind, string name, Func<StepFindings> step)
    {
        try
        {
            _steps.Add((_cancelled ? StepFindings.Skipped("cancelled") : step()).As(kind, name));
        }
        catch (OperationCanceledException) when (cancellation.IsCancellationRequested)
        {
            _cancelled = true;
            _steps.Add(StepFindings.Skipped("cancelled").As(kind, name));
        }
        catch (RehearsalRunException broken)
        {
            _steps.Add(new StepFindings("").Asks(false, broken.Message).As(kind, name));
        }
    }

    private NetworkGrowth? Grow(GrowthPlan plan)
    {
        if (_cancelled)
            return null;
        double rate;
        try
        {
            rate = RehearsalLoads.Moderate(_runs.Benchmark.Result);
        }
        catch (RehearsalRunException)
        {
            return null; // The benchmark failed, as its step reports, so the load for the growth is unknown.
        }
        var growth = new GrowthRun(rate, _runs);
        try
        {
            growth.Run(plan);
        }
        catch (OperationCanceledException) when (cancellation.IsCancellationRequested)
        {
            _cancelled = true; // Report the completed sizes.
        }
        return new NetworkGrowth(plan.From, plan.To, rate, growth.Done, GrowthCriterion.Rule) { Rollback = growth.Rollback };
    }

    private RehearsalStep Summary(NetworkGrowth? growth)
    {
        if (_cancelled)
            return StepFindings.Skipped("cancelled").As(StepKind.Phase, "summary");
        List<string> failed = [.. _steps.Where(s => s.Verdict == StepVerdict.Failed).Select(s => s.Name)];
        if (growth?.IsRolledBack == true)
            failed.Add("growth");
        return new StepFindings($"{Counted.Of(_steps.Count(s => s.Verdict == StepVerdict.Passed), "step")} passed")
            .Asks(failed.Count == 0, $"failed: {string.Join(", ", failed)}").As(StepKind.Phase, "summary");
    }
}
