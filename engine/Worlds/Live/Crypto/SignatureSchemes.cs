using Aurigraph.Experiment;
using Aurigraph.Live.Crypto.Schemes;

namespace Aurigraph.Live.Crypto;

/// <summary>All signature schemes.</summary>
public static class SignatureSchemes
{
    private static readonly ISignatureScheme[] Known =
    [
        new NoSignatureScheme(), new Ed25519Scheme(), new EcdsaP256Scheme(), MlDsaScheme.MlDsa44, MlDsaScheme.MlDsa65, MlDsaScheme.MlDsa87,
    ];

    /// <summary>All schemes, in the order of <see cref="SignatureScheme"/>.</summary>
    public static IReadOnlyList<ISignatureScheme> All => Known;

    /// <summary>Finds a scheme.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The value is not part of the enumeration.</exception>
    public static ISignatureScheme Of(SignatureScheme scheme) => Array.Find(Known, s => s.Scheme == scheme)
        ?? throw new ArgumentOutOfRangeException(nameof(scheme), scheme, "Unknown signature scheme.");
}
