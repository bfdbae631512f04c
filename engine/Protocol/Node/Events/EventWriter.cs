using System.Buffers.Binary;
using System.Runtime.InteropServices;
using System.Text;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Ledger;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Node.Events;

/// <summary>Writes events as records, one at a time, little-endian. The buffer is reused for the next record.</summary>
public sealed class EventWriter
{
    private byte[] _bytes = new byte[256];
    private int _length;

    /// <summary>The current record.</summary>
    public ReadOnlySpan<byte> Written => _bytes.AsSpan(0, _length);

    /// <summary>Starts a new record with its header: the number of the event, the time and the node.</summary>
    public EventWriter Begin(byte number, VirtualTime at, NodeId node)
    {
        _length = 0;
        return Byte(number).Time(at).Int(node.Key);
    }

    /// <summary>Writes a byte.</summary>
    public EventWriter Byte(byte value)
    {
        Room(1)[0] = value;
        return this;
    }

    /// <summary>Writes a flag as one byte.</summary>
    public EventWriter Flag(bool value) => Byte(value ? (byte)1 : (byte)0);

    /// <summary>Writes 4 bytes.</summary>
    public EventWriter Int(int value)
    {
        BinaryPrimitives.WriteInt32LittleEndian(Room(sizeof(int)), value);
        return this;
    }

    /// <summary>Writes 8 bytes.</summary>
    public EventWriter Long(long value)
    {
        BinaryPrimitives.WriteInt64LittleEndian(Room(sizeof(long)), value);
        return this;
    }

    /// <summary>Writes a count and as many numbers of 8 bytes.</summary>
    public EventWriter Longs(ReadOnlySpan<long> values)
    {
        Int(values.Length);
        Span<byte> room = Room(values.Length * sizeof(long));
        for (int i = 0; i < values.Length; i++)
            BinaryPrimitives.WriteInt64LittleEndian(room[(i * sizeof(long))..], values[i]);
        return this;
    }

    /// <summary>Writes an instant.</summary>
    public EventWriter Time(VirtualTime at) => Long(at.Nanoseconds);

    /// <summary>Writes a text in UTF-8, behind its length.</summary>
    public EventWriter Text(string text) => Bytes(Encoding.UTF8.GetBytes(text));

    /// <summary>Writes bytes behind their number.</summary>
    public EventWriter Bytes(ReadOnlySpan<byte> bytes)
    {
        Int(bytes.Length);
        bytes.CopyTo(Room(bytes.Length));
        return this;
    }

    /// <summary>Writes a batch ID.</summary>
    public EventWriter Id(BatchId id) => Int(id.Origin.Key).Long(id.Incarnation).Long(id.Sequence);

    /// <summary>Writes a batch reference.</summary>
    public EventWriter Reference(BatchReference reference)
    {
        Id(reference.Id);
        reference.Digest.Write(Room(BatchDigest.Size));
        return Int(reference.Count).Long(reference.Bytes);
    }

    /// <summary>Writes a batch reference, or that there is none.</summary>
    public EventWriter ReferenceOrNone(BatchReference? reference) => reference is null ? Flag(false) : Flag(true).Reference(reference);

    /// <summary>Writes a batch with its transactions. Later records refer to it by its number (<see cref="KnownBatch"/>).</summary>
    public EventWriter NewBatch(OriginBatch batch)
    {
        Long(batch.Number).Time(batch.ClosedAt).Long(batch.Bytes).Int(batch.Groups.Count);
        foreach (TransactionGroup group in batch.Groups)
            Time(group.AdmittedAt).Longs(group.Scheduled).Bytes(MemoryMarshal.AsBytes(group.Shapes.Span));
        return this;
    }

    /// <summary>Writes the number and the reference of a batch that an earlier record describes.</summary>
    public EventWriter KnownBatch(OriginBatch batch) => Long(batch.Number).Reference(batch.Reference!);

    /// <summary>Writes a state.</summary>
    public EventWriter State(LedgerState state) => Bytes(LedgerStateCodec.Write(state));

    private EventWriter Nodes(IReadOnlyList<NodeId> nodes)
    {
        Int(nodes.Count);
        foreach (NodeId node in nodes)
            Int(node.Key);
        return this;
    }

    /// <summary>Writes the members of a cluster.</summary>
    public EventWriter Configuration(MemberConfiguration configuration)
    {
        (NodeId Node, long Life)[] diskGenerations = [.. configuration.DiskGenerations];
        Nodes(configuration.Voters).Nodes(configuration.VotersOutgoing).Nodes(configuration.Learners).Nodes(configuration.LearnersNext)
            .Flag(configuration.AutoLeave).Byte((byte)configuration.Rule).Int(diskGenerations.Length);
        foreach ((NodeId node, long diskGeneration) in diskGenerations)
            Int(node.Key).Long(diskGeneration);
        return this;
    }

    /// <summary>Writes entries without bodies. For payloads other than batches and configuration changes, writes only the hash and
    /// size.</summary>
    public EventWriter Entries(IReadOnlyList<LogEntry> entries)
    {
        Int(entries.Count);
        for (int i = 0; i < entries.Count; i++)
        {
            LogEntry entry = entries[i];
            Long(entry.Term.Value).Long(entry.Index.Value);
            switch (entry.Payload)
            {
                case null:
                    Byte(0);
                    break;
                case BatchPayload batch:
                    Byte(1).Reference(batch.Reference).Flag(batch.Body is not null);
                    break;
                case ConfigurationChange change:
                    Byte(3).Byte((byte)change.Transition).Bytes(change.Context).Int(change.Steps.Count);
                    foreach (MemberChange step in change.Steps)
                        Byte((byte)step.Kind).Int(step.Node.Key).Long(step.DiskGeneration);
                    break;
                default:
                    Byte(2).Long((long)entry.Payload.TraceHash).Long(entry.Payload.Size);
                    break;
            }
        }
        return this;
    }

    private Span<byte> Room(int bytes)
    {
        if (_length + bytes > _bytes.Length)
            Array.Resize(ref _bytes, Math.Max(_bytes.Length * 2, _length + bytes));
        _length += bytes;
        return _bytes.AsSpan(_length - bytes, bytes);
    }
}
