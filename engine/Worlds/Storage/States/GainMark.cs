using System.Buffers.Binary;
using Aurigraph.Node.Ledger;
using Aurigraph.Storage.States.Whole;

namespace Aurigraph.Storage.States;

/// <summary>Keeps the <see cref="AccountSettings.SetUpGain"/> of a ledger that has a set-up and keeps its total. It is written once, and
/// stays through checkpoints, snapshots and changes of the layout. A store is complete without it.</summary>
internal static class GainMark
{
    private const byte Version = 1;
    private const int Size = 1 + 16;

    /// <summary>The key of the mark.</summary>
    public static ReadOnlySpan<byte> Key => "t"u8;

    /// <summary>Reads the gain; null if the database has none.</summary>
    /// <exception cref="CorruptStoreException">The mark is damaged.</exception>
    public static Int128? In(IKeyValueReader database, string folder) => database.Get(Key) switch
    {
        null => null,
        { Length: Size } bytes when bytes[0] == Version => BinaryPrimitives.ReadInt128LittleEndian(bytes.AsSpan(1)),
        _ => throw new CorruptStoreException(folder, 0, "the state store is damaged: cannot read what its accounts started with"),
    };

    /// <summary>Returns the gain, and records it if the database has none. No call changes the total, so the balances of any checkpoint
    /// add up to what the set-up wrote. Running the set-up again would take long, and would trust that its scenario is still the
    /// same.</summary>
    /// <param name="database">A database with a checkpoint; nothing else may use it meanwhile.</param>
    /// <param name="folder">Its folder.</param>
    /// <param name="accounts">The accounts of the network.</param>
    /// <exception cref="CorruptStoreException">The mark or the balances are damaged.</exception>
    public static Int128 Keep(IKeyValueDatabase database, StorePath folder, AccountSettings accounts)
    {
        if (In(database, folder) is { } kept)
            return kept;
        Int128 gain = WholeMark.In(database, folder) is { } whole ? OfFile(database, folder, whole)
            : BalanceMark.In(database, folder) is { } rows ? OfRows(database, folder, rows)
            : OfPages(database, folder, accounts);
        Span<byte> bytes = stackalloc byte[Size];
        bytes[0] = Version;
        BinaryPrimitives.WriteInt128LittleEndian(bytes[1..], gain);
        database.Put(Key, bytes);
        // If a crash loses this write, the next start finds the same gain.
        database.Commit(isSynced: false);
        return gain;
    }

    private static Int128 OfFile(IKeyValueReader database, StorePath folder, WholeMark mark)
    {
        Int128 gain = 0;
        using var file = new AccountFile(folder, mark, database);
        file.Visit((first, words) => gain += Of(first, words, mark.Accounts));
        return gain;
    }

    private static Int128 OfRows(IKeyValueReader database, string folder, BalanceMark mark)
    {
        Int128 gain = 0;
        ulong hash = 0;
        database.Visit(AccountKey.Of(mark.Generation, 0), AccountKey.EndOf(mark.Generation), (key, row) =>
        {
            long balance = AccountRow.BalanceOf(row);
            gain += (Int128)balance - mark.Accounts.InitialBalance;
            hash += BalanceHash.Of(mark.Accounts, AccountKey.AccountOf(key), balance);
            return true;
        });
        return hash == mark.Hash ? gain : throw new CorruptStoreException(
            folder, 0, $"the state store is damaged: its balances have hash {hash:x16}, but the node recorded {mark.Hash:x16}");
    }

    private static Int128 OfPages(IKeyValueReader database, string folder, AccountSettings accounts)
    {
        Int128 gain = 0;
        return StoredPages.TryVisit(database, accounts, (first, words) => gain += Of(first, words, accounts)) ? gain
            : throw new CorruptStoreException(folder, 0, $"the stored balances do not match {accounts.Count} accounts");
    }

    /// <summary>Nonces follow the balances, and are left out.</summary>
    private static Int128 Of(long first, ReadOnlySpan<long> words, AccountSettings accounts)
    {
        Int128 gain = 0;
        foreach (long balance in words[..(int)Math.Clamp(accounts.Count - first, 0, words.Length)])
            gain += (Int128)balance - accounts.InitialBalance;
        return gain;
    }
}
