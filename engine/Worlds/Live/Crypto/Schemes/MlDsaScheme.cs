using Aurigraph.Experiment;
using Org.BouncyCastle.Crypto.Parameters;
using Org.BouncyCastle.Crypto.Signers;

namespace Aurigraph.Live.Crypto.Schemes;

/// <summary>Pure ML-DSA (FIPS 204) with an empty context and deterministic signatures. The library's signer has state, so each call creates
/// one.</summary>
internal sealed class MlDsaScheme : ISignatureScheme
{
    private MlDsaScheme(SignatureScheme scheme, int publicKeySize, int signatureSize) =>
        (Scheme, PublicKeySize, SignatureSize) = (scheme, publicKeySize, signatureSize);

    /// <summary>Security category 2. The sizes of all three are from FIPS 204, table 2.</summary>
    public static MlDsaScheme MlDsa44 { get; } = new(SignatureScheme.MlDsa44, 1_312, 2_420);

    /// <summary>Security category 3.</summary>
    public static MlDsaScheme MlDsa65 { get; } = new(SignatureScheme.MlDsa65, 1_952, 3_309);

    /// <summary>Security category 5.</summary>
    public static MlDsaScheme MlDsa87 { get; } = new(SignatureScheme.MlDsa87, 2_592, 4_627);

    /// <inheritdoc/>
    public SignatureScheme Scheme { get; }

    /// <inheritdoc/>
    public int SignatureSize { get; }

    /// <inheritdoc/>
    public int PublicKeySize { get; }

    /// <inheritdoc/>
    public int SeedSize => 32;

    /// <summary>Not a field, so that a node with another scheme never loads BouncyCastle.</summary>
    private MLDsaParameters Parameters => Scheme switch
    {
        SignatureScheme.MlDsa44 => MLDsaParameters.ml_dsa_44,
        SignatureScheme.MlDsa65 => MLDsaParameters.ml_dsa_65,
        _ => MLDsaParameters.ml_dsa_87,
    };

    /// <inheritdoc/>
    public ISigningKey SigningKey(ReadOnlySpan<byte> seed)
    {
        Length.Require(seed.Length, SeedSize, "A seed", nameof(seed));
        return new Signing(this, MLDsaPrivateKeyParameters.FromSeed(Parameters, seed.ToArray()));
    }

    /// <inheritdoc/>
    public IVerifyingKey VerifyingKey(ReadOnlySpan<byte> publicKey)
    {
        Length.Require(publicKey.Length, PublicKeySize, "A public key", nameof(publicKey));
        return new Verifying(this, MLDsaPublicKeyParameters.FromEncoding(Parameters, publicKey.ToArray()));
    }

    private MLDsaSigner Signer() => new(Parameters, deterministic: true);

    private sealed class Signing(MlDsaScheme scheme, MLDsaPrivateKeyParameters key) : ISigningKey
    {
        public ReadOnlyMemory<byte> PublicKey { get; } = key.GetPublicKeyEncoded();

        public void Sign(ReadOnlySpan<byte> message, Span<byte> signature)
        {
            Length.Require(signature.Length, scheme.SignatureSize, "A signature buffer", nameof(signature));
            MLDsaSigner signer = scheme.Signer();
            signer.Init(forSigning: true, key);
            signer.BlockUpdate(message);
            signer.GenerateSignature().CopyTo(signature);
        }

        public void Dispose()
        {
            // The library keeps keys in plain memory and cannot wipe them.
        }
    }

    private sealed class Verifying(MlDsaScheme scheme, MLDsaPublicKeyParameters key) : IVerifyingKey
    {
        public bool Verify(ReadOnlySpan<byte> message, ReadOnlySpan<byte> signature)
        {
            if (signature.Length != scheme.SignatureSize)
                return false;
            MLDsaSigner signer = scheme.Signer();
            signer.Init(forSigning: false, key);
            signer.BlockUpdate(message);
            return signer.VerifySignature(signature.ToArray());
        }

        public void Dispose()
        {
            // Nothing to release: a public key is plain memory.
        }
    }
}
