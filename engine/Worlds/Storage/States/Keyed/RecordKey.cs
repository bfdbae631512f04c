using System.Text;

namespace Aurigraph.Storage.States.Keyed;

/// <summary>The key of a record's row: a letter, the generation of the row, and the record's own key as UTF-8. As with
/// <see cref="AccountKey"/>, a snapshot is stored as the next generation, which replaces the current one in a single write.</summary>
internal static class RecordKey
{
    /// <summary>The bytes before the record's own key.</summary>
    public const int PrefixBytes = 2;

    private const byte Letter = (byte)'r';

    /// <summary>Start of the key range of all generations.</summary>
    public static ReadOnlySpan<byte> First => [Letter];

    /// <summary>End of the key range of all generations, exclusive.</summary>
    public static ReadOnlySpan<byte> End => [Letter + 1];

    /// <summary>The key whose value is the current generation. Without it, that is 0.</summary>
    public static ReadOnlySpan<byte> Generation => "g"u8;

    /// <summary>Creates a key.</summary>
    public static byte[] Of(byte generation, string key)
    {
        byte[] row = new byte[PrefixBytes + Encoding.UTF8.GetByteCount(key)];
        Write(row, generation, key);
        return row;
    }

    /// <summary>Writes a key to the start of some bytes, and returns its length.</summary>
    public static int Write(Span<byte> row, byte generation, string key)
    {
        (row[0], row[1]) = (Letter, generation);
        return PrefixBytes + Encoding.UTF8.GetBytes(key, row[PrefixBytes..]);
    }

    /// <summary>The same for a key that is given as UTF-8.</summary>
    public static byte[] Of(byte generation, ReadOnlySpan<byte> key) => [Letter, generation, .. key];

    /// <summary>Start of the key range of a generation.</summary>
    public static byte[] FirstOf(byte generation) => [Letter, generation];

    /// <summary>End of the key range of a generation, exclusive.</summary>
    public static byte[] EndOf(byte generation) => generation == byte.MaxValue ? End.ToArray() : FirstOf((byte)(generation + 1));

    /// <summary>Reads the current generation.</summary>
    public static byte GenerationIn(IKeyValueReader database) => database.Get(Generation) is [var generation] ? generation : default;
}
