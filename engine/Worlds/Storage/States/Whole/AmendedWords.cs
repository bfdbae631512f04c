using System.Buffers.Binary;
using Aurigraph.Node.Ledger;

namespace Aurigraph.Storage.States.Whole;

/// <summary>The balances and nonces that have changed since the file of a whole checkpoint was written. Each has a row in the database,
/// which takes precedence over the file. Its key is a letter and the place of the number, big-endian, and its value is the number,
/// little-endian. The write that names the next file removes all these rows.</summary>
internal static class AmendedWords
{
    private const byte Letter = (byte)'c';
    private const int KeyBytes = 1 + sizeof(int);

    /// <summary>Stages the rows of an amendment.</summary>
    public static void Put(IKeyValueDatabase database, AccountAmendment amendment)
    {
        Span<byte> value = stackalloc byte[sizeof(long)];
        for (int i = 0; i < amendment.Places.Count; i++)
        {
            BinaryPrimitives.WriteInt64LittleEndian(value, amendment.Values[i]);
            database.Put(KeyOf(amendment.Places[i]), value);
        }
    }

    /// <summary>Stages the removal of all rows.</summary>
    public static void Clear(IKeyValueDatabase database) => database.Clear([Letter], [Letter + 1]);

    /// <summary>Overwrites consecutive numbers of the file with the rows that they have.</summary>
    /// <param name="database">The database, or a snapshot of it.</param>
    /// <param name="folder">Its folder, for errors.</param>
    /// <param name="first">The place of the first number.</param>
    /// <param name="words">The numbers, little-endian.</param>
    /// <exception cref="CorruptStoreException">A row is damaged.</exception>
    public static void Apply(IKeyValueReader database, string folder, long first, Memory<byte> words) =>
        database.Visit(KeyOf(first), KeyOf(first + (words.Length / sizeof(long))), (key, value) =>
        {
            if (key.Length != KeyBytes || value.Length != sizeof(long))
                throw new CorruptStoreException(folder, 0, "the state store is damaged: cannot read a changed account");
            value.CopyTo(words.Span[(int)((BinaryPrimitives.ReadInt32BigEndian(key[1..]) - first) * sizeof(long))..]);
            return true;
        });

    private static byte[] KeyOf(long place)
    {
        byte[] key = new byte[KeyBytes];
        key[0] = Letter;
        BinaryPrimitives.WriteInt32BigEndian(key.AsSpan(1), checked((int)place));
        return key;
    }
}
