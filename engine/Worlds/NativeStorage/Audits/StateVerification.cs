using Aurigraph.Experiment;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Records;
using Aurigraph.Storage.States;
using Aurigraph.Storage.States.Keyed;
using Aurigraph.Storage.States.Whole;
using Aurigraph.Units;

namespace Aurigraph.Storage.Audits;

/// <summary>Reads the whole state store of a stopped node, in any layout, and changes nothing in it.</summary>
internal static class StateVerification
{
    /// <summary>Verifies a state store.</summary>
    /// <param name="folder">Its folder.</param>
    /// <param name="engine">The database that wrote it.</param>
    /// <param name="accounts">The accounts of the network.</param>
    /// <param name="wasOpened">Whether the folder is known to have had a complete store.</param>
    /// <param name="notes">Receives interrupted writes.</param>
    /// <returns>Its checkpoint, and what it holds in words.</returns>
    /// <exception cref="CorruptStoreException">It is damaged.</exception>
    /// <exception cref="StorageException">It has other accounts, or cannot be opened.</exception>
    public static (LedgerState State, string Content) Run(
        string folder, StateEngine engine, AccountSettings accounts, bool wasOpened, ICollection<RecoveryNote> notes)
    {
        foreach (string file in DatabaseFiles.Journals(LocalMachine.At(folder), wasOpened))
        {
            if (DatabaseJournal.Check(file) is { } note)
                notes.Add(note);
        }
        return Inspect(folder, engine, database => Read(database, folder, accounts));
    }

    /// <summary>Reads from a state store without changing its files.</summary>
    /// <exception cref="StorageException">It is damaged, or cannot be opened.</exception>
    public static T Inspect<T>(string folder, StateEngine engine, Func<IKeyValueReader, T> read)
    {
        if (engine == StateEngine.LevelDb)
            return ReadCopy(folder, read);
        using var database = RocksDatabase.OpenReadOnly(folder);
        return read(database);
    }

    /// <summary>LevelDB cannot open a database without writing to it. Links to the tables would not do: it may write a new table under
    /// the name of one that a crash has left.</summary>
    private static T ReadCopy<T>(string folder, Func<IKeyValueReader, T> read)
    {
        LevelDbLibrary.Require(folder);
        string copy = Directory.CreateTempSubdirectory("aurigraph-verify-").FullName;
        try
        {
            foreach (string file in Directory.GetFiles(folder))
            {
                string name = Path.GetFileName(file);
                if (name == DatabaseFiles.Current || name.StartsWith("MANIFEST-", StringComparison.Ordinal)
                    || Path.GetExtension(name) is ".log" or ".sst" or ".ldb")
                    File.Copy(file, Path.Combine(copy, name));
            }
            using var database = LevelDatabase.Open(copy, new StateStoreSettings());
            return read(database);
        }
        catch (CorruptStoreException damage) when (damage.File == copy)
        {
            throw new CorruptStoreException(folder, 0, damage.What.Replace(copy, folder, StringComparison.Ordinal), damage);
        }
        catch (Exception failure) when (Hindrances.Of(failure.GetBaseException()) == Hindrance.FullDisk)
        {
            throw new StorageException(copy, "there is no room for a copy of the LevelDB store", "Set TMPDIR to a larger folder", failure);
        }
        finally
        {
            Directory.Delete(copy, recursive: true);
        }
    }

    private static (LedgerState, string) Read(IKeyValueReader database, string folder, AccountSettings accounts)
    {
        // The database checks each block that it reads, also those of keys that no layout uses any more.
        database.Visit([byte.MinValue], [byte.MaxValue], (_, _) => true);
        LedgerState? state = DatabaseStateStore.Recover(database, folder);
        accounts = accounts with { SetUpGain = GainMark.In(database, folder) ?? accounts.SetUpGain };
        string? balances = WholeMark.In(database, folder) is { } mark
            ? ReadWhole(database, mark, folder, accounts)
            : ReadRows(database, folder, accounts) ?? ReadPages(database, folder, accounts);
        if (state is null)
            return balances is null ? (LedgerState.Empty, "no checkpoint yet") : throw Damaged(folder, "it has accounts, but no state");
        string content = $"{balances ?? "no balances stored"}{ReadRecords(database, folder, state)}";
        return (state, $"checkpoint at entry {state.Applied}, state hash {state.Hash:x16}, {content}");
    }

    private static string ReadRecords(IKeyValueReader database, string folder, LedgerState state)
    {
        RecordTotals found = RecordCursor.TotalsIn(database);
        return found != state.Records ? throw Damaged(folder, $"it has {found}, but should have {state.Records}")
            : found.Count == 0 ? "" : $", {found}";
    }

    private static string? ReadRows(IKeyValueReader database, string folder, AccountSettings accounts)
    {
        if (BalanceAudit.Of(database, folder) is not { } audit)
            return null;
        RequireSame(audit.Accounts, accounts, folder);
        return (audit with { Accounts = accounts }).Error is { } error ? throw Damaged(folder, error) : AddUp(audit.Hash);
    }

    private static string ReadWhole(IKeyValueReader database, WholeMark mark, string folder, AccountSettings accounts)
    {
        RequireSame(mark.Accounts, accounts, folder);
        var sum = new BalanceSum(accounts);
        StorePath place = LocalMachine.At(folder);
        using var file = new AccountFile(place, mark, database);
        file.Visit(sum.Add);
        return sum.Checked(mark.PathIn(place));
    }

    private static string? ReadPages(IKeyValueReader database, string folder, AccountSettings accounts)
    {
        BalanceSum? sum = null;
        if (!StoredPages.TryVisit(database, accounts, (first, words) => (sum ??= new BalanceSum(accounts)).Add(first, words)))
            throw new StorageException(
                folder, $"the stored balances do not match {accounts.Count} accounts", "Use the scenario that the node ran with");
        return sum?.Checked(folder);
    }

    private static void RequireSame(AccountSettings kept, AccountSettings wanted, string folder)
    {
        if (kept.Count != wanted.Count || kept.InitialBalance != wanted.InitialBalance)
            throw BalanceLayout.OfOtherAccounts(folder, kept, wanted);
    }

    private static string AddUp(ulong hash) => $"balances add up, with hash {hash:x16}";

    private static CorruptStoreException Damaged(string place, string what) => new(place, 0, $"the state store is damaged: {what}");

    /// <summary>Sums up balances without holding them. Accounts that it does not get have the initial balance.</summary>
    private sealed class BalanceSum(AccountSettings accounts)
    {
        private Int128 _gain;
        private ulong _hash;

        /// <summary>Adds consecutive numbers. Those behind the last account are nonces.</summary>
        public void Add(long first, ReadOnlySpan<long> words)
        {
            for (int i = 0; i < words.Length && first + i < accounts.Count; i++)
            {
                _gain += (Int128)words[i] - accounts.InitialBalance;
                _hash += BalanceHash.Of(accounts, first + i, words[i]);
            }
        }

        public string Checked(string place)
        {
            Int128 total = ((Int128)accounts.InitialBalance * accounts.Count) + _gain;
            return accounts.ExpectedTotal is not { } expected || total == expected
                ? AddUp(_hash)
                : throw Damaged(place, $"the balances add up to {total}, but the accounts started with {expected}");
        }
    }
}
