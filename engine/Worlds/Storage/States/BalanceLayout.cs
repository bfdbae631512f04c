using Aurigraph.Node.Ledger;
using Aurigraph.Storage.States.Whole;

namespace Aurigraph.Storage.States;

/// <summary>Converts stored accounts between two layouts: pages, for a node that holds accounts in memory, and one row per account, for a
/// node that looks them up. A whole checkpoint becomes pages first. The new layout is written beside the old one and replaces it in a
/// single write, so that a crash leaves one of them intact.</summary>
internal static class BalanceLayout
{
    /// <summary>Prepares a database for lookups: keeps its rows, or creates them from its pages, if it has either.</summary>
    /// <param name="database">The database; nothing else may use it meanwhile.</param>
    /// <param name="folder">Its folder, for errors.</param>
    /// <param name="accounts">The accounts of the network.</param>
    /// <param name="rowSize">Size of a row, bytes.</param>
    /// <param name="rowsAtStart">How many accounts, the first by number, have a row before anything was applied.</param>
    /// <exception cref="StorageException">The stored balances are damaged, or belong to other accounts.</exception>
    public static BalanceMark Rows(IKeyValueDatabase database, string folder, AccountSettings accounts, int rowSize, long rowsAtStart = 0)
    {
        if (BalanceMark.In(database, folder) is not { } mark)
        {
            mark = FromPages(database, folder, accounts, rowSize);
            // A crash meanwhile does no harm: without a checkpoint, the next start drops all rows.
            if (rowsAtStart > 0 && database.Get(StateKey.Bytes) is null)
                database.Load(new InitialRows(Math.Min(rowsAtStart, accounts.Count), accounts.InitialBalance, rowSize, accounts.Width));
            return mark;
        }
        if (!accounts.Matches(mark.Accounts))
            throw OfOtherAccounts(folder, mark.Accounts, accounts);
        DropRows(database, AccountKey.First, AccountKey.Of(mark.Generation, 0));
        DropRows(database, AccountKey.EndOf(mark.Generation), AccountKey.End);
        return mark;
    }

    /// <summary>Converts rows to pages, if there are rows.</summary>
    /// <param name="database">The database; nothing else may use it meanwhile.</param>
    /// <param name="folder">Its folder, for errors.</param>
    /// <param name="accounts">The accounts of the network.</param>
    public static void ToPages(IKeyValueDatabase database, string folder, AccountSettings accounts)
    {
        if (BalanceMark.In(database, folder) is not { } mark)
        {
            DropRows(database, AccountKey.First, AccountKey.End);
            return;
        }
        // The rows of a set-up may lack the nonces of their ledger. No nonce has been used then.
        if (!accounts.Matches(mark.Accounts with { HasNonces = accounts.HasNonces || mark.Accounts.HasNonces }))
            throw OfOtherAccounts(folder, mark.Accounts, accounts);
        database.ClearNow(PageKey.First, PageKey.End);
        var pages = new PageWriter(database, accounts);
        VisitRows(database, mark, (account, numbers) => pages.Add(account, numbers[0]));
        if (mark.Accounts.HasNonces)
        {
            VisitRows(database, mark, (account, numbers) =>
            {
                pages.Add(accounts.Count + (2 * account), numbers[1]);
                pages.Add(accounts.Count + (2 * account) + 1, numbers[2]);
            });
        }
        pages.Complete();
        database.Remove(BalanceMark.Key);
        database.Commit(isSynced: true);
        DropRows(database, AccountKey.First, AccountKey.End);
    }

    /// <summary>Converts a whole checkpoint to pages, if there is one.</summary>
    /// <param name="database">The database; nothing else may use it meanwhile.</param>
    /// <param name="folder">Its folder.</param>
    /// <exception cref="CorruptStoreException">The checkpoint is damaged.</exception>
    public static void FromWhole(IKeyValueDatabase database, StorePath folder)
    {
        if (WholeMark.In(database, folder) is { } mark)
        {
            DropPages(database);
            var pages = new PageWriter(database, mark.Accounts);
            using var file = new AccountFile(folder, mark, database);
            file.Visit((first, words) =>
            {
                for (int i = 0; i < words.Length; i++)
                    pages.Add(first + i, words[i]);
            });
            pages.Complete();
            database.Remove(WholeMark.Key);
            database.Commit(isSynced: true);
        }
        WholeCheckpointStore.DeleteFiles(folder, except: null);
        AmendedWords.DropOthers(database, current: null);
    }

