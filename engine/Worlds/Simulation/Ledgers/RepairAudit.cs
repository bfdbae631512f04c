using System.Runtime.ExceptionServices;
using Aurigraph.Simulation.Files;
using Aurigraph.Simulation.Recording;
using Aurigraph.Simulation.Storage;
using Aurigraph.Storage;
using Aurigraph.Storage.Folders;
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

    /// <summary>Returns the violation, if any.</summary>
    public string? Run() => Repaired() ?? Mistyped();

    /// <summary>The folder must open without the files that the manual says can be moved aside, and keep its whole archive.</summary>
    private string? Repaired()
    {
        try
        {
            long end = Open(stores.Settings, MoveAside).ArchiveEnd;
            return stores.Feed is null || end == Open(stores.Settings, _ => { }).ArchiveEnd ? null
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

    /// <summary>A folder that has recorded its settings must refuse others.</summary>
    private string? Mistyped()
    {
        if (stores.Settings.Ledger is not { } ledger || !stores.Data!.Entries.ContainsKey(SettingsFile))
            return null;
        try
        {
            LedgerSettings other = ledger with { Accounts = ledger.Accounts with { Count = ledger.Accounts.Count + 1 } };
            Open(stores.Settings with { Ledger = other }, _ => { });
            return $"{LedgerAudit.Property}: {Node} would start with another number of accounts than its ledger has";
        }
        catch (DataFolderException)
        {
            return null;
        }
    }

    private NodeStorage Open(NodeStorageSettings settings, Action<MemoryFolder> change)
    {
        MemoryFolder copy = stores.CopyDisk();
        change(stores.DataIn(copy)!);
        var disk = new MemoryDisk();
        disk.Restore(copy);
        disk.Root.SyncAll();
        SimulatedProcess process = stores.NewProcessOn(disk, draws);
        try
        {
            return StorageProvider.Open(process.At(stores.Folder.Text), settings, ExceptionDispatchInfo.Throw, process.Time);
        }
        finally
        {
            process.Kill(isInMidWrite: false);
        }
    }
}
