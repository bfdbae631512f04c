using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Node.Wire;

/// <summary>Messages of the consensus core. Without entries, each has 32 bytes of fields, and 8 more for the sender's disk generation if it
/// is not 0. The protocol defines the numbers of the types and the meaning of the fields.</summary>
public static partial class WireCodec
{
    private static WireType TypeOf(ProtocolMessage message) => (WireType)OrderingProtocols.FieldsOf(message).Number;

    private static void WriteConsensus(ref WireWriter writer, NodeId from, NodeId to, ConsensusMessage consensus)
    {
        MessageFields fields = OrderingProtocols.FieldsOf(consensus.Message);
        RequireSame(fields.From, from, "it must name the sender of the frame");
        RequireSame(fields.To, to, "it must name the receiver of the frame");
        writer.Term(fields.Term);
        writer.Int64(fields.A);
        writer.Int64(fields.B);
        writer.Int64(fields.C);
        if (consensus.DiskGeneration != 0)
            writer.Int64(consensus.DiskGeneration);
        if (consensus.Message is not EntryMessage append)
            return;
        foreach (LogEntry entry in append.Entries)
        {
            BatchBody? body = (entry.Payload as BatchPayload)?.Body;
            EntryCodec.WriteEntry(ref writer, entry, body is not null);
            if (body is not null)
                writer.Cover(body);
        }
    }

    private static ConsensusMessage ReadConsensus(ref WireReader reader, WireType told, NodeId from, NodeId to)
    {
        byte number = (byte)(told & ~WireType.WithDiskGeneration);
        OrderingProtocol protocol = OrderingProtocols.OfMessage(number)
            ?? throw new WireFormatException(WireError.Type, $"A frame has the unknown type {(byte)told}", "a type of this version");
        var fields = new MessageFields(number, from, to, reader.Term(), reader.Int64(), reader.Int64(), reader.Int64());
        long diskGeneration = number == (byte)told ? 0 : EntryCodec.DiskGenerationOf(reader.Int64());
        reader.CoversBodies = true;
        EntrySlice entries = protocol.HasEntries(number) ? EntrySlice.Of(EntryCodec.ReadEntries(ref reader, null)) : default;
        ProtocolMessage message = protocol.Read(fields, entries)
            ?? throw new WireFormatException(
                WireError.Value, $"A consensus message of type {number} has a field with an invalid value",
                "0 or 1 in flags, and zeros in unused fields");
        return new ConsensusMessage(message, diskGeneration);
    }
}
