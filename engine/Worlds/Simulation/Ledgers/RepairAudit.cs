using Aurigraph.Simulation.Files;
using Aurigraph.Simulation.Recording;
using Aurigraph.Simulation.Storage;
using Aurigraph.Storage;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Ledgers;

/// <summary>Tries what an operator may do to a data folder on copies of it. A drawn repair meets only a few of the states that a folder
/// can be in, whereas every run ends with one.</summary>
/// <param name="stores">The stores of a running node.</param>
/// <param name="draws">Chooses what is moved aside.</param>
internal sealed class RepairAudit(StoresOnFiles stores, SeededGenerator draws)
{
    private const string SettingsFile = "settings";

    private NodeId Node => stores.Settings.Node;

    /// <summary>The folder must open without the files that the manual says can be moved aside, and keep its whole archive. Returns the
    /// violation, if any.</summary>
    public string? Run()
    {
        try
        {
            long end = EndAfter(MoveAside);
            return stores.Feed is null || end >= stores.Storage.ArchiveEnd ? null
                : $"{ArchiveAudit.Property}: after a repair, the archive of {Node} would end at entry {end}";
        }
        catch (StorageException refusal)
        {
            return $"{RecoveryJudge.Survival}: {Node} would not start after a repair: {refusal.Message}";
        }
    }

    private void MoveAside(MemoryFolder data)
    {
        var archive = data.Entries.GetValueOrDefault(FolderDamage.Archive) as MemoryFolder;
        bool keepsOnlyArchive = stores.Feed is not null && draws.NextInt64(2) == 0;
        foreach (string name in data.Entries.Keys.Where(n => keepsOnlyArchive ? n != FolderDamage.Archive : n == SettingsFile).ToArray())
            data.Remove(name);
        if (archive?.Entries.ContainsKey("catalog") == true && draws.NextInt64(2) == 0)
            archive.Remove("catalog");
    }

    private long EndAfter(Action<MemoryFolder> change) =>
        new FolderCopy(stores, draws).Read(stores.Settings, change, storage => storage.ArchiveEnd);
}
