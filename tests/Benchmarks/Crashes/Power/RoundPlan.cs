using Aurigraph.Units;

namespace Aurigraph.Benchmarks.Crashes.Power;

/// <summary>Draws what goes wrong in a round. Each round ends with the loss of the page cache.</summary>
internal static class RoundPlan
{
    private static readonly MishapKind[] FirstKinds =
    [
        MishapKind.PowerCut, MishapKind.Kill, MishapKind.Kill, MishapKind.FailedCall, MishapKind.FullStorage, MishapKind.FullStorage,
    ];

    private static readonly EarlyWrites[] Early =
        [EarlyWrites.Nothing, EarlyWrites.Nothing, EarlyWrites.Nothing, EarlyWrites.Contents, EarlyWrites.Names];

    /// <summary>Draws the mishaps of a round, in order.</summary>
    /// <param name="seed">The seed of the study.</param>
    /// <param name="round">The number of the round.</param>
    /// <param name="network">The network that it runs on.</param>
    /// <param name="isFirstStart">Whether the disks are empty. The round then begins within the start that founds the network.</param>
    public static IReadOnlyList<Mishap> Draw(ulong seed, int round, NetworkPlan network, bool isFirstStart)
    {
        SeededGenerator generator = new SeededGenerator(seed).Derive("round", round);
        MishapKind kind = Any(generator, FirstKinds);
        Mishap first = Draw(generator, kind, network, isAtStart: generator.NextInt64(4) == 0 || isFirstStart);
        if (kind == MishapKind.PowerCut)
            return [first];
        bool reboots = kind != MishapKind.Kill && generator.NextInt64(2) == 0;
        return [first, Draw(generator, reboots ? MishapKind.Reboot : MishapKind.PowerCut, network, generator.NextInt64(3) == 0)];
    }

    private static Mishap Draw(SeededGenerator generator, MishapKind kind, NetworkPlan network, bool isAtStart)
    {
        (FolderPart part, CallKind call, int count) = Any(generator, isAtStart ? AtStart(network.Nodes.Count) : [.. UnderLoad(network)]);
        var aim = new CallAim(part, call, Nth: 1 + (int)generator.NextInt64(count), Later: Any(generator, [0, 0, 0, 0, 1, 2]));
        return new Mishap(kind, isAtStart, aim, Any(generator, Early));
    }

    /// <summary>The calls that a start makes, and about how many of each.</summary>
    private static (FolderPart, CallKind, int)[] AtStart(int nodes) =>
    [
        (FolderPart.Log, CallKind.Write, 3 * nodes), (FolderPart.Log, CallKind.Sync, 2 * nodes),
        (FolderPart.Archive, CallKind.Write, 3), (FolderPart.Archive, CallKind.Sync, 2),
        (FolderPart.State, CallKind.Write, 5 * nodes), (FolderPart.State, CallKind.Sync, 3 * nodes),
        (FolderPart.State, CallKind.Rename, nodes), (FolderPart.State, CallKind.Delete, nodes),
        (FolderPart.SmallFiles, CallKind.Write, 2 * nodes), (FolderPart.SmallFiles, CallKind.Sync, 2 * nodes),
        (FolderPart.SmallFiles, CallKind.Rename, nodes),
    ];

    /// <summary>The same for about a second of load. Syncs of the log come thrice, since acknowledgements rest on them.</summary>
    private static IEnumerable<(FolderPart, CallKind, int)> UnderLoad(NetworkPlan network)
    {
        (FolderPart, CallKind, int)[] always =
        [
            (FolderPart.Log, CallKind.Write, 20),
            (FolderPart.Log, CallKind.Sync, 5), (FolderPart.Log, CallKind.Sync, 20), (FolderPart.Log, CallKind.Sync, 40),
            (FolderPart.Archive, CallKind.Write, 8), (FolderPart.Archive, CallKind.Sync, 8),
            (FolderPart.State, CallKind.Write, 4), (FolderPart.State, CallKind.Sync, 4), (FolderPart.SmallFiles, CallKind.Write, 3),
        ];
        (FolderPart, CallKind, int)[] ofDeleting =
            [(FolderPart.Log, CallKind.Rename, 1), (FolderPart.Archive, CallKind.Rename, 1), (FolderPart.Archive, CallKind.Delete, 1)];
        (FolderPart, CallKind, int)[] ofCheckpoints = [(FolderPart.State, CallKind.Delete, 2)];
        return always.Concat(network.Deletes ? ofDeleting : []).Concat(network.HasWholeCheckpoints ? ofCheckpoints : []);
    }

    private static T Any<T>(SeededGenerator generator, T[] values) => values[generator.NextInt64(values.Length)];
}
