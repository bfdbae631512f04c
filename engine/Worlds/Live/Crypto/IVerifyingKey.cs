namespace Aurigraph.Live.Crypto;

/// <summary>A public key that verifies signatures. Thread-safe.</summary>
public interface IVerifyingKey : IDisposable
{
    /// <summary>Whether the signature was made for the message with this key. False if it has the wrong length.</summary>
    bool Verify(ReadOnlySpan<byte> message, ReadOnlySpan<byte> signature);
}
