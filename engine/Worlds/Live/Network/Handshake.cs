using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using Aurigraph.Units;

namespace Aurigraph.Live.Network;

/// <summary>Reads and writes the handshake. Messages are limited in size. Numbers are little-endian.
/// <para>The dialling side sends a greeting with who it is and which node it expects. The listening side sends a challenge. The dialling
/// side proves that it knows the secret of the cluster. Only then does the listening side answer who it is and whether it accepts the
/// connection, and proves that it knows the secret too.</para>
/// <para>Greeting: magic (4 bytes), length of the rest (2), version (2), kind (1), lane (1), sender (4), expected node (4), incarnation
/// (8), window (8), scenario digest (32), cluster name with its length (1), challenge (32), oldest version (2).</para>
/// <para>Challenge: magic (4), length of the rest (2), version (2), random bytes (32). Proof: magic (4), length of the rest (2), HMAC
/// (32).</para>
/// <para>Answer: magic (4), length of the rest (2), version (2), outcome (1), node (4), incarnation (8), window (8), scenario digest (32),
/// cluster name with its length (1), text with its length (2), oldest version (2).</para>
/// <para>The first version is the newest that a side speaks. A connection uses the newest that both speak. This layout must never change,
/// so that any two releases can name each other in a refusal.</para>
/// <para>Greeting and answer may end with the release and its length (1), and the answer then with flags (1). With the user's own
/// application, its name and version follow, with their length (1). An answer may then name its runtime, with the length (1).
/// Readers ignore what follows the fields that they know, and the proofs cover all bytes,
/// so a field at the end needs no new version.</para></summary>
internal static class Handshake
{
    public const int MaxClusterBytes = 64;
    public const int HeaderSize = 6;

    /// <summary>Maximum size of a greeting or answer in bytes.</summary>
    public const int MaxSize = 2048;

    private const uint Magic = 0x4E525541; // "AURN"

    /// <summary>Without these flags in an answer, a node of release 0.6.0 neither compresses frames nor asks for the commit
    /// index.</summary>
    private const byte AnswerFlags = 1;

    /// <summary>Maximum characters of a text. Each has at most three bytes.</summary>
    private const int MaxText = 400;

    /// <summary>The newest protocol version of this release.</summary>
    public static ushort Version => PeerVersions.Newest;

    public static byte[] Write(in Greeting greeting)
    {
        byte[] bytes = new byte[MaxSize];
        var at = new Cursor(bytes);
        at.UInt16(greeting.Version);
        at.Byte((byte)greeting.Kind);
        at.Byte((byte)greeting.Lane);
        at.Int32(greeting.Sender.Key);
        at.Int32(greeting.Receiver.Key);
        at.Int64(greeting.Incarnation);
        at.Int64(greeting.Window);
        at.Bytes(greeting.Digest.Span);
        at.Text8(greeting.Cluster);
        at.Bytes(greeting.Challenge.Span);
        at.UInt16(greeting.Oldest);
        at.Text8(greeting.Release);
        if (greeting.Application.Length > 0)
            at.Text8(greeting.Application);
        return Finish(bytes, at.Position);
    }

    public static byte[] Write(in GreetingAnswer answer)
    {
        byte[] bytes = new byte[MaxSize];
        var at = new Cursor(bytes);
        at.UInt16(answer.Version);
        at.Byte((byte)answer.Outcome);
        at.Int32(answer.Node.Key);
        at.Int64(answer.Incarnation);
        at.Int64(answer.Window);
        at.Bytes(answer.Digest.Span);
        at.Text8(answer.Cluster);
        at.Text16(answer.Text.Length > MaxText ? answer.Text[..MaxText] : answer.Text);
        at.UInt16(answer.Oldest);
        at.Text8(answer.Release);
        at.Byte(AnswerFlags);
        if (answer.Application.Length + answer.Runtime.Length > 0)
            at.Text8(answer.Application);
        if (answer.Runtime.Length > 0)
            at.Text8(answer.Runtime);
        return Finish(bytes, at.Position);
    }

    /// <summary>Draws a fresh challenge.</summary>
    public static byte[] NewChallenge() => RandomNumberGenerator.GetBytes(ClusterSecret.Size);

    /// <summary>Writes a fresh challenge of the listening side.</summary>
    public static byte[] WriteChallenge()
    {
        byte[] bytes = new byte[HeaderSize + sizeof(ushort) + ClusterSecret.Size];
        var at = new Cursor(bytes);
        at.UInt16(Version);
        at.Bytes(NewChallenge());
        return Finish(bytes, at.Position);
    }

    public static byte[] WriteProof(byte[] proof)
    {
        byte[] bytes = new byte[HeaderSize + proof.Length];
        proof.CopyTo(bytes, HeaderSize);
        return Finish(bytes, bytes.Length);
    }

    /// <summary>Returns the content of a message that <c>Write</c> made, as the other side receives it.</summary>
    public static byte[] ContentOf(byte[] message) => message[HeaderSize..];

    public static Greeting ReadGreeting(ReadOnlySpan<byte> rest)
    {
        var at = new Reader(rest);
        return new Greeting(at.UInt16(), (ConnectionKind)at.Byte(), at.Byte(), at.Node(), at.Node(), at.Int64(), at.Window(),
            at.Bytes(SocketNetworkOptions.DigestSize), at.Text8(), at.Bytes(ClusterSecret.Size))
        {
            Oldest = at.UInt16(),
            Release = at.OptionalText(),
            Application = at.OptionalText(),
        };
    }

