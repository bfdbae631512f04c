using System.Buffers.Binary;
using System.Text;
using System.Text.Unicode;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Node.Wire;

/// <summary>Writes the head of one frame field by field, little-endian, and records the positions of bodies.</summary>
internal ref struct WireWriter(Span<byte> head, ICollection<WireBody> bodies)
{
    private readonly Span<byte> _head = head;

    /// <summary>Number of bytes written so far.</summary>
    public int Position { get; private set; }

    /// <summary>The checksum of the checksums of the covered bodies; 0 if there are none.</summary>
    public uint BodiesChecksum { get; private set; }

    /// <summary>Makes the checksum of the frame cover a body.</summary>
    public void Cover(BatchBody body) => BodiesChecksum = Crc32C.Append(BodiesChecksum, body.Checksum);

    public void Byte(byte value) => _head[Position++] = value;

    public void Flag(bool value) => Byte(value ? (byte)1 : (byte)0);

    public void Int32(int value)
    {
        BinaryPrimitives.WriteInt32LittleEndian(_head[Position..], value);
        Position += sizeof(int);
    }

    public void Int64(long value)
    {
        BinaryPrimitives.WriteInt64LittleEndian(_head[Position..], value);
        Position += sizeof(long);
    }

    public void UInt32(uint value) => Int32(unchecked((int)value));

    public void UInt16(ushort value)
    {
        BinaryPrimitives.WriteUInt16LittleEndian(_head[Position..], value);
        Position += sizeof(ushort);
    }

    public void Node(NodeId value) => Int32(value.Key);

    public void Term(Term value) => Int64(value.Value);

    public void Index(LogIndex value) => Int64(value.Value);

    public void Time(VirtualTime value) => Int64(value.Nanoseconds);

    public void Position16(BatchId id)
    {
        Int64(id.Incarnation);
        Int64(id.Sequence);
    }

    public void Reference(BatchReference reference)
    {
        Node(reference.Id.Origin);
        Position16(reference.Id);
        reference.Digest.Write(_head[Position..]);
        Position += BatchDigest.Size;
        Int32(reference.Count);
        Int64(reference.Bytes);
    }

    /// <summary>Writes reserved bytes.</summary>
    public void Zeros(int count)
    {
        _head.Slice(Position, count).Clear();
        Position += count;
    }

    public void Bytes(ReadOnlySpan<byte> bytes)
    {
        bytes.CopyTo(_head[Position..]);
        Position += bytes.Length;
    }

    /// <summary>Writes a text in UTF-8, without its length.</summary>
    public void Text(string? text)
    {
        if (text is null)
            return;
        System.Buffers.OperationStatus status =
            Utf8.FromUtf16(text, _head[Position..], out _, out int written, replaceInvalidSequences: false);
        if (status != System.Buffers.OperationStatus.Done)
            throw new ArgumentException(
                "A text of an operation contains an unpaired surrogate and cannot be encoded in UTF-8.", nameof(text));
        Position += written;
    }

    /// <summary>Adds bytes at the current position that are sent without a copy.</summary>
    public readonly void Body(ReadOnlyMemory<byte> content)
    {
        if (!content.IsEmpty)
            bodies.Add(new WireBody(Position, content));
    }

    /// <summary>Returns the size of a text in UTF-8 in bytes; 0 for null.</summary>
    public static int LengthOf(string? text) => text is null ? 0 : Encoding.UTF8.GetByteCount(text);
}
