using Aurigraph.Experiment;

namespace Aurigraph.Live.Crypto;

/// <summary>A signature scheme: creates keys, and gives the sizes of keys and signatures. Thread-safe.</summary>
public interface ISignatureScheme
{
    /// <summary>The scheme.</summary>
    SignatureScheme Scheme { get; }

    /// <summary>Size of a signature, bytes.</summary>
    int SignatureSize { get; }

    /// <summary>Size of an encoded public key, bytes.</summary>
    int PublicKeySize { get; }

    /// <summary>Size of a seed, bytes.</summary>
    int SeedSize { get; }

    /// <summary>Derives a private key from a seed. Equal seeds give equal keys.</summary>
    /// <param name="seed">Exactly <see cref="SeedSize"/> bytes. Must be secret if the key is to be.</param>
    /// <exception cref="ArgumentException">The seed has another length.</exception>
    ISigningKey SigningKey(ReadOnlySpan<byte> seed);

    /// <summary>Decodes a public key.</summary>
    /// <param name="publicKey">An encoded key, as in <see cref="ISigningKey.PublicKey"/>.</param>
    /// <exception cref="ArgumentException">The bytes are not a public key of this scheme.</exception>
    IVerifyingKey VerifyingKey(ReadOnlySpan<byte> publicKey);
}
