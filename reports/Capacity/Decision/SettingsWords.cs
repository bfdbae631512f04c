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

    /// <summary>The remedy, and the load that it allows if a restart must be survived.</summary>
    public static string Remedy(ScenarioView scenario, BestSettings best)
    {
        string enough = best.SustainedTps >= scenario.Need ? ""
            : $", {NumberFormat.Percent(best.SustainedTps / scenario.Need)} of the plan,";
        string restart = best.RecommendedTps >= Math.Min(best.SustainedTps, scenario.Need) ? ""
            : best.RecommendedTps > 0 ? $" To recover from a restart, stay at {NumberFormat.Count(best.RecommendedTps)}."
            : " But it did not recover from a restart at any load that was tried.";
        return $"The same hardware sustains {NumberFormat.Count(best.SustainedTps)} TPS{enough} with {Changes(scenario, best)}.{restart}";
    }

    /// <summary>"balances in memory and one node in each container".</summary>
    public static string Changes(ScenarioView scenario, BestSettings best) =>
        LoadWords.List([.. Phrases(scenario.Capacity.Experiment, best.Experiment).DefaultIfEmpty("other settings")]);

    /// <summary>What it costs in validators, and what keeping them costs; empty if their number stays.</summary>
    public static string Validators(ScenarioView scenario, BestSettings best)
    {
        (int before, int after) = (Count(scenario.Capacity.Experiment, NodeRole.Validator), Count(best.Experiment, NodeRole.Validator));
        int containers = Tolerance.OfQuorum(best.Experiment, LossUnit.Container);
        string spare = containers == 0 ? "" : $", and {NumberFormat.WordInside(containers)} of their containers may fail";
        string kept = best.WithAllValidatorsTps is > 0 and double tps
            ? $" With all {before}, formulas give at most {LoadWords.About(tps)} TPS." : "";
        return after >= before ? "" : $"Only {after} of {before} validators remain{spare}.{kept}";
    }

    /// <summary>Everything that the settings give up, as sentences.</summary>
    public static string GivesUp(BestSettings best) =>
        best.GivesUp.Count == 0 ? "Nothing." : string.Join(' ', best.GivesUp.Select(clause => $"{CapacityWords.Capital(clause)}."));

    private static int Count(ExperimentDefinition experiment, NodeRole role) => experiment.Deployment.Nodes(role).Count();

    /// <summary>One phrase for each setting in which a design differs from another.</summary>
    public static IEnumerable<string> Phrases(ExperimentDefinition now, ExperimentDefinition best)
    {
        bool Differs<T>(Func<Container, T> figure) =>
            !now.Deployment.Containers.Select(figure).SequenceEqual(best.Deployment.Containers.Select(figure));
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