    /// <summary>Removes all pages, once a whole checkpoint has taken their place.</summary>
    public static void DropPages(IKeyValueDatabase database) => DropRows(database, PageKey.First, PageKey.End);

    private static void VisitRows(IKeyValueReader database, BalanceMark mark, Action<long, long[]> visit)
    {
        long[] numbers = new long[mark.Accounts.Width];
        database.Visit(AccountKey.Of(mark.Generation, 0), AccountKey.EndOf(mark.Generation), (key, row) =>
        {
            AccountRow.Read(row, numbers);
            visit(AccountKey.AccountOf(key), numbers);
            return true;
        });
    }

    /// <summary>Passes on the accounts that differ from their initial state, in order.</summary>
    private static void VisitPages(IKeyValueReader database, string folder, AccountSettings accounts, Action<long, AccountValue> visit)
    {
        // The balances of one page have their nonces in two others, and any of the three may be missing.
        SortedSet<long> groups = [];
        if (!StoredPages.TryVisit(database, accounts,
            (first, _) => groups.Add((first < accounts.Count ? first : (first - accounts.Count) / 2) / AccountPages.Size)))
            throw new CorruptStoreException(folder, 0, $"the stored balances do not match {accounts.Count} accounts");
        (long[] balances, long[] nonces) = (new long[AccountPages.Size], new long[2 * AccountPages.Size]);
        foreach (long first in groups.Select(group => group * AccountPages.Size))
        {
            int count = (int)Math.Min(AccountPages.Size, accounts.Count - first);
            StoredPages.Read(database, accounts, first, balances.AsSpan(0, count));
            StoredPages.Read(database, accounts, accounts.Count + (2 * first), nonces.AsSpan(0, (accounts.Width - 1) * count));
            for (int i = 0; i < count; i++)
            {
                var state = AccountValue.Of([balances[i], nonces[2 * i], nonces[(2 * i) + 1]]);
                if (state != new AccountValue(accounts.InitialBalance))
                    visit(first + i, state);
            }
        }
    }

    private static BalanceMark FromPages(IKeyValueDatabase database, string folder, AccountSettings accounts, int rowSize)
    {
        DropRows(database, AccountKey.First, AccountKey.End);
        ulong hash = 0;
        var rows = new RowWriter(database, rowSize, accounts.Width);
        VisitPages(database, folder, accounts, (account, state) =>
        {
            rows.Put(0, account, state);
            hash += BalanceHash.Of(accounts, account, state.Balance);
        });
        var mark = new BalanceMark(0, accounts, hash);
        if (database.Get(StateKey.Bytes) is not null)
        {
            mark.Put(database);
            database.Clear(PageKey.First, PageKey.End);
            database.Commit(isSynced: true);
        }
        return mark;
    }

    /// <summary>Removes a range of keys, if it has any. A needless removal would slow down later reads.</summary>
    public static void DropRows(IKeyValueDatabase database, ReadOnlySpan<byte> from, ReadOnlySpan<byte> until)
    {
        bool isAny = false;
        database.Visit(from, until, (_, _) => !(isAny = true));
        if (isAny)
            database.ClearNow(from, until);
    }

    /// <summary>The error for a store whose accounts are not those of the scenario.</summary>
    public static StorageException OfOtherAccounts(string folder, AccountSettings kept, AccountSettings wanted) => new(
        folder,
        $"the stored balances belong to {kept.Count} accounts that started with {kept.InitialBalance}, "
        + $"but the scenario has {wanted.Count} that start with {wanted.InitialBalance}",
        "Start the node with the scenario that it ran before");
}
