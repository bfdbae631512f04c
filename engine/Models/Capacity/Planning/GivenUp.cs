using Aurigraph.Capacity.Ceilings;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Planning;

/// <summary>What a design gives up against the scenario.</summary>
internal static class GivenUp
{
    private const int Usual = 2;
    private const int Grave = 8;

    /// <summary>One clause for each thing, with the number of changed keys that it counts as.</summary>
    /// <param name="now">The scenario.</param>
    /// <param name="design">The design.</param>
    public static IEnumerable<(string Text, int Weight)> Between(ExperimentDefinition now, ExperimentDefinition design)
    {
        (int before, int after) = (Tolerance.OfQuorum(now, LossUnit.Node), Tolerance.OfQuorum(design, LossUnit.Node));
        if (after < before)
            yield return ($"it tolerates the loss of {Counted.Of(after, "validator")} instead of {before}", Usual);
        foreach (LossUnit unit in Enum.GetValues<LossUnit>().Skip(1).Where(u => u != LossUnit.Host || now.Deployment.Hosts.Count > 0))
        {
            (int was, int left) = (Tolerance.OfQuorum(now, unit), Tolerance.OfQuorum(design, unit));
            if (left < was && (was, left) != (before, after))
            {
                yield return (left == 0 ? $"the loss of one {Tolerance.Word(unit)} can stop the ledger"
                    : $"it tolerates the loss of {Counted.Of(left, Tolerance.Word(unit))} of validators instead of {was}", Usual);
            }
        }
        if (design.Crypto.Verify != now.Crypto.Verify && design.Crypto.Scheme != SignatureScheme.None)
            yield return ("validators do not check signatures again", Grave);
        if (Archives(design) < Archives(now))
        {
            yield return Archives(design) == 0 ? ("slim nodes keep headers only, so nothing archives the transactions", Grave)
                : ($"it has {Counted.Of(Archives(design), "archive")} instead of {Archives(now)}", Usual);
        }
        if (now.Deployment.Hosts.Any(h => h.Address is not null) && design.Deployment.Hosts.Any(h => h.Address is null))
            yield return ("the addresses and ranges of your hosts must be stated again", 0);
        if (now.Storage.IsOnDisk && !design.Storage.IsOnDisk)
            yield return ("all balances must fit into the memory of each node, and transactions can use only the balance of an account",
                Usual);
        if (design.Storage is { WritesWholeCheckpoints: true, CheckpointInterval: { } interval } && !now.Storage.WritesWholeCheckpoints)
            yield return ($"a node that restarts replays up to {Figures.Time(interval.Seconds)} of the log", Usual);
        (int business, int kept) = (now.Deployment.Nodes(NodeRole.Business).Count(), design.Deployment.Nodes(NodeRole.Business).Count());
        if (kept < business)
            yield return ($"it has {Counted.Of(kept, "business node")} instead of {business}", Usual);
        if (design.Batching.MaxDelay > now.Batching.MaxDelay)
        {
            yield return ($"a transaction waits up to {Figures.Time(design.Batching.MaxDelay.Seconds)} for its batch instead of "
                + Figures.Time(now.Batching.MaxDelay.Seconds), Usual);
        }
    }

    private static int Archives(ExperimentDefinition experiment) =>
        experiment.Deployment.Containers.Where(c => c is { Role: NodeRole.Slim, Follow: StreamContent.Full }).Sum(c => c.Nodes.Count);
}
