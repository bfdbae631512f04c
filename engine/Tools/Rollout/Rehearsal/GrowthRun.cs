using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Reports.Rehearsal;
using Aurigraph.Units;

namespace Aurigraph.Rollout.Rehearsal;

/// <summary>Grows a network step by step under constant load. Each run starts with the voters of the previous size, and the new voter joins
/// during the run. If a size is rolled back, the voter leaves in a further run.</summary>
/// <param name="rate">Offered transactions per second.</param>
/// <param name="runs">Executes the runs.</param>
public sealed class GrowthRun(double rate, RehearsalRuns runs)
{
    private readonly List<GrowthStep> _done = [];
    private RunResult? _first;

    /// <summary>The sizes so far with their results, also after a cancellation.</summary>
    public IReadOnlyList<GrowthStep> Done => _done;

    /// <summary>The run that rolled back the last size; null if none was rolled back or no voter had joined.</summary>
    public GrowthStep? Rollback { get; private set; }

    /// <summary>Runs all sizes, or stops at the first that must be rolled back.</summary>
    /// <exception cref="OperationCanceledException">The run was cancelled.</exception>
    public void Run(GrowthPlan plan)
    {
        foreach (NetworkSize size in plan.Sizes)
        {
            GrowthStep step = Grow(size);
            _done.Add(step);
            if (step.Reason.Length == 0)
                continue;
            if (size.Joins is { } joined && step.ChangeMs is not null)
                Rollback = Shrink(size, joined);
            return;
        }
    }

    private GrowthStep Grow(NetworkSize size)
    {
        int voters = Voters(size.Experiment);
        return Judge(size.Name, size.Experiment, voters, runs.Loads.Growing(size.Experiment, rate, size.Joins), size.Joins, "join",
            result => GrowthCriterion.Reason(_first ??= result, result));
    }

    private GrowthStep Shrink(NetworkSize size, NodeId leaves)
    {
        int voters = Voters(size.Experiment) - 1;
        return Judge($"back to {voters} voters", size.Experiment, voters, runs.Loads.Shrinking(size.Experiment, rate, leaves), leaves,
            "leave", GrowthCriterion.Broken);
    }

    private GrowthStep Judge(string name, ExperimentDefinition network, int voters, ExperimentDefinition experiment, NodeId? changes,
        string change, Func<RunResult, string> judge)
    {
        int nodes = network.Deployment.AllNodes.Count();
        try
        {
            RunResult result = runs.Execute(name, experiment);
            bool isChanged = result.Consensus.Voters == voters;
            string reason = isChanged ? judge(result) : $"{changes} did not {change}: {result.Consensus.Voters} validators vote";
            FaultSpan? span = isChanged && changes is not null ? result.Faults[0] : null;
            return new GrowthStep(name, voters, nodes, result.Throughput.CommittedTps, result.Finality.P95, result.Throughput.Lost,
                reason) { Changed = changes?.ToString(), ChangeMs = span?.EndMs - span?.StartMs };
        }
        catch (RehearsalRunException broken)
        {
            return new GrowthStep(name, voters, nodes, 0, null, 0, broken.Message) { Changed = changes?.ToString() };
        }
    }

    private static int Voters(ExperimentDefinition experiment) => experiment.Deployment.Nodes(NodeRole.Validator).Count();
}
