using Aurigraph.Testbed.Systems;
using NSec.Cryptography;

namespace Aurigraph.Testbed.Speed;

/// <summary>The fixed work whose CPU time shows the speed of a core: libsodium checks one Ed25519 signature. It uses none of the node's
/// code, so a slower node cannot pass for a slower machine. A hash would not do, because some processors have instructions for
/// it.</summary>
internal sealed class SpeedKernel
{
    /// <summary>Defines the speed 1. It is the kernel <c>verifyEd25519</c> of the reference cost table.</summary>
    public const double ReferenceNanoseconds = 55_100;

    private readonly byte[] _message = new byte[250];
    private readonly byte[] _signature;
    private readonly PublicKey _key;

    public SpeedKernel()
    {
        using var secret = Key.Import(SignatureAlgorithm.Ed25519, new byte[32], KeyBlobFormat.RawPrivateKey);
        (_signature, _key) = (SignatureAlgorithm.Ed25519.Sign(secret, _message), secret.PublicKey);
    }

    /// <summary>The speed of the core that runs this thread; above 0.</summary>
    public double Sample()
    {
        Check(); // Brings the code into the core's caches.
        long before = SystemCalls.Current.ThreadNanoseconds;
        Check();
        return ReferenceNanoseconds / Math.Max(1, SystemCalls.Current.ThreadNanoseconds - before);
    }

    private void Check()
    {
        if (!SignatureAlgorithm.Ed25519.Verify(_key, _message, _signature))
            throw new InvalidOperationException("A valid signature was rejected. libsodium does not work properly on this machine.");
    }
}
