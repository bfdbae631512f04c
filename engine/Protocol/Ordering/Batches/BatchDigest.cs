extern alias Native;
using System.Buffers.Binary;
using System.Runtime.InteropServices;
using System.Security.Cryptography;

namespace Aurigraph.Ordering.Batches;

/// <summary>The digest of a body. A materialised body has its BLAKE3 hash, or its SHA-256 hash if it was stored before protocol version
/// 7. Any other has a made-up 64-bit value, followed by zeros.</summary>
/// <param name="A">Bytes 0 to 7, little-endian.</param>
/// <param name="B">Bytes 8 to 15, little-endian.</param>
/// <param name="C">Bytes 16 to 23, little-endian.</param>
/// <param name="D">Bytes 24 to 31, little-endian.</param>
public readonly record struct BatchDigest(ulong A, ulong B, ulong C, ulong D)
{
    /// <summary>Size of a digest in bytes.</summary>
    public const int Size = 32;

    /// <summary>Whether this system loads the native BLAKE3 library, which is about three times as fast as the managed one. It does not
    /// exist for every platform, and needs glibc 2.34 on Linux. Both give the same hashes.</summary>
    private static readonly bool HasNativeBlake3 =
        NativeLibrary.TryLoad("blake3_dotnet", typeof(Native::Blake3.Hasher).Assembly, searchPath: null, out _);

    // Creating the state of a hash costs more than hashing a small body.
    [ThreadStatic]
    private static IncrementalHash? _sha256;

    /// <summary>Returns the digest of a body that is not materialised.</summary>
    public static BatchDigest Described(ulong digest) => new(digest, 0, 0, 0);

    /// <summary>Returns the SHA-256 digest of a body's bytes.</summary>
    public static BatchDigest Of(ReadOnlySpan<byte> content)
    {
        Span<byte> hash = stackalloc byte[Size];
        IncrementalHash sha256 = _sha256 ??= IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        sha256.AppendData(content);
        sha256.GetHashAndReset(hash);
        return Read(hash);
    }

    /// <summary>Returns the BLAKE3 digest of a body's bytes. It hashes the pieces of a large body side by side in vector registers, so it
    /// is fast without special instructions.</summary>
    public static BatchDigest Blake3Of(ReadOnlySpan<byte> content)
    {
        Span<byte> hash = stackalloc byte[Size];
        if (HasNativeBlake3)
            Native::Blake3.Hasher.Hash(content, hash);
        else
            Blake3.Hasher.Hash(content, hash);
        return Read(hash);
    }

    /// <summary>Whether this is the digest of some bytes. A log can have digests of both functions, and a digest does not name its own, so
    /// this tries the faster one first.</summary>
    public bool Matches(ReadOnlySpan<byte> content) => this == Blake3Of(content) || this == Of(content);

    /// <summary>Reads a digest.</summary>
    /// <param name="bytes">At least <see cref="Size"/> bytes.</param>
    public static BatchDigest Read(ReadOnlySpan<byte> bytes) => new(
        BinaryPrimitives.ReadUInt64LittleEndian(bytes),
        BinaryPrimitives.ReadUInt64LittleEndian(bytes[8..]),
        BinaryPrimitives.ReadUInt64LittleEndian(bytes[16..]),
        BinaryPrimitives.ReadUInt64LittleEndian(bytes[24..]));

    /// <summary>Writes the digest.</summary>
    /// <param name="bytes">At least <see cref="Size"/> bytes.</param>
    public void Write(Span<byte> bytes)
    {
        BinaryPrimitives.WriteUInt64LittleEndian(bytes, A);
        BinaryPrimitives.WriteUInt64LittleEndian(bytes[8..], B);
        BinaryPrimitives.WriteUInt64LittleEndian(bytes[16..], C);
        BinaryPrimitives.WriteUInt64LittleEndian(bytes[24..], D);
    }
}
