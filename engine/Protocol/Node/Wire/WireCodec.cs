using System.Buffers;
using System.Buffers.Binary;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Node.Wire;

/// <summary>Encodes messages between nodes and decodes them. A frame has exactly <see cref="NetworkMessage.WireSize"/> bytes.
/// <para>Layout, little-endian: total length 4, version 1, type 1, sender 4, receiver 4, checksum 4, then the fields of the type. Fields do
/// not repeat the sender and receiver: the addresses in a consensus message, the origin of a skipped body (the sender) and the origin of a
/// final notice (the receiver).</para>
/// <para>The checksum is a <see cref="Crc32C"/> of the frame <em>without bodies</em> and without the checksum itself. Receivers check each
/// body against the digest in its reference, so a second pass over megabytes would gain nothing. The bytes of a snapshot have no
/// digest; a second CRC-32C in the fields of each part covers them. Neither checksum protects against forgery; TLS does.</para>
/// <para>Bodies inside appends are the exception: the leader has checked their digests, so followers only look for damage on the way. The
/// checksum of such a frame is XORed with the CRC-32C of the list of its bodies' CRC-32Cs (docs/internals/consensus.md).</para>
/// <para>Only materialised messages can be encoded, not the descriptions that simulations use. Bodies are copied only on
/// request. The state of a snapshot and its configuration of members are part of the snapshot's own bytes.</para></summary>
public static partial class WireCodec
{
    /// <summary>The version of the layout of frames. What a node may send in them follows from the protocol version, on which the two
    /// sides of a connection agree in their handshake.</summary>
    public const byte Version = 2;

    internal const int ChecksumAt = 14;

    /// <summary>Encodes a message.</summary>
    /// <param name="from">The sender.</param>
    /// <param name="to">The receiver.</param>
    /// <param name="message">The message; must be materialised.</param>
    /// <param name="head">Receives all bytes except those of bodies, in one piece.</param>
    /// <param name="bodies">Receives the bodies in order, with their positions. Must be empty.</param>
    /// <returns>Size of the head. Together with the bodies it is <see cref="NetworkMessage.WireSize"/> bytes long.</returns>
    /// <exception cref="ArgumentException">The message is not materialised, is too large, contradicts its addresses, or has no wire
    /// format.</exception>
    public static int Encode(NodeId from, NodeId to, NetworkMessage message, IBufferWriter<byte> head, ICollection<WireBody> bodies)
    {
        ArgumentNullException.ThrowIfNull(message);
        ArgumentNullException.ThrowIfNull(head);
        ArgumentNullException.ThrowIfNull(bodies);
        long size = message.WireSize;
        if (size > int.MaxValue)
            throw new ArgumentException(
                $"A {message.GetType().Name} of {size} bytes does not fit into a frame of at most {int.MaxValue} bytes.", nameof(message));
        int headSize = (int)(size - BodyBytes(message));
        Span<byte> span = head.GetSpan(headSize)[..headSize];
        var writer = new WireWriter(span, bodies);
        writer.Int32((int)size);
        writer.Byte(Version);
        writer.Byte((byte)TypeOf(message));
        writer.Node(from);
        writer.Node(to);
        writer.Int32(0);
        WriteFields(ref writer, from, to, message);
        if (writer.Position != headSize)
            throw new InvariantException(
                $"The head of a {message.GetType().Name} has {writer.Position} bytes, but its size implies {headSize}.");
        uint checksum = Crc32C.Append(Crc32C.Of(span[..ChecksumAt]), span[WireFormat.Frame..]) ^ writer.BodiesChecksum;
        BinaryPrimitives.WriteUInt32LittleEndian(span[ChecksumAt..], checksum);
        head.Advance(headSize);
        return headSize;
    }

    /// <summary>Encodes a message in one piece, with copies of its bodies. See <see cref="Encode"/> for the errors.</summary>
    public static void EncodeWhole(NodeId from, NodeId to, NetworkMessage message, IBufferWriter<byte> frame)
    {
        var head = new ArrayBufferWriter<byte>();
        List<WireBody> bodies = [];
        Encode(from, to, message, head, bodies);
        int copied = 0;
        foreach ((int at, ReadOnlyMemory<byte> body) in bodies)
        {
            frame.Write(head.WrittenSpan[copied..at]);
            frame.Write(body.Span);
            copied = at;
        }
        frame.Write(head.WrittenSpan[copied..]);
    }

    /// <summary>Returns the length of a frame from its first bytes. Checks only length and version.</summary>
    /// <param name="start">At least the first five bytes.</param>
    /// <param name="maxFrame">The largest length to accept.</param>
    /// <exception cref="WireFormatException">The length or version is invalid.</exception>
    public static int LengthOf(ReadOnlySpan<byte> start, int maxFrame)
    {
        int length = BinaryPrimitives.ReadInt32LittleEndian(start);
        if (length < WireFormat.Frame || length > maxFrame)
            throw new WireFormatException(
                WireError.Length, $"A frame claims {unchecked((uint)length)} bytes", $"{WireFormat.Frame} to {maxFrame}");
        if (start[4] != Version)
            throw new WireFormatException(WireError.Version, $"A frame has version {start[4]}", $"version {Version}");
        return length;
    }

    /// <summary>Decodes a frame.</summary>
    /// <param name="frame">Exactly the bytes of the frame.</param>
    /// <param name="copyBodies">Whether to copy bodies. Otherwise the message refers to <paramref name="frame"/>, which must not change any
    /// more.</param>
    /// <exception cref="WireFormatException">The bytes are not a valid frame.</exception>
    public static WireEnvelope Decode(ReadOnlyMemory<byte> frame, bool copyBodies = false)
    {
        if (frame.Length < WireFormat.Frame)
            throw new WireFormatException(WireError.Length, $"{frame.Length} bytes", $"a frame of at least {WireFormat.Frame}");
        ReadOnlySpan<byte> header = frame.Span[..WireFormat.Frame];
        int length = LengthOf(header, int.MaxValue);
        if (length != frame.Length)
            throw new WireFormatException(WireError.Length, $"A frame claims {length} bytes, but has {frame.Length}", "equal lengths");
        NodeId from = NodeOf(BinaryPrimitives.ReadInt32LittleEndian(header[6..]));
        NodeId to = NodeOf(BinaryPrimitives.ReadInt32LittleEndian(header[10..]));
        if (from.IsNone || to.IsNone)
            throw new WireFormatException(WireError.Address, $"A frame is addressed from {from} to {to}", "two nodes");
        var reader = new WireReader(frame, copyBodies);
        NetworkMessage message = ReadFields(ref reader, (WireType)header[5], from, to);
        reader.Finish();
        return new WireEnvelope(from, to, message);
    }

    internal static NodeId NodeOf(int key) => NodeId.TryFromKey(key, out NodeId id)
        ? id
        : throw new WireFormatException(
            WireError.Value, $"A node has the key {unchecked((uint)key):x8}", "a role and a number from 1, or 0 for none");
}
