using System.Numerics;
using Aurigraph.Units;
using NSec.Cryptography;

namespace Aurigraph.Live.Crypto.Edwards;

/// <summary>Verifies any number of signatures by the rule of <see cref="SignatureGroup"/>, in the cheapest way. The way never changes a
/// verdict. Not thread-safe; each thread has its own.</summary>
/// <remarks>Two shortcuts can only accept: one sum for a whole group, and libsodium for a signature that has no company. libsodium leaves
/// out the factor 8, so it refuses a few valid signatures, and never has the last word on a refusal. A shortcut that fails is wasted time,
/// so none is tried while forgeries are frequent.</remarks>
internal sealed class Ed25519Verifier
{
    /// <summary>Above this share of failures, the shortcuts for the smallest groups cost more than they save.</summary>
    private const double FailureShareMax = 0.25;

    /// <summary>That share is an average over about so many groups.</summary>
    private const double RememberedGroups = 16;

    [ThreadStatic]
    private static Ed25519Verifier? _ofThread;

    private SignatureGroup? _group;
    private double _failureShare;

    /// <summary>The verifier of the calling thread. It grows with the largest group, to about 700 KB.</summary>
    public static Ed25519Verifier OfThread => _ofThread ??= new Ed25519Verifier();

    /// <summary>Whether few of the recent groups had a wrong equation. A malformed signature is left out of a sum, and so
    /// does not count.</summary>
    public bool TriesShortcuts => _failureShare <= FailureShareMax;

    /// <summary>Gives a verdict for each message.</summary>
    /// <exception cref="ArgumentException">A key has the wrong size.</exception>
    public void Verify(ReadOnlySpan<SignedMessage> messages, Span<bool> areValid)
    {
        for (int left = SignatureGroups.GroupsOf(messages.Length), from = 0; from < messages.Length; left--)
        {
            int size = (messages.Length - from) / left;
            VerifyGroup(messages.Slice(from, size), areValid.Slice(from, size));
            from += size;
        }
    }

    private static bool LibsodiumAccepts(in SignedMessage signed) =>
        PublicKey.TryImport(SignatureAlgorithm.Ed25519, signed.Key.Span, KeyBlobFormat.RawPublicKey, out PublicKey? key)
        && SignatureAlgorithm.Ed25519.Verify(key!, signed.Message.Span, signed.Signature.Span);

    private void VerifyGroup(ReadOnlySpan<SignedMessage> messages, Span<bool> areValid)
    {
        bool asksLibsodium = !Lanes.AreFast || (messages.Length == 1 && TriesShortcuts);
        for (int i = 0; i < messages.Length; i++)
            areValid[i] = asksLibsodium && LibsodiumAccepts(messages[i]);
        bool hadWrongEquation = areValid.Contains(false) && JudgeRest(messages, areValid, triesSum: TriesShortcuts && !asksLibsodium);
        _failureShare += ((hadWrongEquation ? 1 : 0) - _failureShare) / RememberedGroups;
    }

    /// <summary>Judges the messages that are not accepted yet. Returns whether one of them had a wrong equation.</summary>
    private bool JudgeRest(ReadOnlySpan<SignedMessage> messages, Span<bool> areValid, bool triesSum)
    {
        SignatureGroup group = _group is { } kept && kept.Capacity >= messages.Length
            ? kept : new SignatureGroup((int)BitOperations.RoundUpToPowerOf2((uint)messages.Length));
        // An exception would leave signatures in the group, and later ones would get their verdicts. So it is kept only if all goes well.
        _group = null;
        for (int i = 0; i < messages.Length; i++)
        {
            if (!areValid[i])
                group.Add(messages[i].Key.Span, messages[i].Message.Span, messages[i].Signature.Span);
        }
        ReadOnlySpan<bool> verdicts = group.Verify(triesSum);
        for (int i = 0, next = 0; i < messages.Length; i++)
            areValid[i] = areValid[i] || verdicts[next++];
        _group = group;
        return group.HadWrongEquation;
    }
}
