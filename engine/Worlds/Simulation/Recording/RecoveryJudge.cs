using Aurigraph.Experiment;
using Aurigraph.Experiment.Faults;
using Aurigraph.Simulation.World;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Recording;

/// <summary>Checks at the end of a run whether the system has recovered from all faults: no node has died without a fault, whatever live
/// nodes admitted is final or rejected, and all live nodes agree.</summary>
internal static class RecoveryJudge
{
    /// <summary>The name of the property, for violations.</summary>
    public const string Property = "liveness";

    /// <summary>The name of the property that a node breaks if it dies without a fault.</summary>
    public const string Survival = "survival";

    /// <summary>Describes what has not recovered; null if the system has.</summary>
    public static string? Violation(SimulatedWorld world) => Death(world) ?? Backlog(world)
        ?? (world.Closing?.Shortfall is { } shortfall ? $"{Property}: {shortfall}" : null);

    /// <summary>A container that never started has not died, and the result names it anyway.</summary>
    private static string? Death(SimulatedWorld world)
    {
        if (world.Disks.Full is [var full, ..])
            return $"{Survival}: {full.Node} stopped because its disk was full";
        SimulatedContainer? killed = world.Containers
            .FirstOrDefault(c => c is { MemoryKills: > 0, LacksMemory: false } && !MayLoseMemory(world.Experiment, c.Definition));
        return killed is null ? null : $"{Survival}: {killed.Nodes[0].Id} was killed at the memory limit of its container";
    }

    private static bool MayLoseMemory(ExperimentDefinition experiment, Container container) => experiment.Faults.OfType<MemoryFault>()
        .Any(fault => Fault.IsRole(fault.Target) ? container.Role == NodeRole.Validator
            : experiment.Deployment.NodesOf(fault.Target).Any(container.Nodes.Contains));

    private static string? Backlog(SimulatedWorld world)
    {
        if (world.IsQuiet)
            return null;
        var problems = new List<string>();
        if (world.Recorder.Leadership.Leader.IsNone)
            problems.Add("there is no leader");
        if (world.Recorder.Transactions.InFlight is > 0 and var waiting)
            problems.Add($"{Counted.With(waiting, "transaction", "is", "are")} neither final nor rejected");
        if (world.Sendable is > 0 and var held)
            problems.Add($"clients still hold {Counted.Of(held, "transaction")}");
        if (world.Operations is { IsQuiet: false })
            problems.Add("operations of clients are unanswered");
        problems.AddRange(world.Lagging.Take(3).Select(n => $"{n.Id} has applied entries up to " +
            $"{world.Recorder.Commits.AppliedBy(n.Id).Index} of {world.Recorder.Commits.Committed}"));
        problems.AddRange(world.Unfinished.Take(3));
        // Clients may rightly hold transactions for a node that stays down.
        if (problems.Count == 0)
            return null;
        return $"{Property}: {world.Kernel.Now - world.Window.End} after the end of the load, {string.Join("; ", problems)}";
    }
}
