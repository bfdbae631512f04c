using System.Buffers.Binary;
using Aurigraph.Node.Ledger;

namespace Aurigraph.Storage.States.Whole;

/// <summary>The balances and nonces that have changed since the file of a whole checkpoint was written. Each has a row in the database,
/// which takes precedence over the file. Its key is a letter, the number of the file and the place in the file, both big-endian. Its
/// value is little-endian. So the rows of an old file mean nothing, and need not be removed in the write that names the next.</summary>
internal static class AmendedWords
{
    private const byte Letter = (byte)'c';
    private const int PlaceAt = 1 + sizeof(long);
    private const int KeyBytes = PlaceAt + sizeof(int);

    /// <summary>Stages the rows of an amendment to a file.</summary>
    public static void Put(IKeyValueDatabase database, WholeMark file, AccountAmendment amendment)
    {
        Span<byte> value = stackalloc byte[sizeof(long)];
        for (int i = 0; i < amendment.Places.Count; i++)
        {
            BinaryPrimitives.WriteInt64LittleEndian(value, amendment.Values[i]);
            database.Put(KeyOf(file.Number, amendment.Places[i]), value);
        }
    }

    /// <summary>Removes the rows of all other files, in bounded memory. Nothing may be staged.</summary>
    /// <param name="database">The database.</param>
    /// <param name="current">Its mark, which must be durable. With null, all rows are removed, since the numbers begin again.</param>
    public static void DropOthers(IKeyValueDatabase database, WholeMark? current)
    {
        long kept = current?.Number ?? 0;
        BalanceLayout.DropRows(database, [Letter], KeyOf(kept, 0));
        BalanceLayout.DropRows(database, KeyOf(kept + 1, 0), [Letter + 1]);
    }

    /// <summary>Overwrites consecutive numbers of a file with the rows that they have.</summary>
    /// <param name="database">The database, or a snapshot of it.</param>
    /// <param name="file">The file.</param>
    /// <param name="path">Its path, for errors.</param>
    /// <param name="first">The place of the first number.</param>
    /// <param name="words">The numbers, little-endian.</param>
    /// <exception cref="CorruptStoreException">A row is damaged.</exception>
    public static void Apply(IKeyValueReader database, WholeMark file, string path, long first, Memory<byte> words) =>
        database.Visit(KeyOf(file.Number, first), KeyOf(file.Number, first + (words.Length / sizeof(long))), (key, value) =>
        {
            if (key.Length != KeyBytes || value.Length != sizeof(long))
                throw new CorruptStoreException(path, 0, "the state store is damaged: cannot read a changed account");
            value.CopyTo(words.Span[(int)((BinaryPrimitives.ReadInt32BigEndian(key[PlaceAt..]) - first) * sizeof(long))..]);
            return true;
        });

    private static byte[] KeyOf(long file, long place)
    {
        byte[] key = new byte[KeyBytes];
        key[0] = Letter;
        BinaryPrimitives.WriteInt64BigEndian(key.AsSpan(1), file);
        BinaryPrimitives.WriteInt32BigEndian(key.AsSpan(PlaceAt), checked((int)place));
        return key;
    }
}
