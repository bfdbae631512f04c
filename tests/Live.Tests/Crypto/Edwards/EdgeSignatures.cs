using System.Numerics;
using Aurigraph.Live.Crypto.Edwards;
using static Aurigraph.Live.Tests.Crypto.Edwards.PlainPoint;

namespace Aurigraph.Live.Tests.Crypto.Edwards;

/// <summary>Signatures on which verifiers are known to differ, each with the verdict that follows from how it was made.</summary>
internal static class EdgeSignatures
{
    private static readonly BigInteger Secret = BigInteger.Pow(3, 150), Nonce = BigInteger.Pow(5, 100), SignBit = BigInteger.One << 255;
    private static readonly PlainPoint Key = Secret * Base, Commitment = Nonce * Base;

    public static IReadOnlyList<Case> All { get; } = [.. MixedOrders(), .. SmallOrders(), .. BadResponses(), .. BadEncodings()];

    /// <summary>Two wrong signatures whose equations add up to a right one.</summary>
    public static Case[] Cancelling =>
        [Signed("s + 1", false, Key.Encode(), Commitment.Encode(), s => (s + 1) % L),
            Signed("s - 1", false, Key.Encode(), Commitment.Encode(), s => (s + L - 1) % L)];

    /// <summary>Returns the name of each case that gets a wrong verdict, alone or at any place in groups of several sizes.</summary>
    /// <param name="cases">The cases.</param>
    /// <param name="sizes">The sizes of the groups, whose other signatures are valid.</param>
    public static IEnumerable<string> Misjudged(IEnumerable<Case> cases, params int[] sizes)
    {
        SignedMessage[] company = DrawnSignatures.Valid(new Random(1), sizes.Max());
        SignatureGroup group = new(sizes.Max());
        foreach ((Case edge, int size) in cases.SelectMany(edge => sizes.Select(size => (edge, size))))
        {
            for (int place = 0; place < size; place += 1 + (size / 8))
            {
                SignedMessage[] messages = [.. company[..place], edge.Signed, .. company[(place + 1)..size]];
                bool[] expected = [.. Enumerable.Range(0, size).Select(i => i != place || edge.IsValid)], ofVerifier = new bool[size];
                new Ed25519Verifier().Verify(messages, ofVerifier);
                if (!new[] { ofVerifier, Verdicts(group, messages, true), Verdicts(group, messages, false) }.All(expected.SequenceEqual))
                    yield return $"{edge.Name}, at place {place} of {size}";
            }
        }
    }

    public static bool[] Verdicts(SignatureGroup group, IEnumerable<SignedMessage> messages, bool triesSum)
    {
        foreach (SignedMessage signed in messages)
            group.Add(signed.Key.Span, signed.Message.Span, signed.Signature.Span);
        return group.Verify(triesSum).ToArray();
    }

    /// <summary>A part of small order in A or R vanishes in the factor 8.</summary>
    private static IEnumerable<Case> MixedOrders() =>
        from inKey in Enumerable.Range(0, 8)
        from inCommitment in new[] { 0, (inKey * 3 % 7) + 1 }
        select Signed($"A + {inKey} T, R + {inCommitment} T", true, (Key + Small[inKey]).Encode(),
            (Commitment + Small[inCommitment]).Encode(), s => s);

    /// <summary>Their equations hold, so only the rule on small orders refuses them, in whatever encoding.</summary>
    private static IEnumerable<Case> SmallOrders()
    {
        BigInteger[] notCanonical = [P, P + SignBit, P + 1, P + 1 + SignBit, 1 + SignBit, P - 1 + SignBit];
        foreach (byte[] small in Small.Select(point => point.Encode()).Concat(notCanonical.Select(number => Bytes(number))))
        {
            yield return Signed($"A = {Convert.ToHexString(small)}", false, small, Commitment.Encode(), _ => Nonce);
            yield return Signed($"R = {Convert.ToHexString(small)}", false, Key.Encode(), small, s => (s + L - Nonce) % L);
        }
    }

    private static IEnumerable<Case> BadResponses() =>
    [
        .. Cancelling,
        Signed("s + L", false, Key.Encode(), Commitment.Encode(), s => s + L),
        Signed("s + 8 L", false, Key.Encode(), Commitment.Encode(), s => s + (8 * L)),
        Signed("s = 0", false, Key.Encode(), Commitment.Encode(), _ => 0),
        Signed("-s", false, Key.Encode(), Commitment.Encode(), s => L - s),
    ];

    private static IEnumerable<Case> BadEncodings()
    {
        byte[] noPoint = Bytes(Enumerable.Range(2, 100).First(y => WithY(y) is null));
        yield return Signed("A is no point", false, noPoint, Commitment.Encode(), s => s);
        yield return Signed("R is no point", false, Key.Encode(), noPoint, s => s);
        yield return Signed("-A", false, Bytes(Number(Key.Encode()) ^ SignBit), Commitment.Encode(), s => s);
        yield return Signed("-R", false, Key.Encode(), Bytes(Number(Commitment.Encode()) ^ SignBit), s => s);
        SignedMessage whole = Signed("", true, Key.Encode(), Commitment.Encode(), s => s).Signed;
        yield return new Case("63 bytes", false, whole with { Signature = whole.Signature[..^1] });
        yield return new Case("65 bytes", false, whole with { Signature = (byte[])[.. whole.Signature.Span, 0] });
    }

    private static Case Signed(string name, bool isValid, byte[] key, byte[] commitment, Func<BigInteger, BigInteger> changeResponse)
    {
        byte[] message = "pay 5 to account 7"u8.ToArray();
        BigInteger response = changeResponse((Nonce + (Challenge(commitment, key, message) * Secret)) % L);
        return new Case(name, isValid, new SignedMessage(key, message, (byte[])[.. commitment, .. Bytes(response)]));
    }

    internal sealed record Case(string Name, bool IsValid, SignedMessage Signed);
}
