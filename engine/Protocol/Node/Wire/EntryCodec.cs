using System.Buffers.Binary;
using Aurigraph.Node.Operations;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Node.Wire;

/// <summary>Writes and reads log entries inside messages. An entry has its term, its index, the kind and length of its payload, and the
/// payload.</summary>
internal static class EntryCodec
{
    private const int EntryContentShift = 30;
    private const uint EntryLengthMask = (1u << EntryContentShift) - 1;
    private const ushort NoText = ushort.MaxValue;
    private const int ChangeReserved = 7;
    private const int ChangeStep = 8;
    private const int StepReserved = 3;
    private const int StepWithDiskGeneration = 0x80;

    /// <summary>Writes an entry: term, index, kind and length of the payload, then the payload.</summary>
    public static void WriteEntry(ref WireWriter writer, LogEntry entry, bool withBody)
    {
        (EntryContent content, long length) = entry.Payload switch
        {
            null => (EntryContent.Nothing, 0L),
            BatchPayload batch => (EntryContent.Batch, WireFormat.Reference + (withBody ? batch.Reference.Bytes : 0)),
            OperationPayload operation => (EntryContent.Operation, operation.Size),
            ConfigurationChange change => (EntryContent.Configuration, change.Size),
            _ => throw new ArgumentException(
                $"A payload of type {entry.Payload.GetType().Name} has no wire format; add it to {nameof(WireCodec)}.", nameof(entry)),
        };
        if (length > EntryLengthMask)
            throw new ArgumentException(
                $"The payload of entry {entry} has {length} bytes; the maximum is {EntryLengthMask}. Limit the size of batches.",
                nameof(entry));
        writer.Term(entry.Term);
        writer.Index(entry.Index);
        writer.UInt32(((uint)content << EntryContentShift) | (uint)length);
        if (entry.Payload is BatchPayload carried)
        {
            writer.Reference(carried.Reference);
            if (withBody)
                WriteBody(ref writer, carried.Reference, carried.Body);
        }
        else if (entry.Payload is OperationPayload operation)
        {
            WriteOperation(ref writer, operation.Operation);
        }
        else if (entry.Payload is ConfigurationChange change)
        {
            WriteChange(ref writer, change);
        }
    }

    private static void WriteOperation(ref WireWriter writer, StoreOperation operation)
    {
        writer.Int32(operation.Client);
        writer.Int64(operation.Number);
        writer.Byte((byte)operation.Kind);
        writer.UInt16(TextLength(operation.Key));
        writer.UInt16(TextLength(operation.Value));
        writer.UInt16(TextLength(operation.Expected));
        writer.Text(operation.Key);
        writer.Text(operation.Value);
        writer.Text(operation.Expected);
    }

    private static ushort TextLength(string? text)
    {
        if (text is null)
            return NoText;
        int length = WireWriter.LengthOf(text);
        return length < NoText
            ? (ushort)length
            : throw new ArgumentException(
                $"A text of an operation has {length} bytes in UTF-8; the maximum is {NoText - 1}.", nameof(text));
    }

    private static void WriteChange(ref WireWriter writer, ConfigurationChange change)
    {
        writer.Byte((byte)change.Transition);
        writer.Int32(change.Steps.Count);
        writer.Int32(change.Context.Length);
        writer.Zeros(ChangeReserved);
        foreach (MemberChange step in change.Steps)
        {
            writer.Node(step.Node);
            writer.Byte((byte)((byte)step.Kind | (step.DiskGeneration == 0 ? 0 : StepWithDiskGeneration)));
            writer.Zeros(StepReserved);
            if (step.DiskGeneration != 0)
                writer.Int64(step.DiskGeneration);
        }
        writer.Bytes(change.Context);
    }

    /// <summary>Writes the body of a batch.</summary>
    /// <exception cref="ArgumentException">The body is missing, or only described.</exception>
    public static void WriteBody(ref WireWriter writer, BatchReference reference, BatchBody? body)
    {
        if (body is null || body.Payload.Content.Length != reference.Bytes)
            throw new ArgumentException(
                $"The body of {reference} has {body?.Payload.Content.Length ?? 0} bytes of content. Only materialised bodies can be sent.",
                nameof(body));
        writer.Body(body.Payload.Content);
    }

