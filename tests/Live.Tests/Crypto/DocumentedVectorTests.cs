using System.Security.Cryptography;
using Aurigraph.Experiment;
using Aurigraph.Live.Crypto;
using Aurigraph.Live.Transactions;
using Aurigraph.Node.Transactions;

namespace Aurigraph.Live.Tests.Crypto;

/// <summary>The test vectors of docs/reference/signatures.md.</summary>
public sealed class DocumentedVectorTests
{
    private const int TransactionBytes = 64;

    private static readonly string[] Page = File.ReadAllLines(RepositoryFolder.PathOf("docs/reference/signatures.md"));

    [Fact]
    public void Every_scheme_has_a_vector() =>
        Assert.Equal(SignatureSchemes.All.Count - 1, Page.Count(line => line.StartsWith("scheme ", StringComparison.Ordinal)));

    [Theory]
    [InlineData("ed25519", SignatureScheme.Ed25519)]
    [InlineData("ecdsa-p256", SignatureScheme.EcdsaP256)]
    public void A_node_accepts_the_signature_of_the_page(string name, SignatureScheme scheme)
    {
        using AccountKeys keys = new(scheme, seed: 42);
        using ISigningKey key = keys.Scheme.SigningKey(Value("key seed"));

        Assert.Equal(Value("public key", name), key.PublicKey.ToArray());
        Assert.True(keys.Verify(7, [.. Value("message"), .. Value("signature", name)]));
    }

    [Theory]
    [InlineData("ml-dsa-44", SignatureScheme.MlDsa44)]
    [InlineData("ml-dsa-65", SignatureScheme.MlDsa65)]
    [InlineData("ml-dsa-87", SignatureScheme.MlDsa87)]
    public void Long_keys_and_signatures_have_the_digests_of_the_page(string name, SignatureScheme scheme)
    {
        using AccountKeys keys = new(scheme, seed: 42);
        using ISigningKey key = keys.Scheme.SigningKey(Value("key seed"));
        byte[] transaction = new byte[TransactionBytes + keys.Scheme.SignatureSize];
        new Transfer(7, 8, 90, 1).Write(transaction.AsSpan(0, TransactionBytes));

        keys.Sign(7, transaction);

        Assert.Equal(Value("message"), transaction[..TransactionBytes]);
        Assert.Equal(Value("public key SHA-256", name), SHA256.HashData(key.PublicKey.Span));
        Assert.Equal(Value("signature SHA-256", name), SHA256.HashData(transaction.AsSpan(TransactionBytes)));
    }

    /// <summary>The first value with a label after the line of a scheme. It goes on in lines without a label.</summary>
    private static byte[] Value(string label, string? scheme = null)
    {
        const int LabelWidth = 20;
        string[] lines =
        [
            .. Page.SkipWhile(line => scheme is not null && line != "scheme".PadRight(LabelWidth) + scheme)
                .SkipWhile(line => !line.StartsWith(label.PadRight(LabelWidth), StringComparison.Ordinal)),
        ];
        IEnumerable<string> continued = lines.Skip(1).TakeWhile(line => line.StartsWith(' '));
        return Convert.FromHexString(string.Concat(continued.Prepend(lines[0]).Select(line => line[LabelWidth..])));
    }
}
