using System.Buffers;
using Aurigraph.Node.Batches;
using Aurigraph.V11;
using Google.Protobuf;

namespace Aurigraph.Live.Grpc;

/// <summary>Reads a <see cref="Batch"/> with its transactions in memory from the node's pool. The generated parser would allocate an array
/// for each batch, and those arrays alone would make the garbage collector stop the node dozens of times a second.</summary>
internal static class BatchReader
{
    /// <summary>Field 1, with a length.</summary>
    private const byte TransactionsTag = 0x0A;

    /// <summary>Three groups of seven bits state up to 2 MB, which is more than any message may have.</summary>
    private const int LengthBytesMax = 3;

    private static readonly MessageParser<Batch> Parser = Batch.Parser.WithDiscardUnknownFields(true);

    /// <summary>Gives the same result as the generated parser, without unknown fields. The caller must return the transactions to the
    /// pool.</summary>
    /// <exception cref="InvalidProtocolBufferException">The message is not a batch.</exception>
    public static Batch Read(ReadOnlySequence<byte> message, BodyPool pool)
    {
        // Every usual library writes the fields in the order of their numbers. The generated parser reads all other messages.
        var reader = new SequenceReader<byte>(message);
        if (!reader.IsNext(TransactionsTag, advancePast: true) || ReadLength(ref reader) is not { } length || length > reader.Remaining)
            return Parser.ParseFrom(message);
        ReadOnlySequence<byte> rest = reader.UnreadSequence.Slice(length);
        Batch batch = Parser.ParseFrom(rest);
        bool hasOnlyDueTimes = batch.Transactions.IsEmpty && batch.CalculateSize() == rest.Length;
        if (!hasOnlyDueTimes)
            return Parser.ParseFrom(message);
        Memory<byte> transactions = pool.Lend(length);
        reader.UnreadSequence.Slice(0, length).CopyTo(transactions.Span);
        batch.Transactions = UnsafeByteOperations.UnsafeWrap(transactions);
        return batch;
    }

    /// <summary>Reads a varint; null if it is incomplete or too long.</summary>
    private static int? ReadLength(ref SequenceReader<byte> reader)
    {
        int length = 0;
        for (int place = 0; place < LengthBytesMax && reader.TryRead(out byte next); place++)
        {
            length |= (next & 0x7F) << (7 * place);
            if (next < 0x80)
                return length;
        }
        return null;
    }
}
