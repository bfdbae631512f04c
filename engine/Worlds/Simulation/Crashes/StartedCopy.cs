using System.Runtime.ExceptionServices;
using Akka.Actor;
using Aurigraph.Node.Agreement;
using Aurigraph.Node.Ledger;
using Aurigraph.Ordering.Batches;
using Aurigraph.Simulation.Files;
using Aurigraph.Simulation.Ledgers;
using Aurigraph.Simulation.Storage;
using Aurigraph.Storage;
using Aurigraph.Storage.Archives;
using Aurigraph.Storage.Machines;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Crashes;

/// <summary>The stores on a copy of a node's disk, opened with the steps of a live node.</summary>
internal sealed class StartedCopy
{
    private readonly StoresOnFiles _original;
    private readonly StorePath _folder;
    private readonly LedgerState _state;
    private readonly AccountBook? _book;

    /// <summary>Starts from a copy.</summary>
    /// <param name="original">The stores whose disk was copied.</param>
    /// <param name="process">A new process on the copy.</param>
    /// <exception cref="StorageException">The copy is refused.</exception>
    /// <exception cref="IOException">A file call has failed.</exception>
    public StartedCopy(StoresOnFiles original, CopyProcess process)
    {
        (_original, _folder) = (original, process.At(original.Folder.Text));
        Storage = Open(process);
        _state = Storage.RecoverState();
        StoredVersions versions = Storage.OpenAgreement(original.NewestVersion).Versions;
        Archive = original.Settings.KeepsArchive ? Storage.FeedArchive(_state) : null;
        if (HasAccounts && Storage.State.Balances is null)
            Storage.State.ReadAccounts(_book = new AccountBook(Accounts));
        Found = Acknowledged.FoundIn(Storage, versions, _folder.Child("settings").IsFile);
    }

    /// <summary>The stores.</summary>
    public NodeStorage Storage { get; }

    /// <summary>The archive; null if the node keeps none.</summary>
    public ArchiveFeed? Archive { get; }

    /// <summary>What the start has found.</summary>
    public Acknowledged Found { get; }

    private NodeId Node => _original.Settings.Node;

    private AccountSettings Accounts => _original.Settings.Ledger!.Accounts;

    private bool HasAccounts => Node.Role != NodeRole.Slim && Storage.State.IsDurable;

    /// <summary>Reads all bodies, balances and records, and compares them with the plain model. Returns the violation, if any.</summary>
    /// <exception cref="StorageException">What it reads is damaged.</exception>
    public string? WrongContent(LedgerAudit ledger, SeededGenerator draws)
    {
        string? wrong = !HasRightBodies() ? "its log gives a body that was never written" : HasAccounts ? WrongState(ledger, draws) : null;
        if (wrong is not null)
            return $"{DurabilityAudit.Property}: {Node} starts, and {wrong}";
        return Storage.State.IsDurable ? ledger.WrongState(Node, _state) : null;
    }

    /// <summary>Stores a new incarnation, as every node does first. Returns what the stores have acknowledged then.</summary>
    public Acknowledged RaiseIncarnation()
    {
        PlainLog raised = Found.Logs[0] with { Incarnation = Found.Logs[0].Incarnation + 1 };
        Storage.Log.RaiseIncarnation(raised.Incarnation, ActorRefs.Nobody, raised);
        return Found with { Logs = [raised] };
    }

    private NodeStorage Open(CopyProcess process)
    {
        try
        {
            return StorageProvider.Open(_folder, _original.Settings, ExceptionDispatchInfo.Throw, process.Time);
        }
        catch (StorageException refusal) when (refusal is not StoreFailedException)
        {
            if (process.IsInUse)
                throw new InvariantException(Node, $"its stores keep files or threads after this refusal: {refusal.Message}");
            throw;
        }
    }

    private bool HasRightBodies()
    {
        BatchReference[] stored = [.. Found.Logs[0].Bodies.Values];
        IReadOnlyList<BatchBody> read = [];
        Storage.Log.ReadBodies(stored, ActorRefs.Nobody, bodies => read = bodies);
        return read.Count == stored.Length && read.All(body => body.MatchesDigest);
    }

    private string? WrongState(LedgerAudit ledger, SeededGenerator draws)
    {
        if (ledger.Entries.ElementAtOrDefault((int)_state.Applied.Value) is not { } facts)
            return $"its state is at entry {_state.Applied}, which is not committed";
        ulong right = facts.Hash - facts.Records.Hash;
        bool hasRightBalances = _book is not null ? _book.Hash == right : Storage.State.Balances!.Hash == right && HashOfRows() == right;
        if (!hasRightBalances || Storage.CountRecords() != facts.Records)
            return $"its balances or records after entry {_state.Applied} differ from the plain model";
        var audit = new StoredStateAudit(Storage.State, _original.Settings.State, Accounts, draws);
        return audit.Leftovers(_folder) ?? audit.WrongImage(right);
    }

    private ulong HashOfRows()
    {
        long[] accounts = [.. Enumerable.Range(0, (int)Accounts.Count).Select(account => (long)account)];
        long[] balances = new long[accounts.Length * Accounts.Width];
        Storage.State.Balances!.Read(accounts, balances, ActorRefs.Nobody, balances);
        return accounts.Aggregate(0UL, (sum, account) => sum + BalanceHash.Of(Accounts, account, balances[account * Accounts.Width]));
    }
}
