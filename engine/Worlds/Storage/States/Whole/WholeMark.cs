using System.Buffers.Binary;
using System.Globalization;
using Aurigraph.Node.Ledger;

namespace Aurigraph.Storage.States.Whole;

/// <summary>Marks a database whose accounts are in a file beside it, and names that file. It is written together with the ledger state, and
/// that write makes a checkpoint count. While it exists, pages in the database mean nothing.</summary>
/// <param name="Number">The number of the file; each file gets a higher one.</param>
/// <param name="Accounts">The accounts in the file.</param>
internal readonly record struct WholeMark(long Number, AccountSettings Accounts)
{
    /// <summary>How the names of files of accounts begin.</summary>
    public const string FilePrefix = "accounts-";

    /// <summary>The versions of the mark and of the file. A release that would overlook <see cref="AmendedWords"/> refuses the
    /// second.</summary>
    private const byte PlainVersion = 1, AmendedVersion = 2;

    private const int Size = 2 + (3 * sizeof(long));

    /// <summary>Whether the database has <see cref="AmendedWords"/> for the file.</summary>
    public bool IsAmended { get; init; }

    /// <summary>The key of the mark.</summary>
    public static ReadOnlySpan<byte> Key => "w"u8;

    /// <summary>Reads the mark of a database; null if it has none.</summary>
    /// <exception cref="CorruptStoreException">The mark is damaged.</exception>
    public static WholeMark? In(IKeyValueReader database, string folder)
    {
        if (database.Get(Key) is not { } bytes)
            return null;
        if (bytes.Length != Size || bytes[0] is not (PlainVersion or AmendedVersion))
            throw new CorruptStoreException(folder, 0, "the state store is damaged: cannot read which file holds its accounts");
        var accounts = new AccountSettings(
            BinaryPrimitives.ReadInt64LittleEndian(bytes.AsSpan(2)), BinaryPrimitives.ReadInt64LittleEndian(bytes.AsSpan(10)));
        return new WholeMark(BinaryPrimitives.ReadInt64LittleEndian(bytes.AsSpan(18)), accounts with { HasNonces = bytes[1] != 0 })
        {
            IsAmended = bytes[0] == AmendedVersion,
        };
    }

    /// <summary>The path of the file.</summary>
    public StorePath PathIn(StorePath folder) => folder.Child(FilePrefix + Number.ToString(CultureInfo.InvariantCulture));

    /// <summary>Stages the mark.</summary>
    public void Put(IKeyValueDatabase database)
    {
        Span<byte> bytes = stackalloc byte[Size];
        (bytes[0], bytes[1]) = (IsAmended ? AmendedVersion : PlainVersion, Accounts.HasNonces ? (byte)1 : (byte)0);
        BinaryPrimitives.WriteInt64LittleEndian(bytes[2..], Accounts.Count);
        BinaryPrimitives.WriteInt64LittleEndian(bytes[10..], Accounts.InitialBalance);
        BinaryPrimitives.WriteInt64LittleEndian(bytes[18..], Number);
        database.Put(Key, bytes);
    }
}
