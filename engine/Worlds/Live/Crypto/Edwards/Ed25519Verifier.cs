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

    /// <summary>Whether few of the recent groups had an invalid signature.</summary>
    public bool TriesShortcuts => _failureShare <= FailureShareMax;

    /// <summary>Gives a verdict for each message.</summary>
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
        if (areValid.Contains(false))
            JudgeRest(messages, areValid, triesSum: TriesShortcuts && !asksLibsodium);
        _failureShare += ((areValid.Contains(false) ? 1 : 0) - _failureShare) / RememberedGroups;
    }

    private void JudgeRest(ReadOnlySpan<SignedMessage> messages, Span<bool> areValid, bool triesSum)
    {
        if (_group is null || _group.Capacity < messages.Length)
            _group = new SignatureGroup((int)BitOperations.RoundUpToPowerOf2((uint)messages.Length));
        for (int i = 0; i < messages.Length; i++)
        {
            if (!areValid[i])
                _group.Add(messages[i].Key.Span, messages[i].Message.Span, messages[i].Signature.Span);
        }
        ReadOnlySpan<bool> verdicts = _group.Verify(triesSum);
        for (int i = 0, next = 0; i < messages.Length; i++)
            areValid[i] = areValid[i] || verdicts[next++];
    }
}
