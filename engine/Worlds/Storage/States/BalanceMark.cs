using System.Buffers.Binary;
using Aurigraph.Node.Ledger;

namespace Aurigraph.Storage.States;

/// <summary>Marks a database that stores balances account by account, and says which rows are valid. Written with every checkpoint of
/// balances. Without it, balances are stored in pages, or not at all.</summary>
/// <param name="Generation">The generation of the valid rows.</param>
/// <param name="Accounts">The number of accounts, and the balance of those without a row.</param>
/// <param name="Hash">Hash over all balances.</param>
internal readonly record struct BalanceMark(byte Generation, AccountSettings Accounts, ulong Hash)
{
    /// <summary>The versions of the mark and of the rows. A release that would take nonces for filler refuses the second.</summary>
    private const byte PlainVersion = 1, NonceVersion = 2;

    private const int Size = 2 + (3 * sizeof(long));

    /// <summary>The key of the mark.</summary>
    public static ReadOnlySpan<byte> Key => "b"u8;

    /// <summary>Reads the mark of a database; null if it has none.</summary>
    /// <exception cref="CorruptStoreException">The mark is damaged.</exception>
    public static BalanceMark? In(IKeyValueReader database, string folder)
    {
        if (database.Get(Key) is not { } bytes)
            return null;
        if (bytes.Length != Size || bytes[0] is not (PlainVersion or NonceVersion))
            throw new CorruptStoreException(
                folder, 0,
                $"the state store is damaged: the mark of its balances has {bytes.Length} bytes "
                + $"and begins with {(bytes.Length > 0 ? bytes[0] : 0)}");
        var settings = new AccountSettings(
            BinaryPrimitives.ReadInt64LittleEndian(bytes.AsSpan(2)), BinaryPrimitives.ReadInt64LittleEndian(bytes.AsSpan(10)))
        {
            HasNonces = bytes[0] == NonceVersion,
        };
        return new BalanceMark(bytes[1], settings, BinaryPrimitives.ReadUInt64LittleEndian(bytes.AsSpan(18)));
    }

    /// <summary>Stages the mark.</summary>
    public void Put(IKeyValueDatabase database)
    {
        Span<byte> bytes = stackalloc byte[Size];
        (bytes[0], bytes[1]) = (Accounts.HasNonces ? NonceVersion : PlainVersion, Generation);
        BinaryPrimitives.WriteInt64LittleEndian(bytes[2..], Accounts.Count);
        BinaryPrimitives.WriteInt64LittleEndian(bytes[10..], Accounts.InitialBalance);
        BinaryPrimitives.WriteUInt64LittleEndian(bytes[18..], Hash);
        database.Put(Key, bytes);
    }
}
