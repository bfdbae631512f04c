using System.Buffers.Binary;

namespace Aurigraph.Storage.States;

/// <summary>The key of an account's row: a letter, the generation of the row and the account number, big-endian, so that rows are sorted by
/// account. A snapshot from another node is stored as the next generation, which replaces the current one in a single write.</summary>
internal static class AccountKey
{
    /// <summary>Size of a key, bytes.</summary>
    public const int Size = 8;

    /// <summary>How many accounts the keys can tell apart.</summary>
    public const long MaxAccounts = 1L << (8 * (Size - 2));

    private const byte Letter = (byte)'a';

    /// <summary>Start of the key range of all generations.</summary>
    public static ReadOnlySpan<byte> First => [Letter];

    /// <summary>End of the key range of all generations, exclusive.</summary>
    public static ReadOnlySpan<byte> End => [Letter + 1];

    /// <summary>Writes a key.</summary>
    /// <param name="key">Takes the key; at least <see cref="Size"/> bytes.</param>
    /// <param name="generation">The generation of the row.</param>
    /// <param name="account">The account number, from 0 and below <see cref="MaxAccounts"/>.</param>
    public static void Write(Span<byte> key, byte generation, long account)
    {
        BinaryPrimitives.WriteInt64BigEndian(key, account);
        key[0] = Letter;
        key[1] = generation;
    }

    /// <summary>Creates a key.</summary>
    public static byte[] Of(byte generation, long account)
    {
        byte[] key = new byte[Size];
        Write(key, generation, account);
        return key;
    }

    /// <summary>End of the key range of a generation, exclusive.</summary>
    public static byte[] EndOf(byte generation) => generation == byte.MaxValue ? End.ToArray() : [Letter, (byte)(generation + 1)];

    /// <summary>The account number in a key.</summary>
    public static long AccountOf(ReadOnlySpan<byte> key) => BinaryPrimitives.ReadInt64BigEndian(key) & (MaxAccounts - 1);
}
