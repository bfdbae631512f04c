using System.Globalization;
using Aurigraph.Consensus.Durability;
using Aurigraph.Node.Ledger;
using Aurigraph.Ordering.Batches;
using Aurigraph.Simulation.Files;
using Aurigraph.Simulation.Storage;
using Aurigraph.Storage;
using Aurigraph.Storage.Archives;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Ledgers;

/// <summary>Starts from two copies of an idle node's folder. The first is whole, so nothing may be reported. In the second, one file is
/// missing or has a flipped bit. The node may refuse that copy or say what it has lost, but must not lose or change anything in
/// silence.</summary>
/// <param name="stores">The stores of a running node.</param>
/// <param name="ledger">Has the plain model.</param>
/// <param name="draws">Chooses the damage.</param>
internal sealed class RecoveryAudit(StoresOnFiles stores, LedgerAudit ledger, SeededGenerator draws)
{
    private const string Property = "damage is detected";

    private readonly FolderCopy _copy = new(stores, draws);
    private string _damage = "no damage";

    private NodeId Node => stores.Settings.Node;

    /// <summary>Returns the violation, if any.</summary>
    public string? Run()
    {
        Found whole = _copy.Read(stores.Settings, _ => { }, Look);
        if (whole.Wrong is { } wrong)
            return $"{DurabilityAudit.Property}: {Node} {wrong}";
        if (whole.Notes is [var note, ..])
            return $"{DurabilityAudit.Property}: a start of {Node} would report damage that its folder does not have: {note}";
        try
        {
            Found damaged = _copy.Read(stores.Settings, Damage, Look);
            bool isSilent = damaged.Notes.Length == 0 && damaged.Kept != whole.Kept;
            string? loss = damaged.Wrong ?? (isSilent ? $"silently has {damaged.Kept} instead of {whole.Kept}" : null);
            return loss is null ? null : $"{Property}: after {_damage}, {Node} {loss}";
        }
        catch (StorageException)
        {
            return null; // A refusal is always a right answer to damage.
        }
    }

    private static IEnumerable<(MemoryFolder Holder, string Name)[]> FilesByFolder(MemoryFolder folder) =>
        folder.Entries.Values.OfType<MemoryFolder>().SelectMany(FilesByFolder)
            .Append([.. folder.Entries.Where(entry => entry.Value is MemoryFile).Select(entry => (folder, entry.Key))])
            .Where(files => files.Length > 0);

    private void Damage(MemoryFolder data)
    {
        (MemoryFolder Holder, string Name)[][] folders = [.. FilesByFolder(data)];
        (MemoryFolder Holder, string Name)[] files = folders[draws.NextInt64(folders.Length)];
        (MemoryFolder holder, string name) = files[draws.NextInt64(files.Length)];
        var file = (MemoryFile)holder.Entries[name];
        // A folder records the end of its log only from time to time, so it cannot notice that a newer segment is gone.
        bool isNew = holder == data.Find("log") && long.TryParse(name.Split('.')[0], CultureInfo.InvariantCulture, out long segment)
            && segment > stores.Storage.Identity.Parts.LogEnd.Segment;
        if (!isNew && draws.NextInt64(3) == 0)
        {
            holder.Remove(name);
            _damage = $"the loss of `{name}`";
        }
        else if (file.Length > 0 && !JournalDatabase.Owns(name))
        {
            _damage = $"a flipped bit at byte {Flip(file)} of `{name}`";
        }
    }

    /// <summary>A segment is mostly empty at its end, so early bytes are more likely.</summary>
    private long Flip(MemoryFile file)
    {
        long place = draws.NextInt64(1 + draws.NextInt64(file.Length));
        byte[] one = new byte[1];
        file.Read(one, place);
        one[0] ^= (byte)(1 << (int)draws.NextInt64(8));
        file.Write(one, place);
        return place;
    }

    private Found Look(NodeStorage storage)
    {
        LedgerState state = storage.RecoverState();
        (long incarnation, RestoredState? log, _) = storage.Log.Recover();
        ArchiveFeed? archive = stores.Feed is null ? null : storage.FeedArchive(state);
        // A wrong date does not count as damage.
        List<string> notes =
            [.. storage.RecoveryNotes.Select(note => note.What).Where(note => !note.Contains("clock", StringComparison.Ordinal))];
        if (archive is { HasUnknownAges: true } && !stores.Feed!.HasUnknownAges)
            notes.Add("the ages of its archive are unknown");
        string kept = $"incarnation {incarnation}, {log?.ProtocolState}, {log?.Entries.Count} entries after {log?.LogBegin?.Index} "
            + $"and the state of entry {state.Applied}";
        return new Found(kept, [.. notes], WrongBalances(storage, state) ?? (archive is null ? null : WrongBody(archive)));
    }

    private string? WrongBalances(NodeStorage storage, LedgerState state)
    {
        if (Node.Role == NodeRole.Slim || !storage.State.IsDurable || storage.State.Balances is not null)
            return null;
        var book = new AccountBook(stores.Settings.Ledger!.Accounts);
        storage.State.ReadAccounts(book);
        return book.Hash + state.Records.Hash == ledger.Entries[(int)state.Applied.Value].Hash ? null : "starts with wrong balances";
    }

    private string? WrongBody(ArchiveFeed archive)
    {
        ArchiveReader reader = archive.ReadFrom(archive.Expired + 1);
        while (reader.Next() is { } archived)
        {
            if (ledger.Entries[(int)archived.Index].Batch is { } batch && !batch.Digest.Matches(reader.ReadBody()))
                return $"reads a wrong entry {archived.Index} from its archive";
        }
        return null;
    }

    /// <summary>What a start has found.</summary>
    /// <param name="Kept">The extent of the log and of the state, in a form that can be compared.</param>
    /// <param name="Notes">What it tells its operator.</param>
    /// <param name="Wrong">What it has read wrongly, as a clause; null if nothing.</param>
    private sealed record Found(string Kept, string[] Notes, string? Wrong);
}