    /// <summary>Reads entries up to the end of the frame.</summary>
    /// <param name="reader">Positioned at the first entry.</param>
    /// <param name="bodies">Whether batches have their bodies: true for all, false for none, null if it depends on the length of each
    /// entry.</param>
    public static LogEntry[] ReadEntries(ref WireReader reader, bool? bodies)
    {
        int count = CountEntries(reader.Rest);
        if (count == 0)
            return [];
        var entries = new LogEntry[count];
        for (int i = 0; i < count; i++)
            entries[i] = ReadEntry(ref reader, bodies);
        return entries;
    }

    /// <summary>Counts the entries by their lengths before anything is allocated for them.</summary>
    private static int CountEntries(ReadOnlySpan<byte> rest)
    {
        int count = 0;
        while (rest.Length > 0)
        {
            long length = rest.Length < WireFormat.EntryHeader
                ? long.MaxValue
                : BinaryPrimitives.ReadUInt32LittleEndian(rest[16..]) & EntryLengthMask;
            if (length > rest.Length - WireFormat.EntryHeader)
                throw new WireFormatException(
                    WireError.Length, $"Entry {count + 1} exceeds the {rest.Length} bytes that are left", "entries within their frame");
            rest = rest[(WireFormat.EntryHeader + (int)length)..];
            count++;
        }
        return count;
    }

    private static LogEntry ReadEntry(ref WireReader reader, bool? bodies)
    {
        Term term = reader.Term();
        LogIndex index = reader.Index();
        uint packed = reader.UInt32();
        int length = (int)(packed & EntryLengthMask);
        int end = reader.Position + length;
        EntryPayload? payload = (EntryContent)(packed >> EntryContentShift) switch
        {
            EntryContent.Batch => ReadBatch(ref reader, length, bodies),
            EntryContent.Operation => ReadOperation(ref reader),
            EntryContent.Configuration => ReadChange(ref reader),
            _ => null,
        };
        if (reader.Position != end)
            throw new WireFormatException(
                WireError.Length,
                $"The payload of entry {term}/{index} claims {length} bytes, but has {reader.Position - end + length}", "equal lengths");
        return new LogEntry(term, index, payload);
    }

    private static BatchPayload ReadBatch(ref WireReader reader, int length, bool? bodies)
    {
        BatchReference reference = reader.Reference();
        bool hasBody = bodies ?? length > WireFormat.Reference;
        return new BatchPayload(reference, hasBody ? reader.Body(reference) : null);
    }

    private static OperationPayload ReadOperation(ref WireReader reader)
    {
        (int client, long number) = (reader.Int32(), reader.Int64());
        StoreOperationKind kind = reader.Enum<StoreOperationKind>(4);
        (ushort key, ushort value, ushort expected) = (reader.UInt16(), reader.UInt16(), reader.UInt16());
        if (key == NoText)
            throw new WireFormatException(WireError.Value, "An operation has no key", "a key");
        return new OperationPayload(
            new StoreOperation(client, number, kind, reader.Text(key), ReadText(ref reader, value), ReadText(ref reader, expected)));
    }

    private static string? ReadText(ref WireReader reader, ushort length) => length == NoText ? null : reader.Text(length);

    private static ConfigurationChange ReadChange(ref WireReader reader)
    {
        ChangeTransition transition = reader.Enum<ChangeTransition>(3);
        (int count, int context) = (reader.Int32(), reader.Int32());
        reader.Zeros(ChangeReserved);
        if (count < 0 || context < 0 || count > reader.Remaining / ChangeStep)
            throw new WireFormatException(
                WireError.Length,
                $"A configuration change claims {count} steps and {context} bytes, but only {reader.Remaining} bytes are left",
                "enough bytes");
        var steps = new MemberChange[count];
        for (int i = 0; i < count; i++)
        {
            NodeId node = reader.Node();
            byte kind = reader.Byte();
            reader.Zeros(StepReserved);
            if ((kind & ~StepWithDiskGeneration) > (byte)MemberChangeKind.Update)
                throw new WireFormatException(
                    WireError.Value, $"A step of a configuration change has the unknown kind {kind}", "a kind of this version");
            long diskGeneration = (kind & StepWithDiskGeneration) == 0 ? 0 : DiskGenerationOf(reader.Int64());
            steps[i] = new MemberChange((MemberChangeKind)(kind & ~StepWithDiskGeneration), node, diskGeneration);
        }
        return new ConfigurationChange(steps, transition, reader.Bytes(context));
    }

    /// <summary>Returns a disk generation that was read.</summary>
    /// <exception cref="WireFormatException">It is 0, which is never written.</exception>
    public static long DiskGenerationOf(long told) => told != 0
        ? told
        : throw new WireFormatException(WireError.Value, "A disk generation is 0", "another number, or no generation");
}
