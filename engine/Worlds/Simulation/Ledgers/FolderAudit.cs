using System.Runtime.ExceptionServices;
using Aurigraph.Node.Ledger;
using Aurigraph.Simulation.Crashes;
using Aurigraph.Simulation.Files;
using Aurigraph.Simulation.Storage;
using Aurigraph.Simulation.World;
using Aurigraph.Storage;
using Aurigraph.Storage.States;
using Aurigraph.Units;
using Aurigraph.Worlds;

namespace Aurigraph.Simulation.Ledgers;

/// <summary>Opens a copy of a node's data folder, and compares all its accounts with the plain model. A run reads back only what a
/// restart happens to need. The copy first gets another <c>storage.state</c>, as an operator may give a stopped network, and loses power
/// while its balances are converted.</summary>
/// <param name="stores">The stores of a running node that keeps accounts in a database.</param>
/// <param name="world">Has the plain model.</param>
/// <param name="draws">Chooses the layouts, and where the power fails.</param>
internal sealed class FolderAudit(StoresOnFiles stores, FullDetail world, SeededGenerator draws)
{
    /// <summary>The current checkpoint, and a snapshot that did not arrive whole.</summary>
    private const int AccountFilesMax = 2;

    private readonly MemoryDisk _disk = stores.ForkDisk();
    private readonly AccountSettings _accounts = LedgerSetup.AccountsOf(world.Experiment);

    private NodeId Node => stores.Settings.Node;

    /// <summary>Returns the violation, if any.</summary>
    public string? Run()
    {
        _disk.Root.SyncAll();
        try
        {
            return Leftovers() ?? Converted();
        }
        catch (StorageException refusal)
        {
            return $"{DurabilityAudit.Property}: a copy of the folder of {Node} does not open: {refusal.Message}";
        }
    }

    private string? Leftovers()
    {
        int files = stores.Data!.Entries.Values.OfType<MemoryFolder>()
            .Sum(folder => folder.Entries.Keys.Count(name => name.StartsWith("accounts-", StringComparison.Ordinal)));
        return files > AccountFilesMax ? $"{LimitAudit.Property}: {Node} keeps {files} files with all its accounts" : null;
    }

    private string? Converted()
    {
        StateStoreSettings own = stores.Settings.State;
        StateStoreSettings pages = own with { AccountsOnDisk = null, WholeAccounts = null };
        StateStoreSettings whole = pages with { WholeAccounts = _accounts };
        StateStoreSettings[] layouts = [pages, whole, pages with { AccountsOnDisk = _accounts }];
        StateStoreSettings other = layouts[draws.NextInt64(layouts.Length)];
        CopyProcess interrupted = stores.NewProcessOn(_disk, draws);
        interrupted.Faults.Interrupt(() => Open(interrupted, other));
        _disk.CutPower(draws);
        return Compare(other) ?? (other.AccountsOnDisk is null ? null : Compare(layouts[draws.NextInt64(2)]));
    }

    private string? Compare(StateStoreSettings layout)
    {
        CopyProcess process = stores.NewProcessOn(_disk, draws);
        (NodeStorage storage, LedgerState state, ulong hash, AccountBook? book) = Open(process, layout);
        var audit = new StoredStateAudit(storage.State, layout, _accounts, draws);
        if (audit.Leftovers(process.At(stores.Folder.Text)) is { } left)
            return $"{LimitAudit.Property}: {Node} converts its balances, and {left}";
        LogIndex stored = stores.State.Recover()?.Applied ?? LogIndex.Zero;
        bool isRight = state.Applied == stored && hash == world.Ledger.Entries[(int)stored.Value].Hash;
        for (long account = 0; book is not null && isRight && account < _accounts.Count; account++)
        {
            (AccountValue found, AccountVersion due) = (book.Read(account), world.Ledger.AccountAfter(account, state.Applied));
            isRight = found.Balance == due.Balance && found.LastNonce == due.LastNonce;
        }
        return isRight ? world.Ledger.WrongState(Node, state)
            : $"{LedgerAudit.Property}: the accounts or records that {Node} has stored for entry {state.Applied} differ from the "
                + "plain model";
    }

    /// <summary>Returns the stores, their state, the hash of its balances and records, and the balances unless they stay on disk.</summary>
    private (NodeStorage, LedgerState, ulong, AccountBook?) Open(CopyProcess process, StateStoreSettings layout)
    {
        NodeStorageSettings settings = stores.Settings with { State = layout };
        NodeStorage storage = StorageProvider.Open(process.At(stores.Folder.Text), settings, ExceptionDispatchInfo.Throw, process.Time);
        LedgerState state = storage.RecoverState();
        ulong records = storage.CountRecords().Hash;
        if (storage.State.Balances is { } rows)
            return (storage, state, rows.Hash + records, null);
        var book = new AccountBook(_accounts);
        storage.State.ReadAccounts(book);
        return (storage, state, book.Hash + records, book);
    }
}
