namespace Aurigraph.Live.Crypto;

/// <summary>A private key. Thread-safe.</summary>
public interface ISigningKey : IDisposable
{
    /// <summary>The encoded public key.</summary>
    ReadOnlyMemory<byte> PublicKey { get; }

    /// <summary>Signs a message.</summary>
    /// <param name="message">The message, of any length.</param>
    /// <param name="signature">Receives the signature; exactly <see cref="ISignatureScheme.SignatureSize"/> bytes.</param>
    /// <exception cref="ArgumentException">The buffer for the signature has another length.</exception>
    void Sign(ReadOnlySpan<byte> message, Span<byte> signature);
}
