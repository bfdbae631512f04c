using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Reports.Text;

/// <summary>Explains from the scenario why a disk is busy: how many nodes share it, and what each of them asks of it.</summary>
internal static class DiskCause
{
    /// <summary>Returns one sentence; empty if the place has no nodes.</summary>
    /// <param name="experiment">The scenario.</param>
    /// <param name="place">The ID of the container or host that has the disk.</param>
    /// <param name="reads">Whether a run has measured that the disk mostly reads balances; null if none has.</param>
    public static string Of(ExperimentDefinition experiment, string place, bool? reads = null)
    {
        Container[] users = UsersOf(experiment, place);
        if (users.Length == 0)
            return "";
        int nodes = users.Sum(c => c.Nodes.Count);
        StoreModel? reader = reads switch
        {
            true => users.Select(container => StoreModel.Of(experiment, container)).MinBy(store => store.HitRatio),
            false => null,
            null => Reader(experiment, place),
        };
        string noun = users.All(c => c.Role == NodeRole.Validator) ? "validator" : "node";
        string rows = experiment.RecordLimits().HasRecords ? "records" : "balances";
        string sharing = $"{NumberFormat.Word(nodes)} {noun}s share that disk";
        return (nodes, reader) switch
        {
            (1, null) => $"The {noun} writes every transaction to that disk.",
            (1, _) => $"The {noun} reads {rows} from that disk, because its cache serves only {Hits(reader)} of the reads.",
            (_, null) => $"{sharing}, and each of them writes its own copy of the data.",
            _ => $"{sharing} and read {rows} from it, because their cache serves only {Hits(reader)} of the reads.",
        };
    }

    /// <summary>The store with the worst cache among those whose reads take most of their time on the disk; null if none does.</summary>
    public static StoreModel? Reader(ExperimentDefinition experiment, string place) =>
        (from container in UsersOf(experiment, place)
         let store = StoreModel.Of(experiment, container)
         where MostlyReads(store, DiskModel.Of(experiment.Costs, experiment.Deployment.DiskOf(container)))
         select store).MinBy(store => store.HitRatio);

    /// <summary>The containers that use the disk of a container or host.</summary>
    public static Container[] UsersOf(ExperimentDefinition experiment, string place)
    {
        Deployment deployment = experiment.Deployment;
        Container? named = deployment.Containers.FirstOrDefault(c => c.Id == place);
        return [.. named is null ? deployment.OnDiskOf(place) : deployment.SharingDiskWith(named)];
    }

    // By time, because a disk may run out of random reads long before it runs out of bandwidth.
    private static bool MostlyReads(StoreModel store, DiskModel disk) =>
        store.DiskReadsPerTransaction * disk.SecondsPerRead(store.BlockBytesOnDisk)
        > (store.DiskBytesPerTransaction - store.DiskBytesReadPerTransaction) / disk.Writes.BytesPerSecond;

    private static string Hits(StoreModel store) => NumberFormat.Percent(store.HitRatio);
}
