using Aurigraph.Units;

namespace Aurigraph.Experiment.Faults;

/// <summary>Crashes that empty the disks of a whole quorum at the same time. A committed entry may exist only on those disks, so no
/// protocol survives this.</summary>
/// <param name="Faults">The positions of these crashes among the faults of the experiment, from 0.</param>
/// <param name="At">When the last of them fires.</param>
/// <param name="Wiped">How many voters lose their disks.</param>
/// <param name="Voters">How many voters there are.</param>
public sealed record QuorumWipe(IReadOnlyList<int> Faults, Duration At, int Wiped, int Voters)
{
    /// <summary>Code of the warning.</summary>
    public const string WarningCode = "faults.quorum-wiped";

    /// <summary>The finding, as a clause without a full stop.</summary>
    public string Clause => $"{(Faults.Count == 1 ? "a fault wipes" : "faults wipe")} the disks of a quorum at {At} "
        + $"({Wiped} of {Counted.Of(Voters, "validator")}), which no protocol survives";

    /// <summary>Finds the first such wipe; null if there is none. A validator counts as empty only until it restarts, because the time
    /// that it needs to catch up is not known in advance.</summary>
    public static QuorumWipe? Of(ExperimentDefinition experiment)
    {
        ArgumentNullException.ThrowIfNull(experiment);
        NodeId[] voters = [.. experiment.FirstVoters];
        int[] wipes = [.. experiment.Faults.Index().Where(f => f.Item is CrashFault { Disk: DiskAfterCrash.Wiped }).Select(f => f.Index)];
        CrashFault CrashAt(int position) => (CrashFault)experiment.Faults[position];
        foreach (Duration at in wipes.Select(i => CrashAt(i).At).Order())
        {
            int[] together = [.. wipes.Where(i => CrashAt(i).At <= at && at <= CrashAt(i).At + CrashAt(i).Length)];
            string[] targets = [.. together.Select(i => CrashAt(i).Target)];
            int wiped = targets.SelectMany(experiment.Deployment.NodesOf).Intersect(voters).Count() + targets.Count(Fault.IsRole);
            if (wiped >= experiment.Consensus.Quorum.Size(voters.Length))
                return new QuorumWipe(together, at, Math.Min(wiped, voters.Length), voters.Length);
        }
        return null;
    }
}
