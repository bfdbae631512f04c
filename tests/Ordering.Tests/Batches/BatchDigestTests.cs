using Aurigraph.Ordering.Batches;

namespace Aurigraph.Ordering.Tests.Batches;

public sealed class BatchDigestTests
{
    /// <summary>The values are from the published test vectors of BLAKE3, whose inputs count modulo 251.</summary>
    [Theory]
    [InlineData(1, "2d3adedff11b61f14c886e35afa036736dcd87a74d27b5c1510225d0f592e213")]
    [InlineData(7_169, "a003fc7a51754a9b3c7fae0367ab3d782dccf28855a03d435f8cfe74605e7817")]
    public void The_digest_of_a_body_is_its_BLAKE3_hash(int length, string expected) =>
        Assert.Equal(BatchDigest.Read(Convert.FromHexString(expected)), BatchDigest.Blake3Of(Counting(length)));

    /// <summary>A large input takes the widest vector instructions of the processor, and single pieces take none.</summary>
    [Theory]
    [InlineData(16_385)]
    [InlineData(1_000_003)]
    public void A_large_body_has_the_same_digest_with_and_without_vector_instructions(int length)
    {
        byte[] body = Counting(length);
        using var hasher = Blake3.Hasher.New();
        foreach (byte[] piece in body.Chunk(100))
            hasher.Update(piece);

        Assert.Equal(BatchDigest.Read(hasher.Finalize().AsSpan()), BatchDigest.Blake3Of(body));
    }

    [Fact]
    public void A_body_matches_the_digest_of_either_protocol_version_unless_it_is_damaged()
    {
        byte[] body = Counting(5_000);
        BatchDigest[] digests = [BatchDigest.Of(body), BatchDigest.Blake3Of(body)];
        Assert.All(digests, digest => Assert.True(digest.Matches(body)));

        body[4_999] ^= 1;

        Assert.All(digests, digest => Assert.False(digest.Matches(body)));
    }

    private static byte[] Counting(int length) => [.. Enumerable.Range(0, length).Select(place => (byte)(place % 251))];
}
