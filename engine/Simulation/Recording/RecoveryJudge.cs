using Aurigraph.Simulation.World;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Recording;

/// <summary>Checks at the end of a run whether the system has recovered from all faults: whatever live nodes admitted is final or rejected,
/// and all live nodes agree.</summary>
internal static class RecoveryJudge
{
    /// <summary>The name of the property, for violations.</summary>
    public const string Property = "liveness";

    /// <summary>Describes what has not recovered; null if the system has.</summary>
    public static string? Violation(SimulatedWorld world)
    {
        if (world.IsQuiet)
            return null;
        var problems = new List<string>();
        if (world.Recorder.Leadership.Leader.IsNone)
            problems.Add("there is no leader");
        if (world.Recorder.Transactions.InFlight is > 0 and var waiting)
            problems.Add($"{Counted.With(waiting, "transaction", "is", "are")} neither final nor rejected");
        if (world.Operations is { IsQuiet: false })
            problems.Add("operations of clients are unanswered");
        problems.AddRange(world.Lagging.Take(3).Select(n => $"{n.Id} has applied entries up to " +
            $"{world.Recorder.Commits.AppliedBy(n.Id).Index} of {world.Recorder.Commits.Committed}"));
        return $"{Property}: {world.Kernel.Now - world.Window.End} after the end of the load, {string.Join("; ", problems)}";
    }
}
