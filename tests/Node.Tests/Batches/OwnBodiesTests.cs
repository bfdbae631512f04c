using Aurigraph.Node.Batches;
using Aurigraph.Node.Streaming;
using Aurigraph.Node.Tests.Harness;
using Aurigraph.Node.Wire;
using Aurigraph.Ordering.Batches;

namespace Aurigraph.Node.Tests.Batches;

public sealed class OwnBodiesTests
{
    private readonly OwnBodies _own = new();
    private readonly byte[] _bytes = new byte[OwnBodies.SmallBytes + 1];

    [Fact]
    public void A_body_that_the_node_has_sent_is_not_hashed_again() => Assert.Equal((0, false), Check(Sent(sequence: 1)));

    [Fact]
    public void A_body_that_comes_back_damaged_is_refused()
    {
        BatchReference reference = Sent(sequence: 1);
        _bytes[500] ^= 1;

        Assert.True(Check(reference).IsInvalid);
    }

    [Fact]
    public void The_same_bytes_under_another_digest_are_refused() =>
        Assert.True(Check(new BatchReference(Sent(sequence: 1).Id, BatchDigest.Of([1]), 1, _bytes.Length)).IsInvalid);

    [Fact]
    public void A_body_of_another_node_or_an_earlier_start_is_hashed()
    {
        Sent(sequence: 1);

        Assert.Equal((_bytes.Length, false), Check(Reference(new BatchId(Given.B2, 2, 1))));
        Assert.Equal((_bytes.Length, false), Check(Reference(new BatchId(Given.B1, 1, 1))));
    }

    [Fact]
    public void A_body_that_later_ones_have_displaced_is_hashed()
    {
        BatchReference old = Sent(sequence: 1);
        Sent(sequence: 1 + OwnBodies.Capacity);

        Assert.Equal((_bytes.Length, false), Check(old));
    }

    private BatchReference Reference(BatchId id) => new(id, BatchDigest.Of(_bytes), 1, _bytes.Length);

    private BatchReference Sent(long sequence)
    {
        OriginBatch batch = new([new TransactionGroup([0], _bytes, null)], 1, _bytes.Length);
        batch.Assemble(pool: null);
        BatchReference reference = Reference(new BatchId(Given.B1, 2, sequence));
        _own.Add(reference, batch.Checksum);
        Assert.Equal(Crc32C.Of(_bytes), _own.ChecksumOf(reference));
        return reference;
    }

    private (long HashedBytes, bool IsInvalid) Check(BatchReference reference)
    {
        LogEntry entry = BatchPayload.Carrying(Given.Entry(1, 1, reference), new BatchBody(reference, new Payload(_bytes.Length, _bytes)));
        StreamPart part = new(new StreamBatch([entry], entry.Index, StreamContent.Full, default), 0, long.MaxValue, _own);
        part.Check.Work!(0, 1);
        return (part.Check.Bytes, part.IsInvalid);
    }
}
