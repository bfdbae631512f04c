using System.Numerics;
using Aurigraph.Live.Crypto.Edwards;
using Aurigraph.Units;
using static Aurigraph.Live.Tests.Crypto.Edwards.PlainPoint;

namespace Aurigraph.Live.Tests.Crypto.Edwards;

public sealed class SignatureGroupTests
{
    /// <summary>A wrong sum would change no verdict, because each equation is then checked by itself. It would only be slow.</summary>
    [Fact]
    public void One_sum_accepts_valid_groups_of_every_size_and_with_mixed_orders()
    {
        SignedMessage[] valid =
            [.. EdgeSignatures.All.Where(edge => edge.IsValid).Select(edge => edge.Signed), .. DrawnSignatures.Valid(new Random(1), 1_024)];
        SignatureGroup group = new(SignatureGroups.SizeMax);

        foreach (int size in Enumerable.Range(0, 40).Concat([1_024, 63, 64, 130, 255, 513, 1_023]))
            Assert.Equal(Enumerable.Repeat(true, size), EdgeSignatures.Verdicts(group, valid[..size], triesSum: true));

        Assert.Equal(0, group.FailedSums);
    }

    [Fact]
    public void An_edge_case_has_one_verdict_in_every_group_and_place() =>
        Assert.Empty(EdgeSignatures.Misjudged(EdgeSignatures.All, 1, 2, 6));

    [Fact]
    public void All_edge_cases_together_keep_their_verdicts_in_a_full_group()
    {
        Random random = new(1);
        IEnumerable<(SignedMessage, bool)> company =
            DrawnSignatures.Valid(random, SignatureGroups.SizeMax - EdgeSignatures.All.Count).Select(signed => (signed, true));
        (SignedMessage Signed, bool IsValid)[] all = [.. company, .. EdgeSignatures.All.Select(edge => (edge.Signed, edge.IsValid))];
        random.Shuffle(all);

        bool[] verdicts = EdgeSignatures.Verdicts(new SignatureGroup(all.Length), all.Select(one => one.Signed), triesSum: true);

        Assert.Equal(all.Select(one => one.IsValid), verdicts);
    }

    [Fact]
    public void Errors_that_cancel_in_a_plain_sum_are_found()
    {
        SignedMessage[] messages = [.. EdgeSignatures.Cancelling.Select(edge => edge.Signed), .. DrawnSignatures.Valid(new Random(1), 8)];
        SignatureGroup group = new(messages.Length);

        for (int round = 0; round < 50; round++)
            Assert.Equal([false, false, .. Enumerable.Repeat(true, 8)], EdgeSignatures.Verdicts(group, messages, triesSum: true));

        Assert.Equal(50, group.FailedSums);
    }

    [Fact]
    public void The_rule_accepts_all_that_libsodium_accepts_and_only_mixed_orders_beyond_that()
    {
        ILookup<bool, EdgeSignatures.Case> byLibsodium = EdgeSignatures.All.ToLookup(edge => DrawnSignatures.LibsodiumAccepts(edge.Signed));
        Assert.NotEmpty(byLibsodium[true]);
        Assert.All(byLibsodium[true], edge => Assert.True(edge.IsValid, edge.Name));
        Assert.Contains(byLibsodium[false], edge => edge.IsValid);
    }

    /// <summary>Nobody can sign with these points, so no signature can show that.</summary>
    [Fact]
    public void No_encoding_of_a_y_from_p_on_is_allowed()
    {
        foreach (BigInteger sign in new[] { 0, BigInteger.One << 255 })
        {
            Assert.All(Enumerable.Range(0, 19), above => Assert.False(PointDecoder.IsAllowed(Bytes(P + above + sign))));
            Assert.True(PointDecoder.IsAllowed(Bytes(P - 2 + sign)));
        }
    }

    [Fact]
    public void An_encoding_is_decoded_exactly_if_its_y_is_on_the_curve()
    {
        PointTable table = new(2 * Lanes.Count);
        foreach (int[] ys in Enumerable.Range(2, 16 * Lanes.Count).Chunk(Lanes.Count))
        {
            byte[] encodings = [.. ys.SelectMany(y => Bytes(y))], bases = [.. ys.SelectMany(_ => Base.Encode())];
            Vector<ulong> first = PointDecoder.Decode(encodings, bases, table, (0, Lanes.Count));
            Vector<ulong> second = PointDecoder.Decode(bases, encodings, table, (0, Lanes.Count));
            Assert.Equal(ys.Select(y => WithY(y) is not null), ys.Select((_, lane) => first[lane] != 0));
            Assert.Equal(first, second);
        }
    }
}
