using Aurigraph.Calibration.Monitoring;
using Aurigraph.Experiment;
using Aurigraph.Runs;
using Aurigraph.Scenarios;
using Aurigraph.Units;
using static System.FormattableString;

namespace Aurigraph.Calibration.Fitting.Prometheus;

/// <summary>Says what a history leaves open, and where its scenario differs from it.</summary>
internal static class OpenQuestions
{
    /// <summary>Loads within this factor count as one.</summary>
    private const double OneLoad = 1.5;

    private static readonly CostKey[] Idle = [NodeCost.IdlePerProcess, NodeCost.IdlePerNode];

    private static readonly CostKey[] PerByte =
    [
        CostKey.MessagePerByte, CostKey.HashPerByte, CostKey.StoreMergePerByte, NodeCost.WritePerByte, NodeCost.CheckpointPerByte,
        NodeCost.CheckpointCopyPerByte, NodeCost.FlushPerByte,
    ];

    /// <summary>The costs that the data does not determine, grouped by the load that would settle them.</summary>
    public static IEnumerable<string> Of(IReadOnlyList<CostEstimate> costs, IReadOnlyList<HistoryStep> steady, LoadGrid grid)
    {
        double[] rates = [.. steady.Select(step => step.Tps!.Value)];
        (double low, double high) = (Quantile.Of(rates, 0.05), Quantile.Of(rates, 0.95));
        if (high <= OneLoad * low || high == 0)
        {
            yield return Invariant($"The data has one constant load, about {Quantile.Median(rates):0.#} TPS, so it cannot separate the ")
                + "costs: only their sum at that load is known. Add some minutes without load, and some at twice the load.";
        }
        IEnumerable<CostKey> open = costs.Where(estimate => !LearnedTable.IsDetermined(estimate)).Select(estimate => estimate.Cost);
        foreach (IGrouping<string, CostKey> alike in open.GroupBy(cost => Remedy(cost, grid, low, high)))
            yield return $"Not determined: {NearestName.List(alike.Select(cost => cost.Name))}. {alike.Key}";
        yield return Invariant($"The highest load was {rates.Max():0.#} TPS. Metrics do not show limits that only a higher load meets, ")
            + "such as locks or the bandwidth of disks.";
        if (costs.All(estimate => estimate.Cost != CostKey.DiskSyncLatency))
            yield return "The metrics have no times of syncs, so `diskSyncLatency` is a guess. State that of your disks.";
    }

    /// <summary>Where the scenario, or its simulation, differs from what was measured.</summary>
    public static IEnumerable<string> Differences(LoadedScenario scenario, CountedGrid model)
    {
        (NetworkHistory history, HistoryStep[] steady, LoadGrid grid) = (model.Network.History, model.Network.Steady, model.Network.Grid);
        ExperimentDefinition network = scenario.Experiment;
        string[] lacking = [.. history.DescribedBy.Where(key =>
            ScenarioReader.ReadText(scenario.Reading.ResolvedYaml, "scenario.yaml", [key]) is { IsValid: true } changed
            && changed.ResolvedYaml != scenario.Reading.ResolvedYaml)];
        if (lacking.Length > 0)
            yield return $"The scenario does not work as {history.Software} does. Set {NearestName.List(lacking)} in it, and fit again.";
        if (grid.Sizes.All(size => size != network.Workload.TransactionSize.Bytes))
        {
            yield return $"Transactions had about {string.Join(" to ", grid.Sizes.Select(size => Invariant($"{size:0}")))} B, "
                + $"which the fit used; `workload.transactionSize` is {network.Workload.TransactionSize}.";
        }
        // The shortest round trips count, because the others include waits for a core. So do all that take longer than a transaction.
        (double Measured, double Simulated) trips =
            (steady.Min(step => step.RoundTripMs) ?? double.NaN, 2 * network.Network.Default.Latency.Mean.Milliseconds);
        if (network.Network.Links.Count == 0 && IsFar(trips) && Math.Abs(trips.Measured - trips.Simulated) > 2
            && !steady.Any(step => step.FinalityMs < trips.Measured))
        {
            yield return Invariant($"Round trips took {trips.Measured:0.##} ms, and take {trips.Simulated:0.##} ms in the scenario. ")
                + "Set `network.default.latency` to half of the measured time.";
        }
        if (Ratio(steady, step => step.SentBytes, model.SentBytes) is { } bytes && IsFar(bytes))
        {
            yield return Invariant($"Nodes sent {bytes.Measured / 1e3:0.#} KB/s, and send {bytes.Simulated / 1e3:0.#} KB/s in the ")
                + "simulation. Check `workload.transactionSize` and `consensus.dissemination` before you project the network's limit.";
        }
        if (Ratio(steady, step => step.Messages, model.SentMessages) is { } messages && IsFar(messages))
        {
            yield return Invariant($"Nodes sent {messages.Measured:0.#} messages a second, and send {messages.Simulated:0.#} in the ")
                + "simulation. Check the keys of `batching` and `consensus.heartbeat` before you project more nodes.";
        }
        if (Ratio(steady, step => step.Batches, step => model.Rounds(step) ?? model.Batches(step)) is { } batches && IsFar(batches))
        {
            yield return Invariant(
                $"The network made {batches.Measured:0.#} batches a second, and its simulation {batches.Simulated:0.#}. ")
                + "Check the keys of `batching`.";
        }
        if (!network.ModelsProcessMemory && steady.Any(step => step.Containers.Any(c => c.MemoryBytes is not null)))
            yield return "The scenario states a budget of memory, so the costs of memory have no effect on it. Remove `runtime.base`.";
    }

    private static string Remedy(CostKey cost, LoadGrid grid, double low, double high) => cost switch
    {
        _ when MemoryModel.Costs.Contains(cost) =>
            "A range that begins with the start of the nodes, and goes on under load for an hour, would narrow that.",
        _ when cost == CostKey.DiskSyncLatency => "Syncs took very different times, as when they wait for a core.",
        _ when cost == (CostKey)NodeCost.WakeUpLatency =>
            "Only finality shows it, at a load where timers and queues are a small part of that.",
        _ when PerByte.Contains(cost) && grid.Sizes.Count == 1 =>
            "All transactions had one size. A load with ten times that size would narrow that.",
        _ when Idle.Contains(cost) && low > high / 50 => "Some minutes without load would narrow that.",
        _ => "They grow together in this data, or take too little of its CPU time. Loads from none up to the limit of the network would "
            + "narrow them.",
    };

    private static bool IsFar((double Measured, double Simulated) figure) =>
        figure.Measured > 2 * figure.Simulated || figure.Simulated > 2 * figure.Measured;

    private static (double Measured, double Simulated)? Ratio(
        IReadOnlyList<HistoryStep> steps, Func<HistoryStep, double?> measured, Func<HistoryStep, double?> simulated) =>
        steps.Where(step => measured(step) is not null).ToArray() is { Length: > 0 } known
            ? (known.Average(measured)!.Value, known.Average(simulated) ?? 0) : null;
}
