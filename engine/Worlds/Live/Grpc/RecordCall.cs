using System.Buffers.Binary;
using Aurigraph.Live.Endpoints.Replies;
using Aurigraph.Node.Records;
using Aurigraph.V11;
using Google.Protobuf;

namespace Aurigraph.Live.Grpc;

/// <summary>Encodes the reply of <c>GetRecord</c> in parts. The library would copy the whole value into the server's buffers.</summary>
internal static class RecordCall
{
    /// <summary>The message with the <see cref="RecordReply"/> of a reading, including its prefix.</summary>
    public static ReplyPart[] MessageOf(RecordReading reading)
    {
        ReadOnlyMemory<byte> value = reading.Value.GetValueOrDefault();
        byte[] start = reading.Value is null ? [] : StartOfValue(value.Length);
        byte[] end = new RecordReply { LastApplied = (ulong)reading.Applied.Value }.ToByteArray();
        byte[] prefix = new byte[GrpcMessages.PrefixBytes];
        BinaryPrimitives.WriteInt32BigEndian(prefix.AsSpan(1), start.Length + value.Length + end.Length);
        return [ReplyPart.Plain(prefix), ReplyPart.Plain(start), ReplyPart.Plain(value), ReplyPart.Plain(end)];
    }

    private static byte[] StartOfValue(int length)
    {
        const int Field = RecordReply.ValueFieldNumber;
        byte[] start = new byte[CodedOutputStream.ComputeTagSize(Field) + CodedOutputStream.ComputeLengthSize(length)];
        using CodedOutputStream output = new(start);
        output.WriteTag(Field, WireFormat.WireType.LengthDelimited);
        output.WriteLength(length);
        return start;
    }
}
