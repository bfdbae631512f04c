using Aurigraph.Capacity.Planning;
using Aurigraph.Experiment;
using Aurigraph.Reports.Capacity.Wording;
using Aurigraph.Units;

namespace Aurigraph.Reports.Capacity.Decision;

/// <summary>Puts the best settings of a scenario into words.</summary>
internal static class SettingsWords
{
    /// <summary>The name of the file that has the scenario with these settings.</summary>
    public static string FileOf(string scenario) => $"{scenario}-{CapacityReport.SuffixOf(step: null)}.yaml";

    /// <summary>Settings that cannot be recommended, because they did not recover from a restart.</summary>
    public static string WithoutRecovery(ScenarioView scenario, BestSettings best) =>
        $"The same hardware sustains {NumberFormat.Count(best.SustainedTps)} TPS with {Changes(scenario, best)}. But it did not recover "
        + "from a restart at any load that was tried.";

    /// <summary>"balances in memory and one node in each container".</summary>
    public static string Changes(ScenarioView scenario, BestSettings best) =>
        LoadWords.List([.. Phrases(scenario.Capacity.Experiment, best.Experiment).DefaultIfEmpty("other settings")]);

    /// <summary>What keeping all validators costs, in one sentence; empty if the best settings keep them.</summary>
    public static string AllValidators(ScenarioView scenario) => scenario.Capacity.Tuned?.WithAllValidatorsTps is > 0 and double tps
        ? $"With all {scenario.Capacity.Experiment.Deployment.Nodes(NodeRole.Validator).Count()} validators, the best settings give "
            + $"{LoadWords.AtMost(tps)} TPS."
        : "";

    /// <summary>Everything that the settings give up, as sentences.</summary>
    public static string GivesUp(BestSettings best) =>
        best.GivesUp.Count == 0 ? "Nothing." : string.Join(' ', best.GivesUp.Select(clause => $"{CapacityWords.Capital(clause)}."));

    /// <summary>One phrase for each setting in which a design differs from another.</summary>
    public static IEnumerable<string> Phrases(ExperimentDefinition now, ExperimentDefinition best)
    {
        bool Differs<T>(Func<Container, T> figure) =>
            !now.Deployment.Containers.Select(c => (c.Role, figure(c))).ToHashSet()
                .SetEquals(best.Deployment.Containers.Select(c => (c.Role, figure(c))));
        if (now.Storage.IsOnDisk != best.Storage.IsOnDisk)
            yield return best.Storage.IsOnDisk ? "balances on disk" : "balances in memory";
        else if (now.Storage.CheckpointInterval != best.Storage.CheckpointInterval)
            yield return best.Storage.WritesWholeCheckpoints ? "checkpoints of all balances" : "checkpoints of changed balances";
        else if (best.LooksUpState() && Differs(c => c.CacheIn(best.Storage)))
            yield return "caches that fit the memory";
        foreach (string nodes in Nodes(now, best))
            yield return nodes;
        if (now.Consensus.Dissemination != best.Consensus.Dissemination)
            yield return $"batches sent {(best.Consensus.Dissemination == DisseminationMode.Leader ? "through the leader" : "directly")}";
        if (now.Batching.MaxDelay != best.Batching.MaxDelay)
            yield return $"batches of up to {NumberFormat.Milliseconds(best.Batching.MaxDelay.Milliseconds)}";
        else if (now.Batching.MaxTransactions != best.Batching.MaxTransactions)
            yield return "larger batches";
        if (now.Consensus.AppendDelay != best.Consensus.AppendDelay)
            yield return best.Consensus.AppendDelay == Duration.Zero ? "immediate replication" : "replication in larger steps";
        if (now.Network.Window != best.Network.Window)
            yield return "larger network windows";
        if (now.Mempool.MaxBytes != best.Mempool.MaxBytes)
            yield return "larger mempools";
        if (Differs(c => c.WriteBuffer))
            yield return best.Deployment.Containers[0].WriteBuffer < now.Deployment.Containers[0].WriteBuffer ? "smaller write buffers"
                : "larger write buffers";
    }

    private static IEnumerable<int> Densities(ExperimentDefinition design, NodeRole role) =>
        design.Deployment.Containers.Where(c => c.Role == role).Select(c => c.Nodes.Count).Distinct();

    private static IEnumerable<string> Nodes(ExperimentDefinition now, ExperimentDefinition best)
    {
        NodeRole[] changed = [.. Enum.GetValues<NodeRole>().Where(role => !Densities(now, role).SequenceEqual(Densities(best, role)))];
        if (changed.Length > 1 && best.Deployment.Containers.All(c => c.Nodes.Count == 1))
            return ["one node in each container"];
        return from role in changed
               group CapacityWords.Role(role) by best.Deployment.Containers.First(c => c.Role == role).Nodes.Count into roles
               select $"{NumberFormat.WordInside(roles.Key)} {(roles.Key == 1 ? "node" : "nodes")} in each {LoadWords.List([.. roles])} "
                   + "container";
    }
}
