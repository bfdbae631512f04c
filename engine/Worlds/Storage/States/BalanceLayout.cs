using System.Runtime.InteropServices;
using Aurigraph.Node.Ledger;
using Aurigraph.Storage.States.Whole;

namespace Aurigraph.Storage.States;

/// <summary>Converts stored balances between two layouts: pages, for a node that holds balances in memory, and one row per account, for a
/// node that looks them up. A whole checkpoint becomes pages first. The new layout is written beside the old one and replaces it in a
/// single write, so that a crash leaves one of them intact.</summary>
internal static class BalanceLayout
{
    private const int RowsPerCommit = 10_000;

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
                database.Load(new InitialRows(Math.Min(rowsAtStart, accounts.Count), accounts.InitialBalance, rowSize));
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
        // Rows never hold nonces. With ordered nonces they can only come from a set-up, before any nonce was used.
        if (!accounts.Matches(mark.Accounts with { HasNonces = accounts.HasNonces }))
            throw OfOtherAccounts(folder, mark.Accounts, accounts);
        database.ClearNow(PageKey.First, PageKey.End);
        var pages = new PageWriter(database, accounts);
        database.Visit(AccountKey.Of(mark.Generation, 0), AccountKey.EndOf(mark.Generation), (key, row) =>
        {
            pages.Add(AccountKey.AccountOf(key), AccountRow.BalanceOf(row));
            return true;
        });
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
                for (int i = 0; i < words.Length && first + i < mark.Accounts.Count; i++)
                {
                    if (words[i] != mark.Accounts.InitialBalance)
                        pages.Add(first + i, words[i]);
                }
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

    private static BalanceMark FromPages(IKeyValueDatabase database, string folder, AccountSettings accounts, int rowSize)
    {
        DropRows(database, AccountKey.First, AccountKey.End);
        ulong hash = 0;
        var rows = new RowWriter(database, rowSize);
        database.Visit(PageKey.First, PageKey.End, (key, value) =>
        {
            long first = (long)PageKey.PageOf(key) * AccountBook.PageSize;
            ReadOnlySpan<long> balances = MemoryMarshal.Cast<byte, long>(value);
            if (first < 0 || balances.Length != Math.Min(AccountBook.PageSize, accounts.Count - first))
                throw new CorruptStoreException(folder, 0, $"the stored balances do not match {accounts.Count} accounts");
            for (int i = 0; i < balances.Length; i++)
            {
                if (balances[i] == accounts.InitialBalance)
                    continue;
                rows.Put(0, first + i, balances[i]);
                hash += BalanceHash.Of(accounts, first + i, balances[i]);
            }
            return true;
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

    /// <summary>Collects balances into pages. They must arrive in the order of accounts.</summary>
    private sealed class PageWriter(IKeyValueDatabase database, AccountSettings accounts)
    {
        private readonly long[] _balances = new long[AccountBook.PageSize];
        private readonly byte[] _key = new byte[PageKey.Size];
        private int _page = -1;
        private int _staged;

        public void Add(long account, long balance)
        {
            int page = (int)(account / AccountBook.PageSize);
            if (page != _page)
            {
                Complete();
                _page = page;
                Array.Fill(_balances, accounts.InitialBalance);
            }
            _balances[account % AccountBook.PageSize] = balance;
        }

        public void Complete()
        {
            if (_page < 0)
                return;
            long left = accounts.Count - ((long)_page * AccountBook.PageSize);
            PageKey.Write(_key, _page);
            database.Put(_key, MemoryMarshal.AsBytes(_balances.AsSpan(0, (int)Math.Min(AccountBook.PageSize, left))));
            _staged += AccountBook.PageSize;
            if (_staged < RowsPerCommit)
                return;
            database.Commit(isSynced: false);
            _staged = 0;
        }
    }
}
