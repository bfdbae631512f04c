using System.Globalization;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Advice;

/// <summary>Warns of containers whose memory is full, or nearly full, before the first transaction, and of accounts that lose
/// their size in memory.</summary>
internal static class MemoryAdvice
{
    /// <summary>Adds these warnings, one for each group of equal containers.</summary>
    public static void Give(ExperimentDefinition experiment, WarningList warnings)
    {
        StorageSettings storage = experiment.Storage;
        warnings.When(!storage.IsOnDisk && storage.AccountSize > StorageSettings.UsualAccountSize, "memory.balances-only",
            $"Accounts have {NumberFormat.Bytes(storage.AccountSize)}, but in memory a node holds only their balances and nonces. "
            + "No transaction reads or writes the rest; to simulate that, keep the state on disk.");
        foreach (IGrouping<(NodeRole, long, long), Container> same in experiment.Deployment.Containers.GroupBy(c => (c.Role,
            c.FixedMemory.Bytes, c.Memory.Bytes)))
        {
            Container container = same.First();
            ByteCount needed = container.FixedMemory;
            string names = same.Count() == 1 ? container.Id : $"{container.Id} to {same.Last().Id}";
            string stacks = experiment.ModelsProcessMemory ? "" : $"stacks {Text(container.ThreadStack * container.Threads)}, ";
            string parts = $"runtime {Text(container.RuntimeBase)}, {stacks}" +
                $"cache {Text(container.StateCache)}, write buffers {Text(container.WriteBuffer * container.WriteBuffers)}"
                + (container.Processes > 1 ? $", for each of {container.Processes} processes" : "");
            bool fits = needed <= container.Memory;
            warnings.When(!fits, "memory.does-not-fit",
                $"{names}: {Text(needed)} are used before the first transaction ({parts}), but the limit is {Text(container.Memory)}; " +
                "nothing can run there.");
            // The budget is that of this project's node.
            string? shortage = fits && experiment.Costs.Software is null
                ? ProcessBudget.Shortage(experiment, same.MaxBy(c => c.Nodes.Count)!) : null;
            warnings.When(shortage is not null, "memory.too-little-for-live", $"{shortage}. The simulation runs it with the stated sizes.");
            string? outcomes = fits && shortage is null ? OutcomeShortfall(experiment, same.MaxBy(c => c.Nodes.Count)!) : null;
            warnings.When(outcomes is not null, "memory.outcomes-short",
                $"{names}: at the highest rate of the stages, {outcomes}. A client that reconnects later does not learn them.");
            warnings.When(fits && (container.Memory - needed).Bytes < container.Memory.Bytes / 10, "memory.little-left",
                $"{names}: only {Text(container.Memory - needed)} of {Text(container.Memory)} are left for the load, " +
                $"less than a tenth ({parts}).");
        }
    }

    private static string? OutcomeShortfall(ExperimentDefinition experiment, Container container) =>
        experiment.Costs.Software is null && OutcomeMemory.IsKeptBy(experiment, container.Role)
            ? OutcomeMemory.Shortfall(experiment, ProcessBudget.Of(experiment, ProcessBudget.ProcessesOf(container).First())) : null;

    private static string Text(ByteCount size) => $"{(size.Bytes / 1e6).ToString("0.#", CultureInfo.InvariantCulture)}MB";
}
