using Aurigraph.Consensus.Log;
using Aurigraph.Live.Network;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Wire;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Live.Tests.Network;

public sealed class SendQueueTests
{
    [Fact]
    public void Messages_with_many_small_bodies_leave_in_few_pieces_also_when_blocks_are_reused()
    {
        (NodeId from, NodeId to) = (NodeId.Validator(1), NodeId.Validator(2));
        LogEntry[] entries = [.. Enumerable.Range(1, 1_000).Select(n => Entry(n, n == 500 ? 10_000 : 256))];
        var queue = new SendQueue(1_000_000);
        for (int round = 0; round < 3; round++)
        {
            queue.Add(from, to, new StreamBatch(entries, default, StreamContent.Full, default));
            List<ArraySegment<byte>> pieces = [];
            queue.Take(long.MaxValue, pieces);
            Assert.InRange(pieces.Count, 1, 10);
            var read = (StreamBatch)WireCodec.Decode(pieces.SelectMany(p => p).ToArray()).Message;
            Assert.Equal(1_000, read.Entries.Count(e => e.Payload is BatchPayload { Body.MatchesDigest: true }));
            queue.Sent();
        }
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_lent_body_lasts_until_its_last_piece_is_sent_or_dropped(bool isSent)
    {
        Memory<byte> body = new BodyPool(smallestBytes: 1, idleBytesMax: 0) { Poisons = true }.Lend(10_000);
        body.Span.Fill(7);
        var queue = new SendQueue(1_000_000);
        queue.Add(type: 1, body);
        BodyPool.Return(body);
        queue.Take(6_000, []);
        queue.Sent();
        Assert.Equal(10_000, body.Span.Count((byte)7));

        if (isSent)
            queue.Take(long.MaxValue, []);
        queue.Sent();
        queue.Drop();

        Assert.Throws<ObjectDisposedException>(body.ToArray);
    }

    private static LogEntry Entry(int number, int bytes)
    {
        byte[] content = [.. Enumerable.Repeat((byte)number, bytes)];
        var reference = new BatchReference(new BatchId(NodeId.Business(1), 1, number), BatchDigest.Of(content), 1, bytes);
        var body = new BatchBody(reference, new Payload(bytes, content));
        return new LogEntry(new Term(1), new LogIndex(number), new BatchPayload(reference, body));
    }
}
