using System.Buffers.Binary;
using System.Runtime.CompilerServices;
using System.Text;
using System.Text.Unicode;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Node.Wire;

/// <summary>Reads the fields of one frame in order. Checks every length and count against the available bytes before it uses
/// them.</summary>
internal ref struct WireReader
{
    private readonly ReadOnlyMemory<byte> _frame;
    private readonly ReadOnlySpan<byte> _bytes;
    private readonly bool _copies;
    private int _position;
    private int _runStart;
    private uint _crc;
    private uint _bodiesCrc;

    /// <summary>Starts after the header, and adds the header to the checksum.</summary>
    /// <param name="frame">The whole frame; it must be at least as long as a header.</param>
    /// <param name="copies">Whether to copy bodies instead of slicing the frame.</param>
    public WireReader(ReadOnlyMemory<byte> frame, bool copies)
    {
        _frame = frame;
        _bytes = frame.Span;
        _copies = copies;
        _crc = Crc32C.Of(_bytes[..WireCodec.ChecksumAt]);
        _position = _runStart = WireFormat.Frame;
    }

    /// <summary>Number of bytes that are not read yet.</summary>
    public readonly int Remaining => _bytes.Length - _position;

    /// <summary>Current offset in the frame.</summary>
    public readonly int Position => _position;

    /// <summary>Whether the checksum covers the bodies of this frame. They are then trusted, once <see cref="Finish"/> returns.</summary>
    public bool CoversBodies { get; set; }

    public byte Byte() => Take(1)[0];

    public bool Flag() => Byte() switch
    {
        0 => false,
        1 => true,
        byte value => throw new WireFormatException(WireError.Value, $"A flag is {value}", "0 or 1"),
    };

    public int Int32() => BinaryPrimitives.ReadInt32LittleEndian(Take(sizeof(int)));

    public long Int64() => BinaryPrimitives.ReadInt64LittleEndian(Take(sizeof(long)));

    public uint UInt32() => BinaryPrimitives.ReadUInt32LittleEndian(Take(sizeof(uint)));

    public ushort UInt16() => BinaryPrimitives.ReadUInt16LittleEndian(Take(sizeof(ushort)));

    public NodeId Node() => WireCodec.NodeOf(Int32());

    public Term Term() => new(Int64());

    public LogIndex Index() => new(Int64());

    public VirtualTime Time() => new(Int64());

    public BatchId Id(NodeId origin) => new(origin, Int64(), Int64());

    public T Enum<T>(int count)
        where T : struct, System.Enum
    {
        byte value = Byte();
        return value < count
            ? Unsafe.BitCast<int, T>(value)
            : throw new WireFormatException(WireError.Value, $"A {typeof(T).Name} is {value}", $"at most {count - 1}");
    }

    public BatchReference Reference()
    {
        BatchId id = Id(Node());
        var digest = BatchDigest.Read(Take(BatchDigest.Size));
        int count = Int32();
        long bytes = Int64();
        if (count <= 0 || bytes <= 0)
            throw new WireFormatException(WireError.Value, $"A batch of {count} transactions and {bytes} bytes", "at least one of each");
        return new BatchReference(id, digest, count, bytes);
    }

    /// <summary>Reads references, after a check that the frame is long enough for them.</summary>
    public BatchReference[] References(int count)
    {
        if (count < 0 || count > Remaining / WireFormat.Reference)
            throw new WireFormatException(
                WireError.Length,
                $"A list claims {count} references, but only {Remaining} bytes are left", $"at most {Remaining / WireFormat.Reference}");
        if (count == 0)
            return [];
        var references = new BatchReference[count];
        for (int i = 0; i < count; i++)
            references[i] = Reference();
        return references;
    }

    /// <summary>Reads reserved bytes. They must be zero, so that later versions can use them.</summary>
    public void Zeros(int count)
    {
        if (Take(count).IndexOfAnyExcept((byte)0) >= 0)
            throw new WireFormatException(WireError.Value, "Reserved bytes are set", "zeros");
    }

    public ReadOnlySpan<byte> Bytes(int count) => Take(count);

    /// <summary>Reads a UTF-8 text.</summary>
    public string Text(int bytes)
    {
        ReadOnlySpan<byte> text = Take(bytes);
        return Utf8.IsValid(text)
            ? Encoding.UTF8.GetString(text)
            : throw new WireFormatException(WireError.Value, "A text is not valid UTF-8", "valid UTF-8");
    }

    /// <summary>Reads a body.</summary>
    public BatchBody Body(BatchReference reference)
    {
        var body = new BatchBody(reference, new Payload(reference.Bytes, Content(reference.Bytes))) { IsTrusted = CoversBodies };
        if (CoversBodies)
            _bodiesCrc = Crc32C.Append(_bodiesCrc, body.Checksum);
        return body;
    }

    /// <summary>Reads bytes that the checksum does not cover, as a slice of the frame or as a copy.</summary>
    public ReadOnlyMemory<byte> Content(long length)
    {
        if (length < 0 || length > Remaining)
            throw new WireFormatException(
                WireError.Length, $"A body claims {length} bytes, but only {Remaining} are left", "a body within its frame");
        CloseRun();
        ReadOnlyMemory<byte> content = _frame.Slice(_position, (int)length);
        _position += (int)length;
        _runStart = _position;
        return _copies ? content.ToArray() : content;
    }

    /// <summary>The remaining bytes, without reading them.</summary>
    public readonly ReadOnlySpan<byte> Rest => _bytes[_position..];

    /// <summary>Checks that the whole frame is read and that its checksum matches.</summary>
    public void Finish()
    {
        if (Remaining > 0)
            throw new WireFormatException(WireError.Length, $"{Remaining} bytes follow the last field", "none");
        CloseRun();
        uint written = BinaryPrimitives.ReadUInt32LittleEndian(_bytes[WireCodec.ChecksumAt..]);
        uint found = _crc ^ _bodiesCrc;
        if (found != written)
            throw new WireFormatException(WireError.Checksum, $"The frame's checksum is {found:x8}", $"{written:x8}, as the frame says");
    }

    private void CloseRun()
    {
        _crc = Crc32C.Append(_crc, _bytes[_runStart.._position]);
        _runStart = _position;
    }

    private readonly WireFormatException Incomplete(int count) =>
        new(WireError.Length, $"A field of {count} bytes starts {Remaining} bytes before the end of its frame", "a complete field");

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private ReadOnlySpan<byte> Take(int count)
    {
        if (count < 0 || count > Remaining)
            throw Incomplete(count);
        ReadOnlySpan<byte> taken = _bytes.Slice(_position, count);
        _position += count;
        return taken;
    }
}
