using Aurigraph.Experiment;
using Aurigraph.Simulation.Files;
using Aurigraph.Simulation.Storage;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Ledgers;

/// <summary>Finds the files that an idle node should have closed or deleted.</summary>
internal static class FileAudit
{
    /// <summary>The segments that the two logs of an archive keep open, and the lock and the database of its node.</summary>
    private const int OpenBesideLogMax = 16;

    /// <summary>The segment that is being written, and the last one with entries if that has none yet.</summary>
    private const int SegmentsLeftMax = 2;

    /// <summary>The longest retention that the audit waits for.</summary>
    private static readonly Duration RetentionMax = Duration.FromMilliseconds(500);

    /// <summary>Describes the files that a running node should have closed, as clauses.</summary>
    public static IEnumerable<string> Open(StoresOnFiles stores)
    {
        NodeId node = stores.Settings.Node;
        HashSet<MemoryFile> present = [.. FilesIn(stores.Data!)];
        if (!stores.OpenFiles.All(present.Contains))
            yield return $"{node} keeps a deleted file open";
        int open = stores.OpenFiles.Count() - FilesIn((MemoryFolder)stores.Data!.Entries["log"]).Count();
        if (open > OpenBesideLogMax)
            yield return $"{node} keeps {open} files open beside its log";
    }

    /// <summary>Describes the segments that a running node should have deleted from its archive, as clauses.</summary>
    public static IEnumerable<string> Expired(StoresOnFiles stores, ExperimentDefinition experiment)
    {
        // With a lowered constant, deleting hundreds of segments may take longer than the drain.
        bool isSlowed = experiment.Simulation.Constants.Lowered.Any(lowered => lowered.Constant == NodeConstant.ExpiredSegments);
        if (stores.Feed is null || isSlowed || !(experiment.Storage.Retention <= RetentionMax))
            yield break;
        var archive = stores.Data!.Find(FolderDamage.Archive) as MemoryFolder;
        int segments = archive?.Entries.Keys.Count(name => char.IsAsciiDigit(name[0])) ?? 0;
        if (segments > SegmentsLeftMax)
            yield return $"the archive of {stores.Settings.Node} has {segments} segments, although its retention has passed";
    }

    /// <summary>Describes the bodies that a running node should have dropped, as clauses. One such body keeps all later files of the
    /// log.</summary>
    public static IEnumerable<string> Strays(StoresOnFiles stores, ExperimentDefinition experiment)
    {
        bool dropsSoon = experiment.Simulation.Constants.Of(NodeConstant.UnreferencedBodyMs, Duration.FromSeconds(1)) <= RetentionMax;
        if (dropsSoon && stores.Log.UnnamedBodies().FirstOrDefault() is { } stray)
            yield return $"the log of {stores.Settings.Node} keeps the body of {stray.Id}, which no entry names";
    }

    private static IEnumerable<MemoryFile> FilesIn(MemoryFolder folder) => folder.Entries.Values.OfType<MemoryFile>()
        .Concat(folder.Entries.Values.OfType<MemoryFolder>().SelectMany(FilesIn));
}
