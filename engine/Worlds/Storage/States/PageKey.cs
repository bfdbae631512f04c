using System.Buffers.Binary;

namespace Aurigraph.Storage.States;

/// <summary>The key of a page of balances: a letter and the page number, big-endian.</summary>
internal static class PageKey
{
    /// <summary>Size of a key, bytes.</summary>
    public const int Size = 1 + sizeof(int);

    private const byte Letter = (byte)'p';

    /// <summary>Start of the key range of all pages.</summary>
    public static ReadOnlySpan<byte> First => [Letter];

    /// <summary>End of the key range of all pages, exclusive.</summary>
    public static ReadOnlySpan<byte> End => [Letter + 1];

    /// <summary>Writes a key.</summary>
    /// <param name="key">Takes the key; at least <see cref="Size"/> bytes.</param>
    /// <param name="page">The page number, from 0.</param>
    public static void Write(Span<byte> key, int page)
    {
        key[0] = Letter;
        BinaryPrimitives.WriteInt32BigEndian(key[1..], page);
    }

    /// <summary>The page number in a key.</summary>
    public static int PageOf(ReadOnlySpan<byte> key) => BinaryPrimitives.ReadInt32BigEndian(key[1..]);
}
