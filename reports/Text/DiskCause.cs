using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Reports.Text;

/// <summary>Explains from the scenario why a disk is busy: how many nodes share it, and what each of them asks of it.</summary>
internal static class DiskCause
{
    /// <summary>Returns one sentence; empty if the place has no nodes.</summary>
    /// <param name="experiment">The scenario.</param>
    /// <param name="place">The container or host that has the disk, as a bottleneck or a ceiling names it.</param>
    public static string Of(ExperimentDefinition experiment, string place)
    {
        Container[] users = UsersOf(experiment, place);
        if (users.Length == 0)
            return "";
        int nodes = users.Sum(c => c.Nodes.Count);
        StoreModel? reader = users.Select(c => StoreModel.Of(experiment, c)).Where(MostlyReads).MinBy(store => store.HitRatio);
        string noun = users.All(c => c.Role == NodeRole.Validator) ? "validator" : "node";
        string sharing = $"{NumberFormat.Word(nodes)} {noun}s share that disk";
        return (nodes, reader) switch
        {
            (1, null) => $"The {noun} writes every transaction to that disk.",
            (1, _) => $"The {noun} reads balances from that disk, because its cache serves only {Hits(reader)} of the reads.",
            (_, null) => $"{sharing}, and each of them writes its own copy of the data.",
            _ => $"{sharing} and read balances from it, because their cache serves only {Hits(reader)} of the reads.",
        };
    }

    private static bool MostlyReads(StoreModel store) => store.DiskBytesReadPerTransaction > store.DiskBytesPerTransaction / 2;

    private static string Hits(StoreModel store) => NumberFormat.Percent(store.HitRatio);

    private static Container[] UsersOf(ExperimentDefinition experiment, string place)
    {
        string name = place.Split(' ')[^1];
        IReadOnlyList<Container> all = experiment.Deployment.Containers;
        Container? named = all.FirstOrDefault(c => c.Id == name);
        return named is { Host: null } ? [named] : [.. all.Where(c => c.Host is not null && c.Host == (named?.Host ?? name))];
    }
}
