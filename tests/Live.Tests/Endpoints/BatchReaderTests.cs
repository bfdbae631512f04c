using System.Buffers;
using Aurigraph.Live.Grpc;
using Aurigraph.Node.Batches;
using Aurigraph.Units;
using Aurigraph.V11;
using Google.Protobuf;

namespace Aurigraph.Live.Tests.Endpoints;

public sealed class BatchReaderTests
{
    private readonly BodyPool _pool = new(smallestBytes: 1, idleBytesMax: 0);

    [Fact]
    public void The_transactions_of_a_usual_batch_are_lent()
    {
        Batch sent = BatchOf(transactionBytes: 60_000, dueBytes: 16);

        Batch read = BatchReader.Read(new ReadOnlySequence<byte>(sent.ToByteArray()), _pool);

        Assert.Equal(sent, read);
        BodyPool.Return(read.Transactions.Memory);
        Assert.Throws<ObjectDisposedException>(read.Transactions.ToByteArray);
    }

    /// <summary>Two messages in a row are one message whose fields are repeated or out of order.</summary>
    [Fact]
    public void Any_message_is_read_or_refused_as_by_the_generated_parser()
    {
        var draws = new SeededGenerator(1);
        MessageParser<Batch> known = Batch.Parser.WithDiscardUnknownFields(true);
        byte[] Drawn() => BatchOf((int)draws.NextInt64(3) * 100, (int)draws.NextInt64(2) * 8).ToByteArray();
        for (int round = 0; round < 2_000; round++)
        {
            byte[] message = [.. Drawn(), .. Drawn()];
            if (round % 3 == 1 && message.Length > 0)
                message[draws.NextInt64(Math.Min(4, message.Length))] = (byte)draws.NextInt64(256);
            var bytes = new ReadOnlySequence<byte>(message, 0, round % 3 == 2 ? (int)draws.NextInt64(message.Length + 1) : message.Length);

            Assert.Equal(OrNull(() => known.ParseFrom(bytes)), OrNull(() => BatchReader.Read(bytes, _pool)));
        }
    }

    private static Batch BatchOf(int transactionBytes, int dueBytes) =>
        new() { Transactions = Counting(transactionBytes), Due = Counting(dueBytes) };

    private static ByteString Counting(int length) => ByteString.CopyFrom([.. Enumerable.Range(length, length).Select(n => (byte)n)]);

    private static Batch? OrNull(Func<Batch> read)
    {
        try
        {
            return read();
        }
        catch (InvalidProtocolBufferException)
        {
            return null;
        }
    }
}
