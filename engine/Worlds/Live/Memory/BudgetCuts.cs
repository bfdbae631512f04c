using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Live.Memory;

/// <summary>Says where a live process has less than the scenario states.</summary>
internal static class BudgetCuts
{
    /// <summary>A warning for the result of a run; none if no budget cuts anything.</summary>
    public static IEnumerable<Warning> Warnings(ExperimentDefinition experiment)
    {
        string[] cuts =
        [
            .. from container in experiment.Deployment.Containers
               let nodes = ProcessBudget.ProcessesOf(container).First()
               let cut = Of(experiment, nodes, ProcessBudget.Of(experiment, nodes))
               where cut is not null
               group container.Id by cut into same
               select $"In {same.First()}{(same.Count() > 1 ? $" to {same.Last()}" : "")}, {same.Key}.",
        ];
        string simulated = experiment.ModelsProcessMemory ? "cuts only mempools and batches" : "has the stated sizes";
        return cuts.Length == 0 ? [] : [new Warning("live.memory-budget", $"{string.Join(' ', cuts)} A simulation {simulated}.")];
    }

    /// <summary>Describes what the budget of a process cuts; null if it cuts nothing.</summary>
    public static string? Of(ExperimentDefinition experiment, IReadOnlyList<NodeId> nodes, ProcessBudget budget)
    {
        long size = experiment.TransactionBytes;
        long mempool = Math.Min(experiment.Mempool.MaxTransactions, experiment.Mempool.MaxBytes.Bytes / size);
        long stated = Math.Min(mempool, Math.Min(experiment.Batching.MaxTransactions, experiment.Batching.MaxBytes.Bytes / size));
        List<FormattableString> cuts = [];
        if (budget.StoreShare < 1)
            cuts.Add($"cache and write buffers have {budget.StoreShare * 100:0} % of their size");
        if (nodes.Any(n => n.Role == experiment.Workload.SubmitTo) && budget.OpenTransactions < mempool)
            cuts.Add($"a mempool holds {budget.OpenTransactions:N0} transactions instead of {mempool:N0}");
        long batch = ProcessBudget.BatchBytes(experiment).Bytes / size;
        if (nodes.Any(n => n.Role == experiment.Workload.SubmitTo) && batch < stated)
            cuts.Add($"a batch has at most {batch:N0} transactions instead of {stated:N0}");
        if (nodes.Any(n => n.Role == NodeRole.Validator) && budget.RetainedEntries < experiment.Consensus.RetainedEntries)
            cuts.Add($"a log retains {budget.RetainedEntries:N0} entries instead of {experiment.Consensus.RetainedEntries:N0}");
        if (OutcomeMemory.Shortfall(experiment, budget) is { } outcomes)
            cuts.Add($"{outcomes}");
        return cuts.Count == 0 ? null
            : $"to stay within the memory limits, {string.Join(", and ", cuts.Select(FormattableString.Invariant))}";
    }
}
