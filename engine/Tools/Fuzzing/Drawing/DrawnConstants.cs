using Aurigraph.Units;
using static Aurigraph.Units.NodeConstant;

namespace Aurigraph.Fuzzing.Drawing;

/// <summary>Lowers constants of the node until a small run exceeds them. Sizes are mostly odd, so that parts end within records and
/// balances.</summary>
internal static class DrawnConstants
{
    private const string Name = "constants";

    /// <summary>Draws <c>simulation.constants</c>, if the seed has that feature.</summary>
    public static void Draw(Swarm swarm, Outline outline)
    {
        if (!outline.Has(Feature.SmallConstants))
            return;
        double share = swarm.Pick(Name, 0.3, 0.6, 0.9);
        IEnumerable<LoweredConstant> lowered = Enum.GetValues<NodeConstant>().Where(constant => swarm.Chance($"lowers {constant}", share))
            .Select(constant => new LoweredConstant(constant, swarm.Pick($"{Name} {constant}", ValuesOf(constant, outline))));
        swarm.Keys.Set("simulation.constants", lowered.Select(constant => constant.ToString()).ToArray());
    }

    /// <summary>The values are about the lowest with which a network still keeps up with a seed's load.</summary>
    private static int[] ValuesOf(NodeConstant constant, Outline outline)
    {
        int one = outline.TransactionBytes;
        return constant switch
        {
            SnapshotPartBytes => [251, 1_021, 4_099],
            StreamPartBytes or ArchivePartBytes or PulledAheadBytes or DeferredBodyBytes or CarriedBodyBytes => [1, 3 * one, 20 * one],
            SmallBodyBytes => [1, 2 * one],
            RelayedParts or PulledBodies or PendingReferences => [4, 16],
            RecentTransfers => [2, 8, 64],
            KeptOutcomes => [5, 50, 200],
            OutcomePiece or LookupGroupTransactions or CheckpointEntries => [1, 3, 7],
            Contracts or SpareSegments or CachedSegments or SingleSyncs or ExpiredSegments or AccountBlocksPerSync => [1, 2],
            TrailEntries => [8, 32],
            AccountBlockWords => [64, 64, 192],
            RowCommitBytes or LogBufferBytes or ScanBufferBytes => [37, 101, 1_009],
            StateBufferBytes => [2_000, 20_000],
            StreamWindowBytes => [20 * (one + 100), 100 * (one + 100)],
            LookupRecordBytes => [1, 500],
            LogBlockBytes => [8, 512],
            RewriteBytes => [4_096, 8_192],
            CheckpointIntervalMs => [50, 50, 200],
            IdentityIntervalMs => [200, 500],
            UnreferencedBodyMs or CatchUpPatienceMs or VersionWaitMs => [100, 1_000],
            GapPatienceMs => [500],
            _ => throw new ArgumentOutOfRangeException(nameof(constant), constant, "This constant has no low values yet."),
        };
    }
}
