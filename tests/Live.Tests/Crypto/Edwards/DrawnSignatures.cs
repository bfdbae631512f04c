using Aurigraph.Live.Crypto.Edwards;
using NSec.Cryptography;

namespace Aurigraph.Live.Tests.Crypto.Edwards;

/// <summary>Random messages that libsodium has signed, each with a key of its own.</summary>
internal static class DrawnSignatures
{
    public static SignedMessage[] Valid(Random random, int count, int? messageBytes = null) => [.. Enumerable.Range(0, count).Select(_ =>
    {
        using var key = Key.Import(SignatureAlgorithm.Ed25519, Bytes(random, 32), KeyBlobFormat.RawPrivateKey);
        byte[] message = Bytes(random, messageBytes ?? random.Next(400));
        return new SignedMessage(key.Export(KeyBlobFormat.RawPublicKey), message, SignatureAlgorithm.Ed25519.Sign(key, message));
    })];

    /// <summary>Flips one bit of the key, the message or the signature.</summary>
    public static SignedMessage Changed(Random random, SignedMessage signed) => random.Next(signed.Message.IsEmpty ? 3 : 4) switch
    {
        0 => signed with { Key = Flipped(random, signed.Key) },
        3 => signed with { Message = Flipped(random, signed.Message) },
        _ => signed with { Signature = Flipped(random, signed.Signature) },
    };

    public static bool LibsodiumAccepts(SignedMessage signed) =>
        PublicKey.TryImport(SignatureAlgorithm.Ed25519, signed.Key.Span, KeyBlobFormat.RawPublicKey, out PublicKey? key)
        && SignatureAlgorithm.Ed25519.Verify(key!, signed.Message.Span, signed.Signature.Span);

    public static byte[] Bytes(Random random, int count)
    {
        byte[] bytes = new byte[count];
        random.NextBytes(bytes);
        return bytes;
    }

    private static byte[] Flipped(Random random, ReadOnlyMemory<byte> original)
    {
        byte[] bytes = original.ToArray();
        bytes[random.Next(bytes.Length)] ^= (byte)(1 << random.Next(8));
        return bytes;
    }
}
