using System.Runtime.CompilerServices;

namespace Aurigraph.Units;

/// <summary>A 64-bit hash that is the same in every process and on every machine, unlike the framework's
/// hash codes. Not cryptographic.</summary>
/// <remarks>Text is hashed with FNV-1a. Further values are mixed in with a multiplication and a shift.</remarks>
public static class StableHash
{
    /// <summary>The hash of empty input: the FNV-1a offset basis.</summary>
    public const ulong Empty = 14695981039346656037UL;

    private const ulong Prime = 1099511628211UL;

    /// <summary>The FNV-1a hash of a text's UTF-16 code units.</summary>
    public static ulong Of(string text)
    {
        ulong hash = Empty;
        foreach (char c in text)
            hash = (hash ^ c) * Prime;
        return hash;
    }

    /// <summary>Mixes another value into a hash.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static ulong Mix(ulong hash, ulong value)
    {
        hash = (hash ^ value) * Prime;
        return hash ^ (hash >> 29);
    }

    /// <summary>Mixes another value into a hash.</summary>
    public static ulong Mix(ulong hash, long value) => Mix(hash, unchecked((ulong)value));
}
