namespace Aurigraph.Live.Crypto.Edwards;

/// <summary>A message with its Ed25519 signature.</summary>
/// <param name="Key">The encoded public key, of 32 bytes.</param>
/// <param name="Message">What was signed.</param>
/// <param name="Signature">The signature. It is invalid unless it has 64 bytes.</param>
internal readonly record struct SignedMessage(ReadOnlyMemory<byte> Key, ReadOnlyMemory<byte> Message, ReadOnlyMemory<byte> Signature);