    public static GreetingAnswer ReadAnswer(ReadOnlySpan<byte> rest)
    {
        var at = new Reader(rest);
        return new GreetingAnswer(at.UInt16(), (RefusalKind)at.Byte(), at.Node(), at.Int64(), at.Window(),
            at.Bytes(SocketNetworkOptions.DigestSize), at.Text8(), at.Text16())
        {
            Oldest = at.UInt16(),
            Release = at.OptionalText(),
            Application = at.TextAfterFlags(),
            Runtime = at.OptionalText(),
        };
    }

    /// <summary>Returns the end of a message that names the release of the other side; empty if it is this one, or not known.</summary>
    public static string ReleaseNote(string other) =>
        other.Length == 0 || other == ProgramRelease.Text ? "" : $"; the release is {ProgramRelease.Text} here, {other} there";

    /// <summary>Receives a greeting or answer and returns it without its header.</summary>
    /// <exception cref="ConnectionException">The other side sent something else, or closed the connection.</exception>
    public static async ValueTask<byte[]> ReceiveAsync(ITransport transport)
    {
        byte[] header = new byte[HeaderSize];
        await FillAsync(transport, header, "before its greeting").ConfigureAwait(false);
        int length = BinaryPrimitives.ReadUInt16LittleEndian(header.AsSpan(4));
        if (BinaryPrimitives.ReadUInt32LittleEndian(header) != Magic || length is 0 or > MaxSize - HeaderSize)
            throw new ConnectionException(RefusalKind.Garbage,
                $"it began with {Convert.ToHexStringLower(header)}, which is not a greeting of this transport; "
                + $"expected {Magic:x8} and a length; check the address");
        byte[] rest = new byte[length];
        await FillAsync(transport, rest, "in the middle of its greeting").ConfigureAwait(false);
        return rest;
    }

    public static ValueTask SendAsync(ITransport transport, byte[] bytes) => transport.SendAsync([bytes]);

    private static async ValueTask FillAsync(ITransport transport, byte[] bytes, string where)
    {
        for (int filled = 0, received; filled < bytes.Length; filled += received)
        {
            received = await transport.ReceiveAsync(bytes.AsMemory(filled)).ConfigureAwait(false);
            if (received == 0)
                throw new ConnectionException(RefusalKind.Silence, $"the other side closed the connection {where}");
        }
    }

    private static byte[] Finish(byte[] bytes, int end)
    {
        BinaryPrimitives.WriteUInt32LittleEndian(bytes, Magic);
        BinaryPrimitives.WriteUInt16LittleEndian(bytes.AsSpan(4), (ushort)(end - HeaderSize));
        return bytes[..end];
    }

    private ref struct Cursor(Span<byte> bytes)
    {
        private readonly Span<byte> _bytes = bytes;

        public int Position { get; private set; } = HeaderSize;

        public void Byte(byte value) => _bytes[Position++] = value;

        public void UInt16(ushort value)
        {
            BinaryPrimitives.WriteUInt16LittleEndian(_bytes[Position..], value);
            Position += sizeof(ushort);
        }

        public void Int32(int value)
        {
            BinaryPrimitives.WriteInt32LittleEndian(_bytes[Position..], value);
            Position += sizeof(int);
        }

        public void Int64(long value)
        {
            BinaryPrimitives.WriteInt64LittleEndian(_bytes[Position..], value);
            Position += sizeof(long);
        }

        public void Bytes(ReadOnlySpan<byte> value)
        {
            value.CopyTo(_bytes[Position..]);
            Position += value.Length;
        }

        public void Text8(string text)
        {
            int written = Encoding.UTF8.GetBytes(text, _bytes[(Position + 1)..]);
            _bytes[Position] = checked((byte)written);
            Position += 1 + written;
        }

        public void Text16(string text)
        {
            int written = Encoding.UTF8.GetBytes(text, _bytes[(Position + 2)..]);
            BinaryPrimitives.WriteUInt16LittleEndian(_bytes[Position..], (ushort)written);
            Position += 2 + written;
        }
    }

    private ref struct Reader(ReadOnlySpan<byte> bytes)
    {
        private ReadOnlySpan<byte> _rest = bytes;

        public byte Byte() => Take(1)[0];

        public ushort UInt16() => BinaryPrimitives.ReadUInt16LittleEndian(Take(2));

        public long Int64() => BinaryPrimitives.ReadInt64LittleEndian(Take(8));

        public long Window() => Int64() is > 0 and var window
            ? window
            : throw new ConnectionException(RefusalKind.Garbage, "a greeting has an empty window; expected at least 1 byte");

        public NodeId Node()
        {
            int key = BinaryPrimitives.ReadInt32LittleEndian(Take(4));
            return NodeId.TryFromKey(key, out NodeId node)
                ? node
                : throw new ConnectionException(
                    RefusalKind.Garbage, $"a greeting names a node with the key {key:x8}, which does not exist");
        }

        public byte[] Bytes(int count) => Take(count).ToArray();

        public string Text8() => Encoding.UTF8.GetString(Take(Byte()));

        public string Text16() => Encoding.UTF8.GetString(Take(UInt16()));

        // It goes into logs, so it keeps only printable characters.
        public string OptionalText() => _rest.IsEmpty ? "" : string.Concat(Text8().Where(c => c is >= ' ' and <= '~'));

        public string TextAfterFlags()
        {
            Take(Math.Min(1, _rest.Length));
            return OptionalText();
        }

        private ReadOnlySpan<byte> Take(int count)
        {
            if (count > _rest.Length)
                throw new ConnectionException(RefusalKind.Garbage, $"a greeting is {count - _rest.Length} bytes too short");
            ReadOnlySpan<byte> taken = _rest[..count];
            _rest = _rest[count..];
            return taken;
        }
    }
}
