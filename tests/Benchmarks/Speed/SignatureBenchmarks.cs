using Aurigraph.Live.Crypto.Edwards;
using Aurigraph.Live.Tests.Crypto.Edwards;
using BenchmarkDotNet.Attributes;
using NSec.Cryptography;

namespace Aurigraph.Benchmarks.Speed;

/// <summary>Measures the check of an Ed25519 signature beside libsodium. Each message has 250 bytes and a key of its own.</summary>
public class SignatureBenchmarks
{
    private const int Signatures = 8_192;

    private readonly Ed25519Verifier _verifier = new();
    private readonly bool[] _verdicts = new bool[Signatures];
    private SignedMessage[] _messages = [];
    private PublicKey[] _keys = [];

    /// <summary>How many signatures are checked together.</summary>
    [Params(1, 4, 16, 64, 256, 1_024)]
    public int Group { get; set; }

    /// <summary>Whether all signatures are forged, in a way that only their equations show.</summary>
    [Params(false, true)]
    public bool Forged { get; set; }

    /// <summary>Signs the messages.</summary>
    [GlobalSetup]
    public void Sign()
    {
        _messages = [.. DrawnSignatures.Valid(new Random(1), Signatures, messageBytes: 250)
            .Select(signed => Forged ? signed with { Message = new byte[signed.Message.Length] } : signed)];
        _keys = [.. _messages.Select(signed => PublicKey.Import(SignatureAlgorithm.Ed25519, signed.Key.Span, KeyBlobFormat.RawPublicKey))];
    }

    [Benchmark(Baseline = true, OperationsPerInvoke = Signatures)]
    public void Libsodium()
    {
        for (int i = 0; i < Signatures; i++)
            _verdicts[i] = SignatureAlgorithm.Ed25519.Verify(_keys[i], _messages[i].Message.Span, _messages[i].Signature.Span);
        RequireRightVerdicts();
    }

    [Benchmark(OperationsPerInvoke = Signatures)]
    public void Node()
    {
        for (int first = 0; first < Signatures; first += Group)
            _verifier.Verify(_messages.AsSpan(first, Group), _verdicts.AsSpan(first, Group));
        RequireRightVerdicts();
    }

    private void RequireRightVerdicts()
    {
        if (_verdicts.Contains(Forged))
            throw new InvalidOperationException("A signature got the wrong verdict.");
    }
}
